// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport;

import static java.util.Objects.requireNonNull;

import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.message.types.SeedReport;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.Finding;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.internal.TwoClusters;
import io.quorate.spi.Transport;
import io.quorate.text.Failures;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * The transport that {@link ByteTransport} builds.
 *
 * <p>A server without the secret answers a message with a hello, and gets the secret if it is a
 * member. The proof is an HMAC-SHA256 of the group and both ids, keyed with the secret. It needs no
 * nonce, because the channel authenticates the sender. Messages that belong to no group have no
 * proof. A handshake for each pair would save some bytes, but would have to notice restarts and
 * repeat its steps on a timer.
 *
 * <p>Messages are not split, because the parts would need buffers and timeouts of their own.
 *
 * <p>Design: {@code docs/design/network.md}.
 */
final class ChannelTransport implements Transport {
  private static final SafeLogger LOG = SafeLogger.limited(ByteTransport.class);

  /** Room in each packet for the headers. */
  private static final int HEADER_BYTES = 64 << 10;

  private static final int MIN_PACKET_BYTES = 2 << 20;

  /** Each member pings this server once a second, but may have to reconnect first. */
  private static final Duration CALL_TIME = Duration.ofSeconds(3);

  private final NodeId self;
  private final ByteTransport.Channel channel;
  private final int maxPacketBytes;
  private final LongSupplier clock;
  private final Map<GroupId, GroupGate> gates = new ConcurrentHashMap<>();
  private final Map<GroupId, GroupGate> emptySeeds = new ConcurrentHashMap<>();
  private final Map<NodeId, Peer> peers = new ConcurrentHashMap<>();
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private final LogLimit unsent = new LogLimit();
  private final LogLimit refused = new LogLimit();
  private final LogLimit oversized = new LogLimit();
  private final LogLimit unreadable = new LogLimit();
  private volatile Receiver receiver = message -> {};
  private volatile long startedAt;
  private volatile boolean isStarted;

  ChannelTransport(
      NodeId self, ByteTransport.Channel channel, int maxPacketBytes, LongSupplier clock) {
    if (maxPacketBytes < MIN_PACKET_BYTES) {
      throw new IllegalArgumentException(
          "maxPacketBytes is " + maxPacketBytes + ", must be at least " + MIN_PACKET_BYTES);
    }
    this.self = requireNonNull(self, "self");
    this.channel = requireNonNull(channel, "channel");
    this.maxPacketBytes = maxPacketBytes;
    this.clock = clock;
  }

  @Override
  public NodeId self() {
    return self;
  }

  @Override
  public synchronized void start(Receiver newReceiver) throws IOException {
    if (isStarted || isClosed.get()) {
      throw new IllegalStateException("a transport starts only once: create a new one for " + self);
    }
    receiver = newReceiver;
    channel.start(this::arrived);
    startedAt = clock.getAsLong();
    isStarted = true;
  }

  @Override
  public void send(List<Message> messages) {
    for (Message message : messages) {
      GroupGate gate = gates.get(message.group());
      Bytes content = MessageCodec.encode(message);
      if (message.group().equals(GroupId.OF_SERVER)) {
        transmit(new Packet(
            Packet.MESSAGE, message.group(), self, message.to(), Packet.Credentials.NONE, content));
      } else if (gate != null) {
        transmit(gate.packet(Packet.MESSAGE, message.to(), content));
      }
    }
  }

  private void transmit(Packet packet) {
    if (!isStarted || isClosed.get()) {
      return;
    }
    byte[] bytes = packet.toBytes();
    if (bytes.length > maxPacketBytes) {
      oversized.log(end -> LOG.error(
          "{}: dropped a message of {} to {}, because its {} bytes exceed maxPacketBytes. If the log"
              + " has so large an entry, raise that limit on all servers{}",
          self,
          packet.group(),
          packet.to(),
          bytes.length,
          end));
      return;
    }
    try {
      channel.send(packet.to(), bytes);
    } catch (IOException | RuntimeException e) {
      unsent.log(end -> LOG.warn(
          "{}: dropped a packet to {}: {}{}", self, packet.to(), Failures.describe(e), end));
    }
  }

  private void arrived(NodeId from, byte[] bytes) {
    try {
      Packet packet = Packet.fromBytes(bytes);
      if (!packet.from().equals(from) || !packet.to().equals(self)) {
        throw new IllegalArgumentException("it goes from " + packet.from() + " to " + packet.to()
            + ". Check the names and addresses in the channel");
      }
      Peer peer = peers.computeIfAbsent(from, _ -> new Peer(clock.getAsLong()));
      List<Packet> answers = new ArrayList<>();
      synchronized (peer) {
        if (!isClosed.get()) {
          take(packet, peer, answers);
        }
      }
      answers.forEach(this::transmit); // Without the lock, because a channel may deliver at once.
    } catch (IllegalArgumentException e) {
      unreadable.log(
          end -> LOG.warn("{}: dropped a packet of {}: {}{}", self, from, e.getMessage(), end));
    }
  }

