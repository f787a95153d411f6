// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Requests in the order of their deadlines. Usually all requests have the same timeout, so each new
 * one has the latest deadline and only needs to be added at the end.
 */
final class Deadlines {
  private int capacity = 16;
  private ArrayDeque<PendingRequest<?>> inOrder = new ArrayDeque<>(capacity);

  /** Requests with a shorter timeout than earlier ones. */
  private final PriorityQueue<PendingRequest<?>> others =
      new PriorityQueue<>(Comparator.comparingLong(request -> request.deadline));

  int size() {
    return inOrder.size() + others.size();
  }

  void add(PendingRequest<?> request) {
    PendingRequest<?> last = inOrder.peekLast();
    if (last == null || request.deadline >= last.deadline) {
      makeRoom();
      inOrder.addLast(request);
    } else {
      others.add(request);
    }
  }

  /** An ArrayDeque loses its content if it has no memory to grow, so this one never has to. */
  private void makeRoom() {
    if (inOrder.size() == capacity) {
      ArrayDeque<PendingRequest<?>> larger = new ArrayDeque<>(2 * capacity);
      larger.addAll(inOrder);
      inOrder = larger;
      capacity *= 2;
    }
  }

  /** Returns the request with the earliest deadline, or null. */
  @Nullable
  PendingRequest<?> first() {
    PendingRequest<?> next = inOrder.peekFirst();
    PendingRequest<?> other = others.peek();
    return other == null || (next != null && next.deadline <= other.deadline) ? next : other;
  }

  /** Removes the request with the earliest deadline. */
  @SuppressWarnings("ReferenceEquality")
  void removeFirst() {
    if (first() == others.peek()) {
      others.poll();
    } else {
      inOrder.pollFirst();
    }
  }

  boolean anyMatch(Predicate<PendingRequest<?>> condition) {
    return inOrder.stream().anyMatch(condition) || others.stream().anyMatch(condition);
  }

  void removeIf(Predicate<PendingRequest<?>> condition) {
    inOrder.removeIf(condition);
    others.removeIf(condition);
  }

  /** Returns all requests, in any order. */
  List<PendingRequest<?>> all() {
    List<PendingRequest<?>> all = new ArrayList<>(inOrder);
    all.addAll(others);
    return all;
  }

  void clear() {
    inOrder.clear();
    others.clear();
  }
}
