// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ExpectedIdentity;
import io.quorate.client.ExpectedIdentity.Origin;
import io.quorate.client.ExpectedMachine;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdentityFields;
import io.quorate.model.GroupId;
import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.threads.LoopTimer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client with its cluster, and explains what {@link ExpectedIdentity} decides. Confined to
 * the event loop.
 */
public final class IdentityGuard {
  private static final SafeLogger LOG = SafeLogger.limited(IdentityGuard.class);

  private static final long ASK_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Time for which only strangers must answer, so that a short outage replaces no cluster. */
  private static final long REPLACED_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ExpectedIdentity<NodeAddress> expected;
  private final MachineGuard machine;
  private final List<NodeAddress> given;

  private final GroupId group;
  private final String name;
  private final LoopTimer timer;

  /** The other identity at each address whose last answer has named one. */
  private final Map<NodeAddress, GroupIdentity> strangers = new HashMap<>();

  private long askAt = System.nanoTime();

  /** Time of the first answer of a stranger at a given address since one of the group, or null. */
  private @Nullable Long replacedSince;

  private boolean isReplaced;
  private boolean isComparing;
  private @Nullable String disagreement;

  public IdentityGuard(
      List<NodeAddress> given,
      GroupId group,
      LoopTimer timer,
      @Nullable ExpectedMachine<?> machine) {
    this.machine = new MachineGuard(machine, group);

    this.expected = new ExpectedIdentity<>(given);
    this.group = group;
    this.given = given.stream().distinct().toList();
    this.name = "group " + group.value() + " at " + given;
    this.timer = timer;
  }

  public ExpectedIdentity<NodeAddress> expected() {
    return expected;
  }

  public MachineGuard machine() {
    return machine;
  }

  /** Notes that the client is a tool, which must not act if its addresses contradict each other. */
  public void beginComparing() {
    isComparing = true;
  }

  /** Returns how a given address has ever contradicted the identity of a tool, or null. */
  public @Nullable String disagreement() {
    return isComparing ? disagreement : null;
  }

  /** Notes who has answered at an address. */
  public void onAnswer(NodeAddress address, Origin origin, long now) {
    if (origin == Origin.OWN) {
      replacedSince = null;
      isReplaced = false;
    } else if (strangers.containsKey(address) && given.contains(address)) {
      replacedSince = replacedSince == null ? now : replacedSince;
      isReplaced = now - replacedSince >= REPLACED_NANOS;
    }
  }

  /** Returns whether another cluster keeps answering at a given address, and the group nowhere. */
  public boolean isReplaced() {
    return isReplaced;
  }

  /** Judges a response, and warns of a stranger once. */
  public Origin judge(NodeAddress address, ClientRequest request, ClientResponse response) {
    if (response.fields().isEmpty()) {
      return expected.onResponse(address, request, response);
    }
    boolean wasKnown = expected.identity().isKnown();
    Origin origin = expected.onResponse(address, request, response);
    GroupIdentity named = IdentityFields.namedIn(response);
    if (!wasKnown && expected.identity().isKnown() && !isComparing) {
      LOG.info("{} has the identity {}", name, named);
    }
    if (origin != Origin.STRANGER || named == null || !wasKnown) {
      strangers.remove(address);
      return origin;
    }
    if (!named.equals(strangers.put(address, named))) {
      LOG.warn("the client of {} avoids a server: {}", name, describe(address, response));
    }
    if (given.contains(address) && !expected.isDemanded()) {
      disagreement =
          "the given addresses lead to different clusters: " + describe(address, response);
    }
    return origin;
  }

  /** Returns why the client does not use the server that has sent this response. */
  public Unreachable describe(NodeAddress address, ClientResponse response) {
    GroupIdentity named = IdentityFields.namedIn(response);
    String text;
    if (named == null || !named.isKnown()) {
      text = address
          + " names no identity: it does not know the cluster yet, or does not run the group";
    } else if (!expected.identity().isKnown()) {
      text = address + " names the identity " + named + ", but no given server has one yet";
    } else if (named.equals(expected.identity())) {
      return Unreachable.of(
          address + " has refused a request from before this client knew its identity");
    } else {
      text = describeStranger(address, named);
    }
    return new Unreachable(Cause.WRONG_SERVER, text);
  }

  /**
   * Describes a server with another identity. Returns null if there is none, or one is among these.
   */
  public @Nullable String describeStrangerBesides(Set<NodeAddress> described) {
    if (strangers.isEmpty() || !Collections.disjoint(described, strangers.keySet())) {
      return null;
    }
    Map.Entry<NodeAddress, GroupIdentity> any = strangers.entrySet().iterator().next();
    return describeStranger(any.getKey(), any.getValue());
  }

  private String describeStranger(NodeAddress address, GroupIdentity named) {
    return address
        + " belongs to another cluster of the same name, or its group was restored or created again: its identity is "
        + named + ", not " + expected.identity() + advice();
  }

  private String advice() {
    if (expected.isDemanded()) {
      return ", which is set for group " + group.value()
          + " (identity, --identity or QUORATE_IDENTITY). Each group has its own identity";
    }
    return ". Check the addresses, and that the servers run with their volumes. Restart this client"
        + " only after an intended restore";
  }

  /** Asks the given servers for the identity, because only other ones have named it so far. */
  public void askGiven(ClientServers servers, Prober prober, long now) {
    if (now - askAt >= 0 && !timer.isClosed()) {
      askAt = now + ASK_PAUSE_NANOS;
      given.forEach(address -> prober.probe(servers.link(address), status -> {}));
    }
  }

  /** Forgets the strangers at addresses that the client has dropped. */
  public void keepOnly(ClientServers servers) {
    strangers.keySet().retainAll(servers.all());
  }
}
