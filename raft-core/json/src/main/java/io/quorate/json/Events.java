// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import java.util.List;

/**
 * The next events of a {@link TypedService}, from {@link Caller#events}.
 *
 * @param all the events in their order, or none if the wait has ended without any
 * @param cursor the place after them, which any server understands
 * @param <E> type of the events
 */
public record Events<E>(List<E> all, String cursor) {}
