// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import org.jspecify.annotations.Nullable;

/**
 * The result of {@link Caller#list}.
 *
 * @param cursor the place from which {@link Caller#events} returns all that the result lacks
 * @param <R> type of the query's result
 */
public record Listing<R extends @Nullable Object>(R result, String cursor) {}
