// SPDX-License-Identifier: Apache-2.0
/** The bank of the guide to SQLite as a server. */
@NullMarked
package io.quorate.compatibility.bank;

import org.jspecify.annotations.NullMarked;
