// SPDX-License-Identifier: Apache-2.0
/**
 * Measures Quorate beside other Raft libraries. The README of this module has the command.
 *
 * <p>A {@code Part} names candidates and loads. All its candidates stay alive and take turns in
 * short slices, so that a machine whose speed changes treats them alike.
 */
@NullMarked
package io.quorate.benchmark;

import org.jspecify.annotations.NullMarked;
