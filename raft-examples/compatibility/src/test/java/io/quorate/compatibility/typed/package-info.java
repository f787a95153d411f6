// SPDX-License-Identifier: Apache-2.0
/** A typed service with its server and its client. */
@NullMarked
package io.quorate.compatibility.typed;

import org.jspecify.annotations.NullMarked;
