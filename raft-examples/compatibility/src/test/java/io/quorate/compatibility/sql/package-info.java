// SPDX-License-Identifier: Apache-2.0
/** A program that runs any SQL as commands. */
@NullMarked
package io.quorate.compatibility.sql;

import org.jspecify.annotations.NullMarked;
