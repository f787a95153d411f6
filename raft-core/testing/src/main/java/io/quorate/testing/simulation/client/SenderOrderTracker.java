// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.client;

import io.quorate.Codec;
import io.quorate.client.UrgentCommands;
import io.quorate.testing.invariant.SenderOrder.Sender;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.machine.NumberedCommand;
import io.quorate.testing.simulation.oracle.Oracle;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/** Tells the oracle which commands must keep their order. */
public final class SenderOrderTracker<C> {
  private final Oracle oracle;
  private final Codec<C> codec;

  /** Weak, so that the state of an ended process does not stay in memory. */
  private final Map<Object, Sender> senders = new WeakHashMap<>();

  private final Set<Long> keyed = new HashSet<>();

  SenderOrderTracker(Oracle oracle, Codec<C> codec) {
    this.oracle = oracle;
    this.codec = codec;
  }

  public void onProposed(Incarnation<C, ?, ?> incarnation, long number, C command) {
    if (isOrdered(command)) {
      oracle.commands().order().proposed(senderOf(incarnation), number);
    }
  }

  public void onProposed(RemoteClient<C, ?> client, long number, C command) {
    if (isOrdered(command)) {
      oracle.commands().order().proposed(senderOf(client), number);
    }
  }

  void onKeyed(Incarnation<C, ?, ?> incarnation, NumberedCommand<C> command) {
    onKeyed(senderOf(incarnation), command);
  }

  void onKeyed(RemoteClient<C, ?> client, NumberedCommand<C> command) {
    onKeyed(senderOf(client), command);
  }

  private void onKeyed(Sender sender, NumberedCommand<C> command) {
    if (!keyed.add(command.number())) {
      oracle.commands().order().repeated(command.number());
    } else if (isOrdered(command.command())) {
      oracle.commands().order().proposed(sender, command.number());
    }
  }

  private Sender senderOf(Incarnation<C, ?, ?> incarnation) {
    return senders.computeIfAbsent(
        incarnation.node(), _ -> new Sender(incarnation.node().id().value(), false));
  }

  private Sender senderOf(RemoteClient<C, ?> client) {
    return senders.computeIfAbsent(client, _ -> new Sender("a remote client", true));
  }

  private boolean isOrdered(C command) {
    return !(codec instanceof UrgentCommands rule && rule.isUrgent(codec.encode(command)));
  }
}
