// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.network;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.CheckMessage.CommitDelay;
import io.quorate.message.types.CheckMessage.DigestReport;
import io.quorate.message.types.CheckMessage.DigestVerdict;
import io.quorate.message.types.Preview10;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.ClientRole;
import io.quorate.spi.Transport;
import io.quorate.testing.simulation.time.VirtualTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A network in virtual time. Each message takes a while. Messages between servers that are cut off
 * from each other are lost. A link may have a limited bandwidth; see {@link ThrottledLink}.
 *
 * <p>In bad weather, other messages are also lost, arrive twice, or overtake each other. The
 * contract of {@link Transport} forbids some of this for a single connection, but two successive
 * connections can cause it.
 */
public final class SimulatedNetwork {
  private static final long MIN_LATENCY_NANOS = 100_000;
  private static final long MAX_LATENCY_NANOS = 1_000_000;

  /** Observes the messages and what happens to them. */
  public interface Observer {
    /** Called when a server sends a message. */
    default void sent(Message message) {}

    /** Called when a message is lost, late, repeated or overtaken. */
    default void disturbed(String how) {}
  }

  private record Link(NodeId from, NodeId to) implements Comparable<Link> {
    @Override
    public int compareTo(Link other) {
      int byFrom = from.compareTo(other.from);
      return byFrom != 0 ? byFrom : to.compareTo(other.to);
    }
  }

  /**
   * State of one direction between two servers. Each direction has its own random numbers, so that
   * they do not depend on the other messages.
   */
  private static final class Lane {
    final SplittableRandom random;
    long extraLatency;
    long maxMessageBytes = Long.MAX_VALUE;
    boolean losesAcknowledgements;
    long lastArrival;
    long lastChunkArrival;

    @Nullable
    ThrottledLink throttle;

    Lane(long seed) {
      random = new SplittableRandom(seed);
    }
  }

  private final VirtualTime time;
  private final long seed;
  private final Observer observer;
  private final Map<NodeId, SimulatedTransport> transports = new TreeMap<>();

  /**
   * Latest transport of each server. Its messages may still be on their way when the server dies.
   */
  private final Map<NodeId, SimulatedTransport> latest = new TreeMap<>();

  /** Servers without a process, whose machines refuse connections. */
  private final Set<NodeId> refusing = new TreeSet<>();

  private final Map<Link, Lane> lanes = new TreeMap<>();
  private final Set<Link> cut = new TreeSet<>();
  private @Nullable SimulatedNetwork overlapping;
  private @Nullable NodeId ofLastRelease;
  private double loss;
  private double duplicate;
  private double reorder;
  private final Map<GroupId, Long> sent = new TreeMap<>();
  private final Map<GroupId, Long> noticesSent = new TreeMap<>();
  private final Map<GroupId, Long> chunksSent = new TreeMap<>();
  private final Map<GroupId, Long> chunksAnswered = new TreeMap<>();
  private final Map<GroupId, Map<NodeId, Long>> lastSnapshots = new TreeMap<>();
  private final Map<GroupId, Map<NodeId, Long>> lastChunkTimes = new TreeMap<>();
  private final Map<Link, Long> bytesSent = new TreeMap<>();
  private long maxLatency = MAX_LATENCY_NANOS;

  /** Creates a network without disturbances. The latencies follow from the seed. */
  public SimulatedNetwork(VirtualTime time, long seed, Observer observer) {
    this.time = time;
    this.seed = seed;
    this.observer = observer;
  }

  /** Returns a new transport for a server. Its earlier transport is disconnected. */
  public Transport transport(NodeId self) {
    SimulatedTransport transport = new SimulatedTransport(self);
    transports.put(self, transport);
    refusing.remove(self);
    latest.put(self, transport);
    return transport;
  }

  /** Disconnects a server until it gets another transport. */
  public void silence(NodeId self) {
    transports.remove(self);
    refusing.remove(self);
  }

  /**
   * Disconnects a server whose machine still runs, and refuses connections. So the other servers
   * learn that the process has ended.
   */
  public void refuse(NodeId self) {
    silence(self);
    refusing.add(self);
  }

  /** Refuses one attempt of a running server to connect to another, whose process has ended. */
  public void refuseAttempt(NodeId from, NodeId to) {
    SimulatedTransport source = transports.get(from);
    if (source != null) {
      source.refused(to);
    }
  }

