// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.events;

import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.TransportListener;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Refusal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Logs the events of connections, and reports them to the listener. A problem is logged once, and
 * not for each attempt. A server counts as connected if its consensus lane is connected. The bulk
 * lane appears only in debug lines.
 */
public final class ConnectionEvents {
  /** Has the name of the public class, because users configure it. */
  private static final SafeLogger LOG = SafeLogger.of("io.quorate.transport.netty.NettyTransport");

  private static final long DETOUR_WARNING_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final NodeId self;
  private final TransportListener listener;
  private final Executor executor;
  private final Reachability reachability;
  private final long startedAt = System.nanoTime();
  private final ReportedProblems problems = new ReportedProblems();
  private final Map<RefusalReason, LogLimit> callerLimits = new ConcurrentHashMap<>();

  /**
   * Creates an object for one server.
   *
   * @param reachability receives the changes of the connections too
   * @param executor thread that calls the listener. It may reject calls if it is far behind.
   */
  public ConnectionEvents(
      NodeId self, Reachability reachability, TransportListener listener, Executor executor) {
    this.self = self;
    this.reachability = reachability;
    this.listener = listener;
    this.executor = executor;
  }

  /** Returns the servers that this one reaches, and those that it does not reach. */
  public Reachability reachability() {
    return reachability;
  }

  public void connected(NodeId node, Lane lane, NodeAddress address) {
    if (lane != Lane.LANE_CONSENSUS) {
      LOG.debug("{}: connected to {} at {} for {}", self, node, address, lane);
      return;
    }
    forgetProblems(node);
    reachability.connected(node, address);
    LOG.info("{}: connected to {} at {}", self, node, address);
    tell(l -> l.connected(node, address));
  }

  /**
   * Reports the end of a connection.
   *
   * @param isRenewal whether it lacked the cluster secret, so that its end is normal
   */
  public void disconnected(NodeId node, Lane lane, String why, boolean isRenewal) {
    if (lane != Lane.LANE_CONSENSUS) {
      LOG.debug("{}: connection to {} for {} lost: {}", self, node, lane, why);
      return;
    }
    reachability.disconnected(node, why);
    if (isRenewal) {
      LOG.info("{}: renewing the connection to {}, which had no cluster secret yet", self, node);
      LOG.debug("{}: that connection to {} has ended: {}", self, node, why);
    } else {
      LOG.info("{}: connection to {} lost: {}", self, node, why);
    }
    tell(l -> l.disconnected(node, why));
  }

  /** Reports a connection that has ended although this server still wanted it. */
  public void lost(NodeId node, Lane lane, String why, boolean hasStalled, boolean isRenewal) {
    disconnected(node, lane, why, isRenewal);
    if (lane == Lane.LANE_CONSENSUS) {
      reachability.lost(node, hasStalled);
    }
  }

  /** Logs that the connection of another server has ended after a long silence. */
  public void callerStalled(NodeId node, String why) {
    LOG.info("{}: connection from {} lost: {}", self, node, why);
  }

  /** Warns that a link goes around its configured address, and again every ten minutes. */
  public void usesFallback(NodeId node, NodeAddress used, NodeAddress configured) {
    long period = (System.nanoTime() - startedAt) / DETOUR_WARNING_NANOS;
    if (problems.addDetour(node, used + " " + period)) {
      LOG.warn(
          "{}: falls back to the address {} of {}, until its configured address {} works."
              + " If the server has moved for good, correct its address",
          self,
          used,
          node,
          configured);
    }
  }

  public void cannotConnect(NodeId node, Lane lane, NodeAddress address, DialFailure why) {
    if (lane == Lane.LANE_CONSENSUS) {
      reachability.cannotConnect(node, address, why);
    }
    if (lane == Lane.LANE_CONSENSUS && problems.addUnreachable(node, address)) {
      if (why.end() == Cause.PORT_CLOSED) {
        LOG.info("{}: waiting for {} to listen at {}", self, node, address);
      } else {
        LOG.info("{}: cannot connect to {} at {}, will try again: {}", self, node, address, why);
      }
    } else {
      LOG.debug("{}: still cannot connect to {} at {} for {}: {}", self, node, address, lane, why);
    }
  }

  /** Reports that this server and another one to which it has connected have refused each other. */
  public void refused(String remote, Refusal refusal) {
    refused(remote, refusal, null);
  }

  /**
   * Reports a refused caller. Anybody can connect, so there is at most one line a second for each
   * reason. The next line tells how many were left out.
   */
  public void refusedCaller(String remote, Refusal refusal) {
    RefusalReason reason = RefusalFrames.reasonOf(refusal);
    refused(remote, refusal, callerLimits.computeIfAbsent(reason, _ -> new LogLimit()));
  }

  private void refused(String remote, Refusal refusal, @Nullable LogLimit limit) {
    RefusalReason reason = RefusalFrames.reasonOf(refusal);
    String explanation = refusal.getExplanation();
    if (reason == RefusalReason.NUMBER_MISSING) {
      // This is normal. A server has just been created, and a member will tell it the secret.
      LOG.debug("{}: no connection with {} yet: {}", self, remote, explanation);
      return;
    }
    // The next attempt can be about another group, whose cluster has another secret.
    String problem = reason + (reason == RefusalReason.WRONG_CLUSTER ? "" : explanation);
    if (problems.contains(remote, problem)) {
      return;
    }
    Consumer<String> report = end -> {
      problems.add(remote, problem);
      LOG.warn("{}: no connection with {}: {}: {}{}", self, remote, reason, explanation, end);
      tell(l -> l.handshakeRefused(remote, reason, explanation));
    };
    if (limit == null) {
      report.accept("");
    } else {
      limit.log(report);
    }
  }

  /** Logs that another end does not use TLS yet. */
  public void connectedPlain(String remote) {
    if (problems.add("plain " + remote, "")) {
      LOG.info("{}: {} connects without TLS", self, remote);
    }
  }

  /** Forgets the problems with a server, so that new ones are reported again. */
  public void forgetProblems(NodeId node) {
    problems.forget(node);
  }

  private void tell(Consumer<TransportListener> event) {
    try {
      executor.execute(() -> {
        try {
          event.accept(listener);
        } catch (RuntimeException e) {
          LOG.error("{}: the transport's listener failed", self, e);
        }
      });
    } catch (RejectedExecutionException _) {
      LOG.debug(
          "{}: the transport's listener misses an event, because it is too far behind or closed",
          self);
    }
  }
}
