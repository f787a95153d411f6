// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.internal.TwoClusters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * The servers that count this one as a member, or the reverse, although their cluster has another
 * secret. They may have proved nothing, so they only cause a finding.
 *
 * <p>Safe for use by any thread.
 */
@NullMarked
public final class OtherClusters {
  private static final int MAX_SERVERS = 16;
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private record Contact(GroupId group, long at) {}

  private final NodeId self;
  private final Map<NodeId, Contact> contacts = new TreeMap<>();

  OtherClusters(NodeId self) {
    this.self = self;
  }

  /**
   * Compares the cluster of another server with the own one.
   *
   * @param hash hash of the other server's secret, or 0 if it knows none
   */
  public void compare(NodeId other, int hash, GroupView own) {
    if (hash != 0 && own.hasSecret() && hash != own.cluster().hash()) {
      add(other, own.group());
    }
  }

  private synchronized void add(NodeId other, GroupId group) {
    if (contacts.size() >= MAX_SERVERS) {
      removeSilent();
    }
    if (contacts.size() < MAX_SERVERS || contacts.containsKey(other)) {
      contacts.put(other, new Contact(group, System.nanoTime()));
    }
  }

  public synchronized List<Finding> findings() {
    removeSilent();
    return contacts.entrySet().stream()
        .map(contact -> TwoClusters.finding(self, contact.getKey(), contact.getValue().group))
        .toList();
  }

  private void removeSilent() {
    long now = System.nanoTime();
    contacts.values().removeIf(contact -> now - contact.at >= TIMEOUT_NANOS);
  }
}
