// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterNumber;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.ClientRole;
import io.quorate.spi.Transport.Receiver;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.cluster.ClusterProof;
import io.quorate.transport.netty.cluster.ClusterRegistry;
import io.quorate.transport.netty.events.ConnectionEvents;
import io.quorate.transport.netty.events.Reachability;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.handshake.OwnAddress;
import io.quorate.transport.netty.handshake.SeedCallers;
import io.quorate.transport.netty.handshake.SeedQuestions;
import io.quorate.transport.netty.peer.Outgoing;
import io.quorate.transport.netty.peer.OutgoingLink;
import io.quorate.transport.netty.peer.PeerLinks;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.threads.Threads;
import io.quorate.transport.netty.tls.TlsLayer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/** The threads and connections of a {@code NettyTransport} from its start until it is closed. */
public final class RunningTransport {
  private static final SafeLogger LOG = SafeLogger.of(RunningTransport.class);
  private static final long LONGEST_PAUSE_BEFORE_PROOFS = TimeUnit.SECONDS.toNanos(1);

  private final NetworkSettings settings;
  private final NetworkThread network;
  private final List<ExecutorService> executors;
  private final CertificateMonitor certificates;
  public final Reachability reachability;
  public final SeedCallers callers;
  public final Outgoing outgoing;
  private final Incoming incoming;
  public final InetSocketAddress address;
  public final InetSocketAddress clientAddress;
  private final AtomicBoolean willRequireProofs = new AtomicBoolean();
  private final Function<Map.Entry<NodeId, NodeAddress>, SeedQuestions> newQuestions;
  private volatile boolean closed;

  /** Confined to the event loop. */
  private final Map<Map.Entry<NodeId, NodeAddress>, SeedQuestions> questions = new HashMap<>();

  /**
   * Listens on the addresses in the settings.
   *
   * @throws IOException if an address is not available or the files for TLS cannot be used
   */
  public RunningTransport(
      NodeId self, NetworkSettings settings, ClusterRegistry clusters, Receiver receiver)
      throws IOException {
    this.settings = settings;
    ClusterProof.prepare();
    FailoverClasses.load();
    String name = "quorate-net-" + self;
    ScheduledExecutorService tlsThreads = Threads.tls(name);
    TlsLayer tls = TlsLayer.of(settings.tls(), self, tlsThreads);
    ExecutorService listenerThread = Threads.listener(name);
    executors = List.of(listenerThread, tlsThreads);
    try {
      network = new NetworkThread(name);
    } catch (Throwable e) {
      executors.forEach(ExecutorService::shutdown);
      throw e;
    }

    OwnAddress own = new OwnAddress(settings.advertisedAddress(), settings.listenAddress());
    reachability = new Reachability(self, settings.deadAfter());
    ConnectionEvents events =
        new ConnectionEvents(self, reachability, settings.listener(), listenerThread);
    Dialer dialer =
        new Dialer(network, network.bootstrap(settings), settings, network.resolver(), tls);
    callers = new SeedCallers(dialer::dial);
    LocalEnd local =
        new LocalEnd(self, settings, own, clusters, events, callers, new OpenReceiver(receiver));
    outgoing = new Outgoing(
        network.loop(),
        (node, at) -> new PeerLinks(
            new OutgoingLink(node, at, Lane.LANE_CONSENSUS, local, dialer),
            new OutgoingLink(node, at, Lane.LANE_BULK, local, dialer)));
    newQuestions = seed -> new SeedQuestions(local, dialer, seed.getKey(), seed.getValue());
    certificates = new CertificateMonitor(local, dialer, tls);
    incoming = new Incoming(local, network, outgoing, tls, certificates);
    local.receiver().threadOffered(network.loop());

    NodeAddress forClients = settings.clientAddress();
    Set<Lane> lanes = EnumSet.of(Lane.LANE_CONSENSUS, Lane.LANE_BULK);
    if (forClients == null) {
      lanes.add(Lane.LANE_CLIENT);
    }
    try {
      address = network.listen(settings.listenAddress(), incoming.serving(lanes));
      clientAddress = forClients == null
          ? address
          : network.listen(forClients, incoming.serving(EnumSet.of(Lane.LANE_CLIENT)));
      certificates.start();
      own.listensOn(address);
      reachability.loopback().listensOn(address, settings.advertisedAddress());
    } catch (Throwable e) {
      close();
      throw e;
    }
  }

