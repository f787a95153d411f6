// SPDX-License-Identifier: Apache-2.0
/** An application with ephemeral entries and transactions, written against preview 5. */
@NullMarked
package io.quorate.compatibility.registry;

import org.jspecify.annotations.NullMarked;
