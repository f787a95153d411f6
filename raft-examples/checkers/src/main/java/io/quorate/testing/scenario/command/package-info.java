// SPDX-License-Identifier: Apache-2.0
/**
 * The commands and expectations of the scenario language. Each method parses one of them and
 * returns the code that runs it.
 */
@NullMarked
package io.quorate.testing.scenario.command;

import org.jspecify.annotations.NullMarked;
