// SPDX-License-Identifier: Apache-2.0
/**
 * The search for lost liveness. {@link io.quorate.testing.liveness.RandomHistory} draws scenario
 * commands, which {@link io.quorate.testing.liveness.Play} runs on real cores. Then
 * {@link io.quorate.testing.liveness.Ending} repairs everything but a minority, and demands a
 * commit.
 */
package io.quorate.testing.liveness;
