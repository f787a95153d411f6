// SPDX-License-Identifier: Apache-2.0
/**
 * The commands that read or repair the data directory of a stopped server. May use {@code console}.
 */
@NullMarked
package io.quorate.cli.directory;

import org.jspecify.annotations.NullMarked;
