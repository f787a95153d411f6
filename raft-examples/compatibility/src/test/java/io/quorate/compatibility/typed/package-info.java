// SPDX-License-Identifier: Apache-2.0
/** A typed service with its server and its client, written against preview 8. */
@NullMarked
package io.quorate.compatibility.typed;

import org.jspecify.annotations.NullMarked;
