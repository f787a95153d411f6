// SPDX-License-Identifier: Apache-2.0
package io.quorate;

/**
 * The result of a read, with its place in the log. Continue from there with
 * {@link ReadConsistency#atLeast}, or read the {@linkplain RaftNode#changes changes} from the next
 * index on.
 *
 * @param value result of the query
 * @param index index of the last entry that the state contained. For a query on an executor, that
 *     is the state when the query returned: the value has no later entry, but may lack those that
 *     were applied while the query ran.
 * @param <T> type of the result
 */
public record Indexed<T>(T value, long index) {}
