// SPDX-License-Identifier: Apache-2.0
/** The ledger of the guide to typed commands, with its tests and its benchmark. */
@NullMarked
package io.quorate.examples.ledger;

import org.jspecify.annotations.NullMarked;
