// SPDX-License-Identifier: Apache-2.0
/** The recent events of a typed service on one server, and the bytes in which readers get them. */
@NullMarked
package io.quorate.json.events;

import org.jspecify.annotations.NullMarked;
