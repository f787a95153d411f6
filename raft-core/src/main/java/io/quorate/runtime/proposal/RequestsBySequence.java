// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.runtime.request.PendingRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Requests by their numbers, which are consecutive. The array is used as a ring. Most requests end
 * in the order of their numbers, so it stays small.
 */
final class RequestsBySequence<T extends PendingRequest<?>> {
  private static final int MIN_SIZE = 16;

  private @Nullable T[] ring = newRing(MIN_SIZE);
  private long lowest = 1;
  private long next = 1;

  @SuppressWarnings("unchecked") // the array never leaves this object
  private static <T extends PendingRequest<?>> @Nullable T[] newRing(int size) {
    return (T[]) new PendingRequest<?>[size];
  }

  /** Adds a request and returns its number. */
  long add(T request) {
    if (next - lowest == ring.length && next - lowest() == ring.length) {
      grow();
    }
    ring[slot(next)] = request;
    return next++;
  }

  private void grow() {
    @Nullable T[] larger = newRing(2 * ring.length);
    for (long number = lowest; number < next; number++) {
      T request = ring[slot(number)];
      larger[(int) number & (larger.length - 1)] =
          request == null || request.isEnded() ? null : request;
    }
    ring = larger;
  }

  private int slot(long number) {
    return (int) number & (ring.length - 1);
  }

  /** Removes and returns the request with this number, or returns null if it is not open. */
  @Nullable
  T remove(long number) {
    if (number < lowest || number >= next) {
      return null;
    }
    T request = ring[slot(number)];
    ring[slot(number)] = null;
    return request == null || request.isEnded() ? null : request;
  }

  /** Returns the lowest number of an open request, or the next number if there is none. */
  long lowest() {
    while (lowest < next) {
      T request = ring[slot(lowest)];
      if (request != null && !request.isEnded()) {
        return lowest;
      }
      ring[slot(lowest)] = null;
      lowest++;
    }
    return lowest;
  }

  /** Calls this function for each open request, in the order of the numbers. */
  void forEach(Consumer<T> action) {
    for (long number = lowest(); number < next; number++) {
      T request = ring[slot(number)];
      if (request != null && !request.isEnded()) {
        action.accept(request);
      }
    }
  }

  /** Removes all requests. The next one gets the number 1. */
  void clear() {
    ring = newRing(MIN_SIZE);
    lowest = 1;
    next = 1;
  }
}
