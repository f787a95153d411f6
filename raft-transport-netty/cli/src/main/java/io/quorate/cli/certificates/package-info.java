// SPDX-License-Identifier: Apache-2.0
/** The command {@code certificates}. May use {@code console}. */
@NullMarked
package io.quorate.cli.certificates;

import org.jspecify.annotations.NullMarked;
