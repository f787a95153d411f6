// SPDX-License-Identifier: Apache-2.0
package io.quorate.memory;

import io.quorate.message.Message;
import io.quorate.model.ClusterView;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.internal.TwoClusters;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Connects servers in the same JVM.
 *
 * <p>{@link #transport} returns the transport of a server. Messages are delivered without copying
 * or encoding. To test an application during a network partition, {@linkplain #cut cut} links and
 * {@linkplain #heal heal} them later.
 *
 * <p>The network has no threads. It calls a receiver in the sender's thread, which is the fastest
 * way, or through an executor. Use an executor if a receiver may wait for the sender.
 *
 * <p>Any thread may use the network.
 */
public final class MemoryNetwork {
  private final Executor deliverer;
  private final Map<NodeId, MemoryTransport> started = new ConcurrentHashMap<>();

  /**
   * Newest transport of each server, open or closed. Its last messages may still be on their way
   * after it is closed.
   */
  private final Map<NodeId, MemoryTransport> latest = new ConcurrentHashMap<>();

  private final Map<Ends, MemoryLink> links = new ConcurrentHashMap<>();
  private final Set<Ends> cuts = ConcurrentHashMap.newKeySet();

  /** Creates a network that delivers each message in the thread that sends it. */
  public MemoryNetwork() {
    this(Runnable::run);
  }

  /**
   * Creates a network that delivers messages through an executor. Messages from one server to
   * another are delivered one at a time.
   */
  public MemoryNetwork(Executor deliverer) {
    this.deliverer = deliverer;
  }

  /**
   * Creates the transport of a server. After it is closed, another transport of the same server can
   * start, as after a restart.
   */
  public Transport transport(NodeId self) {
    return new MemoryTransport(self);
  }

  /**
   * Drops all messages between two servers until {@link #heal} is called, including messages that
   * are in flight.
   */
  public void cut(NodeId a, NodeId b) {
    cuts.add(new Ends(a, b));
    cuts.add(new Ends(b, a));
  }

  /** Repairs all links. */
  public void heal() {
    cuts.clear();
  }

  private void deliver(Ends ends, Message message) {
    MemoryTransport source = latest.get(ends.from());
    MemoryTransport target = started.get(ends.to());
    if (source != null
        && target != null
        && !cuts.contains(ends)
        && target.hears(source, message.group())) {
      target.receiver.receive(message);
    }
  }

  private MemoryLink link(Ends ends) {
    return links.computeIfAbsent(
        ends, key -> new MemoryLink(deliverer, message -> deliver(key, message)));
  }

  /** Sender and receiver of a link. */
  private record Ends(NodeId from, NodeId to) {}

  private final class MemoryTransport implements Transport {
    private final NodeId self;
    private volatile Receiver receiver = message -> {};
    private final Map<GroupId, ClusterView> views = new ConcurrentHashMap<>();

    MemoryTransport(NodeId self) {
      this.self = self;
    }

    @Override
    public NodeId self() {
      return self;
    }

    @Override
    public void start(Receiver newReceiver) throws IOException {
      receiver = newReceiver;
      if (started.putIfAbsent(self, this) != null) {
        throw new IOException("node " + self + " is already on this network");
      }
      latest.put(self, this);
      views.keySet().forEach(this::learnExistingCluster);
    }

    @Override
    public void send(List<Message> messages) {
      for (Message message : messages) {
        if (!message.from().equals(self)) {
          throw new IllegalArgumentException(
              self + " cannot send a message from " + message.from());
        }
        if (started.get(self) == this) {
          link(new Ends(self, message.to())).send(message);
        }
      }
    }

    @Override
    public void update(GroupId group, ClusterView view) {
      views.put(group, view);
      learnExistingCluster(group);
    }

    /**
     * Tells a seed without data the number of a cluster that has grown beyond its seeds. Members
     * connect to each other, even if they have no message to send.
     */
    private void learnExistingCluster(GroupId group) {
      ClusterView own = view(group);
      if (own.isNew() && own.configuration().isVoter(self)) {
        for (MemoryTransport other : reachable()) {
          if (!own.configuration().isVoter(other.self) && isToldBy(own, other.view(group), group)) {
            return;
          }
        }
      }
    }

    private List<MemoryTransport> reachable() {
      return started.values().stream()
          .filter(other -> !other.self.equals(self) && !cuts.contains(new Ends(other.self, self)))
          .toList();
    }

    /** Returns 0 unless a server that is no seed runs, and has this one as a member. */
    @Override
    public Duration listenTime(GroupId group, Collection<NodeId> seeds, Duration usual) {
      boolean isMissed = started.values().stream()
          .anyMatch(other -> !seeds.contains(other.self)
              && ClusterView.ofNewServer(self).isToldBy(other.view(group)));
      return isMissed ? usual : Duration.ZERO;
    }

    @Override
    public List<Finding> findings() {
      List<Finding> findings = new ArrayList<>();
      for (MemoryTransport other : reachable()) {
        views.keySet().stream()
            .filter(group -> areTwoClusters(view(group), other.view(group)))
            .findFirst()
            .ifPresent(group -> findings.add(TwoClusters.finding(self, other.self, group)));
      }
      return findings;
    }

    private static boolean areTwoClusters(ClusterView one, ClusterView other) {
      return one.cluster().isKnown()
          && other.cluster().isKnown()
          && !one.cluster().equals(other.cluster())
          && (one.configuration().isMember(other.self())
              || other.configuration().isMember(one.self()));
    }

    @Override
    public void forget(GroupId group) {
      views.remove(group);
    }

    private ClusterView view(GroupId group) {
      return views.getOrDefault(group, ClusterView.ofNewServer(self));
    }

    /**
     * Returns whether this server accepts messages of a group from another server. If only one of
     * the two knows the number of the group's cluster, this method tells it to the other, as real
     * transports do when they connect.
     */
    boolean hears(MemoryTransport other, GroupId group) {
      if (group.equals(GroupId.OF_SERVER)) {
        return true;
      }
      // Another thread may change the views meanwhile. All decisions must be about the same ones.
      ClusterView own = views.get(group);
      if (own == null) {
        // A node that is starting may belong to another cluster than the sender.
        return false;
      }
      ClusterView others = other.view(group);
      if (others.judge(own) == ClusterView.Verdict.OTHER_CLUSTER) {
        return false; // The other server would not send anything.
      }
      return switch (own.judge(others)) {
        case HEARD -> true;
        case OTHER_CLUSTER -> false;
        case NUMBER_MISSING -> isToldBy(own, others, group) || other.isToldBy(others, own, group);
      };
    }

    private boolean isToldBy(ClusterView own, ClusterView member, GroupId group) {
      boolean told = own.isToldBy(member);
      if (told) {
        receiver.clusterTold(group, member.cluster());
      }
      return told;
    }

    @Override
    public void close() {
      if (started.remove(self, this)) {
        links.forEach((ends, link) -> {
          if (ends.to().equals(self)) {
            link.awaitDelivery();
          }
        });
      }
    }

    @Override
    public String toString() {
      return "memory transport of " + self;
    }
  }
}
