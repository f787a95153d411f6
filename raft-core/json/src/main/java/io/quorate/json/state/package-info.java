// SPDX-License-Identifier: Apache-2.0
/**
 * The transactions of a typed state; start at {@code TrackedState}. A {@code Journal} saves each
 * object before a call can reach it. A {@code Commit} finds what the call has changed, lets a
 * {@code CommitCheck} and a {@code StrictCheck} judge it, and lets an {@code Adoption} convert its
 * new collections.
 *
 * <p>Runs on the thread that applies commands, and may use {@code format} and {@code store}.
 * Design: {@code docs/design/typed-commands.md}.
 */
@NullMarked
package io.quorate.json.state;

import org.jspecify.annotations.NullMarked;
