// SPDX-License-Identifier: Apache-2.0
/**
 * Arguments, questions and output, as text for people or as JSON. Uses no other package of the
 * program.
 */
@NullMarked
package io.quorate.cli.console;

import org.jspecify.annotations.NullMarked;
