// SPDX-License-Identifier: Apache-2.0
/** The command {@code server}, which runs the structures. May use {@code console}. */
@NullMarked
package io.quorate.cli.server;

import org.jspecify.annotations.NullMarked;