  /**
   * Mixes up the addresses of two networks: a message in one of them also reaches the server with
   * the same name in the other.
   */
  public void overlap(SimulatedNetwork other) {
    overlapping = other;
    other.overlapping = this;
  }

  /** Lets the messages from and to a server pass through the forms of the last release. */
  public void useOldForms(NodeId server) {
    ofLastRelease = server;
  }

  /** Drops all messages from one server to another from now on. */
  public void cut(NodeId from, NodeId to) {
    cut.add(new Link(from, to));
  }

  /** Drops all messages between the two groups from now on. */
  public void cut(Collection<NodeId> side, Collection<NodeId> other) {
    for (NodeId one : side) {
      for (NodeId two : other) {
        if (!side.contains(two)) {
          cut(one, two);
          cut(two, one);
        }
      }
    }
  }

  /** Returns whether messages from one server can reach another. */
  public boolean connects(NodeId from, NodeId to) {
    return !cut.contains(new Link(from, to));
  }

  /** Delays all messages from one server to another from now on. */
  public void slow(NodeId from, NodeId to, long nanos) {
    lane(new Link(from, to)).extraLatency = nanos;
  }

  /** Drops the messages from one server to another that are larger than this from now on. */
  public void loseAbove(NodeId from, NodeId to, long bytes) {
    lane(new Link(from, to)).maxMessageBytes = bytes;
  }

  /** Drops the answers of one server to the entries and heartbeats of another from now on. */
  public void loseAcknowledgements(NodeId from, NodeId to) {
    lane(new Link(from, to)).losesAcknowledgements = true;
  }

  /** Limits the bandwidth from one server to another from now on. */
  public void throttle(NodeId from, NodeId to, long bytesPerSecond) {
    if (bytesPerSecond < 1) {
      throw new IllegalArgumentException(
          "bytesPerSecond is " + bytesPerSecond + ", must be at least 1");
    }
    Link link = new Link(from, to);
    Lane lane = lane(link);
    if (lane.throttle == null) {
      lane.throttle = new ThrottledLink(
          time, bytesPerSecond, message -> transmit(message, link, lane), () -> reportBusy(link));
    } else {
      lane.throttle.setBytesPerSecond(bytesPerSecond);
    }
  }

  /** Tells both ends of a link that the bytes of an incomplete message arrive. */
  private void reportBusy(Link link) {
    Transport.Receiver sender = receiverOf(link.from);
    Transport.Receiver receiver = receiverOf(link.to);
    if (sender != null && receiver != null && !cut.contains(link)) {
      receiver.bytesArriving(link.from);
      if (connects(link.to, link.from)) {
        sender.bytesDelivered(link.to);
      }
    }
  }

  private Transport.@Nullable Receiver receiverOf(NodeId server) {
    SimulatedTransport transport = transports.get(server);
    return transport == null ? null : transport.receiver;
  }

  /** Ends all cuts, delays and limits between single servers. */
  public void mend() {
    cut.clear();
    for (Lane lane : lanes.values()) {
      lane.extraLatency = 0;
      lane.maxMessageBytes = Long.MAX_VALUE;
      lane.losesAcknowledgements = false;
      if (lane.throttle != null) {
        lane.throttle.end();
        lane.throttle = null;
      }
    }
  }

  private Lane lane(Link link) {
    return lanes.computeIfAbsent(link, _ -> new Lane(seed ^ mix(link)));
  }

  /**
   * Sets the probabilities that a message is lost, arrives twice or is overtaken, and the largest
   * latency.
   */
  public void weather(double lost, double twice, double overtaken, long maxNanos) {
    loss = lost;
    duplicate = twice;
    reorder = overtaken;
    maxLatency = Math.max(maxNanos, MIN_LATENCY_NANOS + 1);
  }

  /** Ends all random losses, repetitions and delays. */
  public void endWeather() {
    weather(0, 0, 0, MAX_LATENCY_NANOS);
  }

  /** Returns how many messages of a group the servers have sent. */
  public long sent(GroupId group) {
    return sent.getOrDefault(group, 0L);
  }

  /** Returns how many of these messages compared digests, or began or ended commit coalescing. */
  public long noticesSent(GroupId group) {
    return noticesSent.getOrDefault(group, 0L);
  }

