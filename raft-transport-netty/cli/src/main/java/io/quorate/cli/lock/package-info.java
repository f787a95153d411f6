// SPDX-License-Identifier: Apache-2.0
/**
 * The command {@code lock run}, a client of the structures' public API. One thread runs it, and the
 * others only report signals and renewals, or wake a child that was stopped during its start. May
 * use {@code cluster} and {@code console}.
 */
@NullMarked
package io.quorate.cli.lock;

import org.jspecify.annotations.NullMarked;
