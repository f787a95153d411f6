// SPDX-License-Identifier: Apache-2.0
/**
 * The ledger together with a database, idempotency keys and the structures, which exist since
 * preview 3.
 */
@NullMarked
package io.quorate.compatibility.office;

import org.jspecify.annotations.NullMarked;