  /** Returns how many of these messages carried a part of a snapshot. */
  public long chunksSent(GroupId group) {
    return chunksSent.getOrDefault(group, 0L);
  }

  /** Returns how many of these messages answered a part of a snapshot. */
  public long chunksAnswered(GroupId group) {
    return chunksAnswered.getOrDefault(group, 0L);
  }

  /**
   * Returns the index of the first group's last snapshot that a leader has begun to send to a
   * server, or 0.
   */
  public long snapshotSentTo(NodeId to) {
    return lastSnapshots.getOrDefault(GroupId.FIRST, Map.of()).getOrDefault(to, 0L);
  }

  /** Returns whether a part of a snapshot was sent to a server within this time. */
  public boolean isChunkSentWithin(GroupId group, NodeId to, long nanos) {
    Long sentAt = lastChunkTimes.getOrDefault(group, Map.of()).get(to);
    return sentAt != null && time.now() - sentAt < nanos;
  }

  /** Returns how many bytes one server has sent to another while their link was throttled. */
  public long bytesSent(NodeId from, NodeId to) {
    return bytesSent.getOrDefault(new Link(from, to), 0L);
  }

  private void send(Message message) {
    sent.merge(message.group(), 1L, Long::sum);
    if (message instanceof SnapshotChunk chunk) {
      count(chunk);
    } else if (message instanceof SnapshotChunkResponse) {
      chunksAnswered.merge(message.group(), 1L, Long::sum);
    } else if (message instanceof DigestReport
        || message instanceof DigestVerdict
        || message instanceof CommitDelay) {
      noticesSent.merge(message.group(), 1L, Long::sum);
    }
    observer.sent(message);
    Link link = new Link(message.from(), message.to());
    Lane lane = lane(link);
    if (lane.throttle == null) {
      transmit(message, link, lane);
      return;
    }
    bytesSent.merge(link, ThrottledLink.size(message), Long::sum);
    if (!lane.throttle.add(message)) {
      observer.disturbed("loss");
    }
  }

  private void count(SnapshotChunk chunk) {
    chunksSent.merge(chunk.group(), 1L, Long::sum);
    lastChunkTimes.computeIfAbsent(chunk.group(), _ -> new TreeMap<>()).put(chunk.to(), time.now());
    if (!chunk.shared()) {
      lastSnapshots
          .computeIfAbsent(chunk.group(), _ -> new TreeMap<>())
          .put(chunk.to(), chunk.install().snapshot().lastIncluded().index());
    }
  }

  private void transmit(Message message, Link link, Lane lane) {
    boolean isTooLarge = lane.maxMessageBytes != Long.MAX_VALUE
        && ThrottledLink.size(message) > lane.maxMessageBytes;
    boolean isLostAnswer = lane.losesAcknowledgements && message instanceof AppendEntriesResponse;
    if (isTooLarge || isLostAnswer || (loss > 0 && lane.random.nextDouble() < loss)) {
      observer.disturbed("loss");
      return;
    }
    boolean twice = duplicate > 0 && lane.random.nextDouble() < duplicate;
    if (twice) {
      observer.disturbed("duplication");
      carry(message, link, lane);
    }
    carry(message, link, lane);
  }

  private void carry(Message message, Link link, Lane lane) {
    long latency = lane.extraLatency + lane.random.nextLong(MIN_LATENCY_NANOS, maxLatency);
    long arrival = time.now() + latency;
    if (latency > MAX_LATENCY_NANOS) {
      observer.disturbed("delay");
    }
    if (reorder > 0 && lane.random.nextDouble() < reorder) {
      observer.disturbed("reordering");
    } else if (message instanceof SnapshotChunk) {
      arrival = Math.max(arrival, lane.lastChunkArrival);
      lane.lastChunkArrival = arrival;
    } else {
      arrival = Math.max(arrival, lane.lastArrival);
      lane.lastArrival = arrival;
    }
    boolean isOld = link.from.equals(ofLastRelease) || link.to.equals(ofLastRelease);
    Message arriving =
        isOld ? Preview10.unwrap(Preview10.decode(Preview10.encode(message))) : message;
    time.at(arrival, () -> deliver(link, arriving));
  }

