// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import org.jspecify.annotations.Nullable;

/**
 * An entry of a map, or an element of a set, in a {@link Tree}.
 *
 * @param order rises along a map that keeps the order of insertion, so that the entry can be found
 */
record Pair(@Nullable Object key, @Nullable Object value, int order) {}
