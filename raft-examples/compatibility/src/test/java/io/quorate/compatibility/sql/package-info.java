// SPDX-License-Identifier: Apache-2.0
/** A program that runs any SQL as commands, written against preview 7. */
@NullMarked
package io.quorate.compatibility.sql;

import org.jspecify.annotations.NullMarked;
