// SPDX-License-Identifier: Apache-2.0
/** The ledger together with a database, idempotency keys, the structures and a typed service. */
@NullMarked
package io.quorate.compatibility.office;

import org.jspecify.annotations.NullMarked;