  private void take(Packet packet, Peer peer, List<Packet> answers) {
    GroupGate gate = gates.get(packet.group());
    if (packet.group().equals(GroupId.OF_SERVER)) {
      // This may be the only sign of a cluster whose group is quiescent or has no leader.
      if (!emptySeeds.isEmpty() && peer.takeQuestion(clock.getAsLong())) {
        emptySeeds.values().stream()
            .filter(seed -> !seed.view.configuration().isVoter(packet.from()))
            .forEach(seed -> answers.add(seed.hello(packet.from())));
      }
      if (!peer.isStranger(clock.getAsLong())) {
        deliver(packet);
      }
    } else if (gate != null && admits(gate, packet, peer, answers)) {
      peer.onAccepted(packet.group());
      deliver(packet);
    }
  }

  /**
   * Returns whether the sender may talk to the group, and exchanges the secret if one of the two
   * lacks it. Only a message causes a hello, and nothing answers a secret, so each exchange ends.
   */
  private boolean admits(GroupGate gate, Packet packet, Peer peer, List<Packet> answers) {
    boolean isMessage = packet.type() == Packet.MESSAGE;
    return switch (gate.judge(packet)) {
      case ACCEPTED -> true;
      case REFUSED -> {
        if (isMessage) {
          refused.log(end -> LOG.warn(
              "{}: dropped a message of {} in {}, because one of the two is no"
                  + " member yet, or has the disk of an earlier cluster{}",
              self,
              packet.from(),
              packet.group(),
              end));
        }
        yield false;
      }
      case CONFIRMS_SECRET -> {
        receiver.clusterTold(packet.group(), gate.secret());
        yield true;
      }
      case LACKS_SECRET -> {
        answers.add(gate.secretFor(packet));
        yield true;
      }
      case MAY_TELL_SECRET -> {
        ClusterNumber told = packet.type() == Packet.SECRET ? gate.secretIn(packet) : null;
        if (told != null) {
          receiver.clusterTold(packet.group(), told);
        } else if (isMessage) {
          keepListening(gate, packet);
          answers.add(gate.hello(packet.from()));
        }
        yield false;
      }
      case OTHER_SECRET -> {
        peer.onOtherSecret(packet.group(), clock.getAsLong());
        if (isMessage) {
          answers.add(gate.hello(packet.from())); // The sender then reports the conflict too.
        }
        yield false;
      }
    };
  }

  /** Keeps an empty seed from forming a second cluster while its question gets no answer. */
  private void keepListening(GroupGate gate, Packet call) {
    if (gate.isEmptySeed() && !gate.view.configuration().isVoter(call.from())) {
      LogId log = new LogId(call.group(), Fork.NONE);
      receiver.receive(new SeedReport(log, call.from(), self, 0, ClusterConfiguration.EMPTY, true));
    }
  }

  private void deliver(Packet packet) {
    if (packet.type() != Packet.MESSAGE) {
      return;
    }
    Message message = MessageCodec.decode(packet.content());
    if (!message.from().equals(packet.from())
        || !message.to().equals(self)
        || !message.group().equals(packet.group())) {
      throw new IllegalArgumentException("its message names other servers or another group");
    }
    receiver.receive(message);
  }

  @Override
  public void update(GroupId group, ClusterView view) {
    GroupGate gate = new GroupGate(group, view);
    gates.put(group, gate);
    if (!gate.isEmptySeed()) {
      emptySeeds.remove(group);
    } else if (emptySeeds.put(group, gate) == null) {
      peers.keySet().stream()
          .filter(peer -> !view.configuration().isVoter(peer))
          .forEach(peer -> transmit(gate.hello(peer)));
    }
  }

  @Override
  public void forget(GroupId group) {
    gates.remove(group);
    emptySeeds.remove(group);
    peers.values().forEach(peer -> peer.forget(group));
  }

  /**
   * Listens until every member has had time to call since the start of this transport, and until a
   * server that is no seed has had several chances to answer.
   */
  @Override
  public Duration listenTime(GroupId group, Collection<NodeId> seeds, Duration usual) {
    boolean knowsOnlySeeds = isStarted && seeds.containsAll(peers.keySet());
    Duration rest =
        knowsOnlySeeds ? CALL_TIME.minusNanos(clock.getAsLong() - startedAt) : CALL_TIME;
    return rest.compareTo(usual) > 0 ? rest : usual;
  }

  @Override
  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    peers.forEach((id, peer) -> peer.conflict(clock.getAsLong())
        .ifPresent(group -> findings.add(TwoClusters.finding(self, id, group))));
    return findings;
  }

  @Override
  public long maxEntryBytes() {
    return (long) maxPacketBytes - HEADER_BYTES;
  }

  @Override
  public void close() {
    if (isClosed.getAndSet(true)) {
      return;
    }
    peers.forEach((id, peer) -> {
      synchronized (peer) { // Waits for a delivery that is under way.
        peers.remove(id);
      }
    });
    try {
      channel.close();
    } catch (IOException | RuntimeException e) {
      Failures.log(LOG, "the channel of " + self + " could not be closed", e);
    }
  }

  @Override
  public String toString() {
    return "byte transport of " + self;
  }
}
