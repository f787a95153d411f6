// SPDX-License-Identifier: Apache-2.0
/**
 * The program {@code quorate}. Each command is a class in one of the internal packages
 * {@code cluster}, {@code directory} and {@code recovery}.
 */
@NullMarked
package io.quorate.cli;

import org.jspecify.annotations.NullMarked;
