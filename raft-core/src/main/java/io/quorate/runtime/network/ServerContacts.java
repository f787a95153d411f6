// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.network;

import io.quorate.model.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The newest heartbeats of the other servers, for the health of groups that are quiescent. Safe for
 * use by any thread.
 */
public final class ServerContacts {
  /**
   * The facts that a heartbeat has shown.
   *
   * @param heardAt time of the heartbeat
   * @param clockAhead number of milliseconds by which the clock of the other server is ahead
   */
  public record Contact(long heardAt, long clockAhead) {}

  private final Map<NodeId, Contact> contacts = new ConcurrentHashMap<>();
  private final Predicate<NodeId> answersLate;

  /** Creates contacts over links whose delay is not known. */
  public ServerContacts() {
    this(server -> false);
  }

  /** Creates contacts that learn from this test to which servers a round trip takes seconds. */
  public ServerContacts(Predicate<NodeId> answersLate) {
    this.answersLate = answersLate;
  }

  /** Returns whether a round trip to a server takes seconds, so that its messages may be old. */
  public boolean mayBeLate(NodeId server) {
    return answersLate.test(server);
  }

  /** Notes a heartbeat, or the beginning of the contact to a server. */
  public void add(NodeId server, long heardAt, long clockAhead) {
    contacts.put(server, new Contact(heardAt, clockAhead));
  }

  /** Returns the newest contact to a server, or null if there was none. */
  public @Nullable Contact of(NodeId server) {
    return contacts.get(server);
  }

  /** Forgets all servers but these. */
  public void retain(Set<NodeId> servers) {
    contacts.keySet().retainAll(servers);
  }
}
