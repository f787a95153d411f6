// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Work that a node's disk or state machine has not completed yet, in order.
 *
 * @param <T> a piece of work
 */
public final class WorkQueue<T> {
  private record Waiting<T>(T work, long since) {}

  private final Deque<Waiting<T>> waiting = new ArrayDeque<>();
  private boolean held;
  private boolean blocked;

  /**
   * Adds a piece of work.
   *
   * @param moment the driver's moment at which the core asked for it
   */
  void add(T work, long moment) {
    waiting.addLast(new Waiting<>(work, moment));
  }

  /**
   * Returns whether the next work completes by itself. It must have been added before the given
   * moment.
   */
  boolean isDue(long moment) {
    return !held && !blocked && !waiting.isEmpty() && waiting.getFirst().since() < moment;
  }

  /** Returns how much work can be completed now. */
  public int size() {
    return blocked ? 0 : waiting.size();
  }

  /** Removes and returns the next piece of work. */
  T take() {
    return waiting.removeFirst().work();
  }

  /** Puts unfinished work back to the front and blocks the queue. */
  void block(T rest) {
    waiting.addFirst(new Waiting<>(rest, 0));
    blocked = true;
  }

  /** Allows work to complete again. */
  void unblock() {
    blocked = false;
  }

  /** Makes all work wait until it is released. */
  public void hold() {
    held = true;
  }

  /** Lets work complete by itself again. */
  public void resume() {
    held = false;
  }

  /** Drops all work. */
  void clear() {
    waiting.clear();
    blocked = false;
  }
}