  /**
   * Passes on calls until the transport is closed. An exception of the receiver must not leave a
   * link without its next attempt. A new default method of {@link Receiver} must be passed on here
   * too, or the receiver never gets its calls.
   */
  private final class OpenReceiver implements Receiver {
    private final Receiver receiver;

    OpenReceiver(Receiver receiver) {
      this.receiver = receiver;
    }

    @Override
    public boolean hasLog(GroupId group) {
      // A server that is being closed denies no group.
      return closed || receiver.hasLog(group);
    }

    @Override
    public void receive(Message message) {
      if (!closed) {
        receiver.receive(message);
      }
    }

    @Override
    public void receive(List<Message> messages) {
      if (!closed) {
        receiver.receive(messages);
      }
    }

    @Override
    public void request(Bytes request, ClientRole role, Consumer<Bytes> responder) {
      if (!closed) {
        receiver.request(request, role, responder);
      }
    }

    @Override
    public void threadOffered(Executor thread) {
      report(() -> receiver.threadOffered(thread));
    }

    @Override
    public void clusterTold(GroupId group, ClusterNumber cluster) {
      report(() -> receiver.clusterTold(group, cluster));
    }

    @Override
    public void processEnded(NodeId server) {
      report(() -> receiver.processEnded(server));
    }

    @Override
    public void bytesArriving(NodeId from) {
      report(() -> receiver.bytesArriving(from));
    }

    @Override
    public void bytesDelivered(NodeId to) {
      report(() -> receiver.bytesDelivered(to));
    }

    private void report(Runnable call) {
      if (!closed) {
        try {
          call.run();
        } catch (RuntimeException e) {
          LOG.error("the receiver failed on a report of the transport", e);
        }
      }
    }
  }

  /**
   * Replaces the connections that were opened without a proof, now that this server knows the
   * secret of a cluster. The other servers first have some time to learn the secret. If several
   * groups learn their secrets during this time, one call serves them all. Connections that still
   * have no proof after the proof timeout are closed.
   */
  public void requireProofs() {
    if (willRequireProofs.compareAndSet(false, true)) {
      long limit = settings.proofTimeout().toNanos();
      long pause = Math.min(limit / 2, LONGEST_PAUSE_BEFORE_PROOFS);
      after(pause, () -> {
        willRequireProofs.set(false);
        outgoing.offerProofs();
        after(limit - pause, this::replaceConnections);
      });
    }
  }

  private void after(long nanos, Runnable task) {
    var _ = network.loop().schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  /** Closes the connections that this server has accepted before it knew any of its groups. */
  public void onFirstGroup() {
    network.loop().execute(this::replaceConnections);
  }

  /** Asks the connected servers about a group that has started as a seed without data. */
  public void onEmptySeed(GroupId group) {
    network.loop().execute(() -> incoming.onEmptySeed(group));
  }

  /** Begins to ask a seed for its cluster of a group. */
  public void ask(NodeId seed, NodeAddress at, GroupId group) {
    network
        .loop()
        .execute(
            () -> questions.computeIfAbsent(Map.entry(seed, at), newQuestions).add(group));
  }

  private void replaceConnections() {
    incoming.requireProofs();
    outgoing.requireProofs();
  }

  /** Returns the findings about the connections of peers and clients, and about certificates. */
  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>(reachability.findings());
    Finding ofTls = certificates.finding();
    if (ofTls != null) {
      findings.add(ofTls);
    }
    Finding refusals = incoming.findRefusedClients();
    if (refusals != null) {
      findings.add(refusals);
    }
    return findings;
  }

  public int connectedClients() {
    return incoming.connectedClients();
  }

  public void close() {
    closed = true;
    network.shutdown();
    executors.forEach(ExecutorService::shutdown);
  }
}