  private void deliver(Link link, Message message) {
    SimulatedTransport source = latest.get(link.from);
    if (source != null && !cut.contains(link)) {
      if (refusing.contains(link.to) && connects(link.to, link.from)) {
        source.refused(link.to);
      }
      source.reach(transports.get(link.to), message);
      if (overlapping != null) {
        source.reach(overlapping.transports.get(link.to), message);
      }
    }
  }

  /**
   * Carries a request of a remote client to any server, and the answer back. Either of them may be
   * lost. The answer is null if no process runs on the server.
   */
  public void request(RandomGenerator random, Bytes request, Consumer<@Nullable Bytes> responder) {
    request(random, List.copyOf(latest.keySet()), request, responder);
  }

  /** Works like the other method, with one of these servers. */
  public void request(
      RandomGenerator random,
      List<NodeId> servers,
      Bytes request,
      Consumer<@Nullable Bytes> responder) {
    NodeId server = servers.get(random.nextInt(servers.size()));
    carry(random, () -> {
      SimulatedTransport target = transports.get(server);
      Transport.Receiver receiver = receiverOf(server);
      if (receiver == null) {
        carry(random, () -> responder.accept(null));
        return;
      }
      receiver.request(request, ClientRole.CLIENT, answer -> {
        if (transports.get(server) == target) {
          carry(random, () -> responder.accept(answer));
        }
      });
    });
  }

  /** Hands a request of an operator to a running server at once, and returns the answer. */
  public CompletableFuture<Bytes> askAsOperator(NodeId server, Bytes request) {
    CompletableFuture<Bytes> answer = new CompletableFuture<>();
    Objects.requireNonNull(receiverOf(server), "the server is down")
        .request(request, ClientRole.OPERATOR, answer::complete);
    return answer;
  }

  private void carry(RandomGenerator random, Runnable delivery) {
    long latency = random.nextLong(MIN_LATENCY_NANOS, maxLatency);
    if (random.nextDouble() >= loss) {
      time.at(time.now() + latency, delivery);
    }
  }

  private static long mix(Link link) {
    return (link.from.toString().hashCode() * 31L + link.to.toString().hashCode())
        * 0x9E3779B97F4A7C15L;
  }

  private final class SimulatedTransport implements Transport {
    private final NodeId self;
    private final Map<GroupId, ClusterView> views = new TreeMap<>();
    private @Nullable Receiver receiver;

    SimulatedTransport(NodeId self) {
      this.self = self;
    }

    @Override
    public NodeId self() {
      return self;
    }

    @Override
    public void start(Receiver newReceiver) {
      this.receiver = newReceiver;
    }

    @Override
    public void send(List<Message> messages) {
      if (transports.get(self) == this) {
        messages.forEach(SimulatedNetwork.this::send);
      }
    }

    @Override
    public void update(GroupId group, ClusterView view) {
      views.put(group, view);
    }

    @Override
    public void forget(GroupId group) {
      views.remove(group);
    }

    private ClusterView view(GroupId group) {
      return views.getOrDefault(group, ClusterView.ofNewServer(self));
    }

    void reach(@Nullable SimulatedTransport target, Message message) {
      if (target != null && target.hears(this, message.group())) {
        target.receive(message);
      }
    }

    /**
     * Returns whether this server accepts messages of a group from the other server. Two real
     * servers decide this when they connect.
     */
    boolean hears(SimulatedTransport other, GroupId group) {
      if (group.equals(GroupId.OF_SERVER)) {
        return true;
      }
      ClusterView own = view(group);
      ClusterView others = other.view(group);
      if (others.judge(own) == ClusterView.Verdict.OTHER_CLUSTER) {
        return false; // The other server does not send anything.
      }
      return switch (own.judge(others)) {
        case HEARD -> true;
        case OTHER_CLUSTER -> false;
        case NUMBER_MISSING -> isToldBy(other, group) || other.isToldBy(this, group);
      };
    }

    private boolean isToldBy(SimulatedTransport member, GroupId group) {
      Receiver told = receiver;
      ClusterView known = member.view(group);
      if (told == null || !view(group).isToldBy(known)) {
        return false;
      }
      told.clusterTold(group, known.cluster());
      return true;
    }

    void refused(NodeId target) {
      if (receiver != null && transports.get(self) == this) {
        receiver.processEnded(target);
      }
    }

    void receive(Message message) {
      if (receiver != null) {
        receiver.receive(message);
      }
    }

    @Override
    public void close() {
      receiver = null;
    }
  }
}
