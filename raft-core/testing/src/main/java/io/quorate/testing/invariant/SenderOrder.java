// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one sender take effect in the order in which it got them, which is that of their
 * numbers. For a node, that holds for all applied commands. For a remote client, it holds for those
 * that succeed, because an attempt that the client has given up may arrive at any time.
 *
 * <p>A repeat of a key has no place.
 */
public final class SenderOrder {
  /** A node in one process, or a remote client. */
  public static final class Sender {
    private final String name;
    private final boolean isRemote;

    public Sender(String name, boolean isRemote) {
      this.name = name;
      this.isRemote = isRemote;
    }
  }

  private final Map<Long, Sender> senders = new HashMap<>();

  /** The indexes of the commands that count, by their numbers. */
  private final Map<Sender, TreeMap<Long, Long>> indexes = new HashMap<>();

  /** Records that a sender has got a command that is not urgent. */
  public void proposed(Sender sender, long command) {
    senders.put(command, sender);
  }

  /** Records a repeat of a command with a key, which may take effect instead of the first one. */
  public void repeated(long command) {
    senders.remove(command);
  }

  void applied(long command, long index) {
    Sender sender = senders.get(command);
    if (sender != null && !sender.isRemote) {
      place(sender, command, index);
    }
  }

  void acknowledged(long command, long index) {
    Sender sender = senders.get(command);
    if (sender != null) {
      place(sender, command, index);
    }
  }

  private void place(Sender sender, long command, long index) {
    senders.remove(command);
    TreeMap<Long, Long> placed = indexes.computeIfAbsent(sender, _ -> new TreeMap<>());
    Map.Entry<Long, Long> own = Map.entry(command, index);
    requireOrder(sender, placed.lowerEntry(command), own);
    requireOrder(sender, own, placed.higherEntry(command));
    placed.put(command, index);
  }

  private static void requireOrder(
      Sender sender,
      Map.@Nullable Entry<Long, Long> first,
      Map.@Nullable Entry<Long, Long> second) {
    if (first != null && second != null && first.getValue() > second.getValue()) {
      throw overtaken(sender, first, second);
    }
  }

  private static InvariantViolation overtaken(
      Sender sender, Map.Entry<Long, Long> first, Map.Entry<Long, Long> second) {
    return new InvariantViolation(
        Property.SENDER_ORDER,
        sender.name + " got command " + first.getKey() + " before command " + second.getKey()
            + ", but they are applied at " + first.getValue() + " and " + second.getValue());
  }
}
