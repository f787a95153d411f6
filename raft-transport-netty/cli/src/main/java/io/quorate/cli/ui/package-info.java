// SPDX-License-Identifier: Apache-2.0
/**
 * The page of {@code quorate ui}. The command's thread asks the servers and judges their answers,
 * and the threads of the HTTP server read its last result. The files of the page are the resources
 * of this package. May use {@code status} and {@code console}.
 */
@NullMarked
package io.quorate.cli.ui;

import org.jspecify.annotations.NullMarked;
