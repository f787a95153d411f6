// SPDX-License-Identifier: Apache-2.0
/** The ledger of the guide to typed commands, with a server and a client. */
@NullMarked
package io.quorate.examples.ledger;

import org.jspecify.annotations.NullMarked;
