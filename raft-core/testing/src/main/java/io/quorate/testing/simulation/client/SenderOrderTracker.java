// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.client;

import io.quorate.Codec;
import io.quorate.client.UrgentCommands;
import io.quorate.testing.invariant.SenderOrder.Sender;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.oracle.Oracle;
import java.util.Map;
import java.util.WeakHashMap;

/** Tells the oracle which commands must keep their order. */
public final class SenderOrderTracker<C> {
  private final Oracle oracle;
  private final Codec<C> codec;

  /** Weak, so that the state of an ended process does not stay in memory. */
  private final Map<Object, Sender> senders = new WeakHashMap<>();

  SenderOrderTracker(Oracle oracle, Codec<C> codec) {
    this.oracle = oracle;
    this.codec = codec;
  }

  public void onProposed(Incarnation<C, ?, ?> incarnation, long number, C command) {
    note(
        senders.computeIfAbsent(
            incarnation.node(), any -> new Sender(incarnation.node().id().value(), false)),
        number,
        command);
  }

  public void onProposed(RemoteClient<C, ?> client, long number, C command) {
    note(
        senders.computeIfAbsent(client, any -> new Sender("a remote client", true)),
        number,
        command);
  }

  private void note(Sender sender, long number, C command) {
    if (!(codec instanceof UrgentCommands rule && rule.isUrgent(codec.encode(command)))) {
      oracle.commands().order().proposed(sender, number);
    }
  }
}
