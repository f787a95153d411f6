// SPDX-License-Identifier: Apache-2.0
/** The commands for the maps of the structures. May use {@code cluster} and {@code console}. */
@NullMarked
package io.quorate.cli.map;

import org.jspecify.annotations.NullMarked;
