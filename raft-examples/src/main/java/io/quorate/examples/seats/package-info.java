// SPDX-License-Identifier: Apache-2.0
/** The service that {@code raft-examples/README.md} explains. */
@NullMarked
package io.quorate.examples.seats;

import org.jspecify.annotations.NullMarked;
