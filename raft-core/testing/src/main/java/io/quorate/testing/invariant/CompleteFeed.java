// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.Changes;
import io.quorate.Entry;
import io.quorate.model.NodeId;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;

/**
 * The change feed of each server contains exactly the applied commands that were not refused, in
 * the order of the log. Only a command that counts as failed may be missing.
 */
public final class CompleteFeed {
  /** Numbers of the commands that some state machine has applied, by their indexes. */
  private final TreeMap<Long, Long> applied = new TreeMap<>();

  /** Servers that have left an applied command out, by the index of the command. */
  private final Map<Long, NodeId> leftOut = new TreeMap<>();

  /** Records that a state machine has applied the command with this number. */
  public void applied(long index, long command) {
    applied.put(index, command);
  }

  /** Records that this command was refused, so that no feed may have it. */
  public void refused(long index) {
    applied.remove(index);
  }

  /**
   * Checks an answer of the feed.
   *
   * @param from index that the reader has asked for
   * @param number returns the number of a command
   */
  public <C> void answered(NodeId server, long from, Changes<C> answer, ToLongFunction<C> number) {
    long next = from;
    for (Entry<C> entry : answer.entries()) {
      long command = number.applyAsLong(entry.command());
      if (entry.index() < next || !Long.valueOf(command).equals(applied.get(entry.index()))) {
        throw violation(
            server,
            "has command " + command + " at index " + entry.index() + " where the reader is at "
                + next + ", but the command applied there is " + applied.get(entry.index()));
      }
      passed(server, next, entry.index());
      next = entry.index() + 1;
    }
    if (answer.next() < next) {
      throw violation(server, "goes back from index " + next + " to " + answer.next());
    }
    passed(server, next, answer.next());
  }

  private void passed(NodeId server, long from, long to) {
    applied.subMap(from, to).keySet().forEach(index -> leftOut.put(index, server));
  }

  /**
   * Checks the commands that answers have left out. Call this once all outcomes are known.
   *
   * @param isUndone returns whether the command at an index counts as failed
   */
  public void settled(LongPredicate isUndone) {
    leftOut.forEach((index, server) -> {
      if (!isUndone.test(index)) {
        throw violation(server, "lacks command " + applied.get(index) + " at index " + index);
      }
    });
  }

  private static InvariantViolation violation(NodeId server, String what) {
    return new InvariantViolation(Property.CHANGE_FEED, "the feed of " + server + " " + what);
  }
}
