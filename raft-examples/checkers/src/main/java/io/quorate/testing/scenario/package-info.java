// SPDX-License-Identifier: Apache-2.0
/**
 * Runs scenario files on a cluster of real cores. {@code raft-examples/checkers/README.md}
 * describes the language.
 */
@NullMarked
package io.quorate.testing.scenario;

import org.jspecify.annotations.NullMarked;
