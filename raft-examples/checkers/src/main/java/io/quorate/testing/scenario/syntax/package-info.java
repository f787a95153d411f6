// SPDX-License-Identifier: Apache-2.0
/** Parses the words of the scenario language. Its errors list the words that would be accepted. */
@NullMarked
package io.quorate.testing.scenario.syntax;

import org.jspecify.annotations.NullMarked;
