// SPDX-License-Identifier: Apache-2.0
/**
 * The reader and the writer of Quorate's own binary formats, the fields with which these formats
 * grow, and the numbers of the protocol. Only Quorate's modules use this package. It uses only the
 * model, and runs on any thread.
 */
@NullMarked
package io.quorate.wire;

import org.jspecify.annotations.NullMarked;
