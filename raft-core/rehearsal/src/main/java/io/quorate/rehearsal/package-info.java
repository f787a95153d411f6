// SPDX-License-Identifier: Apache-2.0
/**
 * Replays real data through two releases of an application, before the new one is rolled out. Start
 * at {@link io.quorate.rehearsal.Rehearsal}.
 */
@NullMarked
package io.quorate.rehearsal;

import org.jspecify.annotations.NullMarked;
