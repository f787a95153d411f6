// SPDX-License-Identifier: Apache-2.0
/** The immutable values of the model that only Quorate's modules use. */
@NullMarked
package io.quorate.model.internal;

import org.jspecify.annotations.NullMarked;
