// SPDX-License-Identifier: Apache-2.0
/** The bank of the guide to SQLite, with its tests and its benchmark. */
@NullMarked
package io.quorate.examples.sqlite;

import org.jspecify.annotations.NullMarked;
