// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.handshake.CertificateTrial;
import io.quorate.transport.netty.handshake.DialDeadline;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.tls.PeerCertificate;
import io.quorate.transport.netty.tls.PeerExpiry;
import io.quorate.transport.netty.tls.TlsLayer;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reports open connections that could not be opened again with the present certificates. A
 * {@link CertificateTrial} with a peer is due after this server has reloaded its files, and when
 * the last known certificate of the peer expires. It is repeated until it succeeds. Confined to the
 * event loop, except for {@link #finding}.
 *
 * <p>Design: {@code docs/design/network.md}.
 */
final class CertificateMonitor {
  private static final SafeLogger LOG = SafeLogger.limited(CertificateMonitor.class);

  /** Rejections before a finding. Servers that get their files together do not reload together. */
  private static final int REJECTIONS = 3;

  /** Seconds between two trials while there is a finding or no answer. */
  private static final int PAUSE_TICKS = 4;

  private final LocalEnd local;
  private final Dialer dialer;
  private final TlsLayer tls;
  private final Map<NodeId, Peer> peers = new HashMap<>();
  private final Map<NodeId, String> problems = new ConcurrentSkipListMap<>();

  CertificateMonitor(LocalEnd local, Dialer dialer, TlsLayer tls) {
    this.local = local;
    this.dialer = dialer;
    this.tls = tls;
  }

  /** Begins the checks, which end with the event loop. */
  void start() {
    if (local.settings().usesTls()) {
      Future<?> _ = dialer.loop().scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
    }
  }

  /** Watches the certificate of a server that has connected. Only a trial shows a renewal. */
  void onServer(Connection connection, NodeId server) {
    PeerExpiry.watch(connection, end -> {
      LOG.info(
          "{}: {} connected with a certificate that expired at {}. {}",
          local.self(),
          server,
          end,
          consequence());
      peers.computeIfAbsent(server, Peer::new).dueAfter = end;
      closeIfWanted(connection);
    });
  }

  /** Watches the certificate of a client. A finding would change the exit code of the status. */
  void onClient(Connection connection) {
    PeerExpiry.watch(connection, end -> {
      LOG.warn(
          "{}: the client {} connected with a certificate that expired at {}. {}. The client can connect again only if it has a renewed certificate",
          local.self(),
          PeerCertificate.describe(connection),
          end,
          consequence());
      closeIfWanted(connection);
    });
  }

  private String consequence() {
    return tls.closesExpired() ? "The connection is closed" : "The connection stays open";
  }

  private void closeIfWanted(Connection connection) {
    if (tls.closesExpired()) {
      connection.close("its certificate has expired");
    }
  }

  /** Returns all problems in one finding, because a server has only one of each kind; or null. */
  @Nullable
  Finding finding() {
    Finding own = tls.findExpiry(local.self());
    String problem = String.join(" ", problems.values());
    if (problem.isEmpty()) {
      return own;
    }
    String advice =
        "The open connections still work, so restart no server yet. Add the issuer of the refused certificate to the authorities (ca.crt) of the server that refuses it, or replace that certificate if it is outdated.";
    return new Finding(
        FindingKind.CERTIFICATE.id(),
        local.self(),
        own == null ? problem : own.problem() + " " + problem,
        own == null ? advice : own.advice() + " " + advice);
  }

  private void tick() {
    try {
      // Without a connection, the link's own attempts show the reason.
      Map<NodeId, NodeAddress> connected = local.events().reachability().connectedPeers();
      peers.keySet().retainAll(connected.keySet());
      problems.keySet().retainAll(connected.keySet());
      connected.forEach((id, address) -> peers.computeIfAbsent(id, Peer::new).tick(address));
    } catch (OutOfMemoryError _) {
      // The next tick tries again. After an exception, there would be none.
    }
  }

  /** The trials with one peer. */
  private final class Peer implements CertificateTrial.Outcome {
    private final NodeId id;
    private Instant dueAfter = Instant.MAX;
    private long reloadsSeen;
    private int rejections;
    private int pauseTicks;
    private boolean isTrying;
    private @Nullable DialDeadline deadline;

    Peer(NodeId id) {
      this.id = id;
    }

    void tick(NodeAddress address) {
      if (dialer.isClosing()
          || (isTrying && deadline != null && !deadline.hasPassed(System.nanoTime()))) {
        return;
      }
      long reloads = tls.reloads();
      if (reloads != reloadsSeen) {
        reloadsSeen = reloads;
        dueAfter = Instant.MIN;
        pauseTicks = 0;
        rejections = 0;
      }
      if (Instant.now().isAfter(dueAfter) && --pauseTicks <= 0) {
        CertificateTrial trial = new CertificateTrial(local.settings(), local.self(), id, this);
        isTrying = true;
        deadline = dialer.dial(address, trial, trial);
      }
    }

    @Override
    public void accepted(@Nullable Instant end) {
      isTrying = false;
      rejections = 0;
      dueAfter = end == null ? Instant.MAX : end;
      problems.remove(id);
      LOG.info("{}: a new connection to {} works with the present certificates", local.self(), id);
    }

    @Override
    public void rejected(String why) {
      isTrying = false;
      if (++rejections >= REJECTIONS && equals(peers.get(id))) {
        pauseTicks = PAUSE_TICKS;
        String problem = local.self() + " and " + id + " could not connect again: " + why + ".";
        if (problems.put(id, problem) == null) {
          LOG.warn("{}", problem);
        }
      }
    }

    @Override
    public void undecided() {
      isTrying = false;
      pauseTicks = PAUSE_TICKS;
    }
  }
}
