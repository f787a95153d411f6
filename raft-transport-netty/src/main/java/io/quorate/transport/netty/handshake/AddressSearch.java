// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.proto.Refusal;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tries the IP addresses of a name until a handshake succeeds. The next address gets its turn when
 * one has failed, or has not accepted the connection within {@value #NEXT_MILLIS} ms. Confined to
 * the event loop.
 *
 * <p>Only one handshake runs at a time. Two addresses can lead to the same server, which would
 * replace the connection that this end keeps by the one that this end closes.
 */
final class AddressSearch {
  private static final int NEXT_MILLIS = 250;

  /** Opens the connections to one IP address. */
  interface Connector {
    /**
     * Starts to connect.
     *
     * @param connected called when the handshake begins
     * @return an action that ends the attempt without a report, before its handshake begins
     */
    Runnable connect(InetAddress host, Dialer.Attempt attempt, Runnable connected);
  }

  private final EventLoop loop;
  private final BooleanSupplier isClosing;
  private final int port;
  private final Connector connector;
  private final Dialer.Attempt attempt;
  private final Deque<InetAddress> untried = new ArrayDeque<>();
  private final List<Candidate> running = new ArrayList<>();
  private final List<Refusal> refusals = new ArrayList<>();
  private final Set<DialFailure> reasons = new HashSet<>();
  private final Set<String> reasonsWithHosts = new TreeSet<>();
  private @Nullable Future<?> timer;

  AddressSearch(
      EventLoop loop,
      BooleanSupplier isClosing,
      int port,
      Connector connector,
      Dialer.Attempt attempt) {
    this.loop = loop;
    this.isClosing = isClosing;
    this.port = port;
    this.connector = connector;
    this.attempt = attempt;
  }

  /** Begins with the address that has worked last, if the name still has it. */
  void start(List<InetAddress> hosts) {
    untried.addAll(hosts);
    InetAddress last = attempt.lastHost();
    if (last != null && untried.remove(last)) {
      untried.addFirst(last);
    }
    next();
  }

  private void next() {
    stopTimer();
    if (!untried.isEmpty() && !isClosing.getAsBoolean()) {
      Candidate candidate = new Candidate(untried.remove());
      running.add(candidate);
      timer = loop.schedule(this::next, NEXT_MILLIS, TimeUnit.MILLISECONDS);
      candidate.cancel = connector.connect(candidate.host, candidate, candidate::connected);
    } else if (running.isEmpty()) {
      refusals.forEach(attempt::refused);
      attempt.failed(
          reasons.size() == 1
              ? reasons.iterator().next()
              : new DialFailure(
                  Cause.OTHER,
                  reasons.isEmpty() ? "closed" : String.join("; ", reasonsWithHosts),
                  reasons.stream().map(DialFailure::cause).sorted().findFirst().orElse(Cause.OTHER),
                  reasons.stream().anyMatch(DialFailure::isRejection)));
    }
  }

  private void stopTimer() {
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
  }

  /** The attempt at one address. */
  private final class Candidate implements Dialer.Attempt {
    private final InetAddress host;
    private Runnable cancel = () -> {};

    Candidate(InetAddress host) {
      this.host = host;
    }

    void connected() {
      stopTimer();
      running.remove(this);
      for (Candidate slower : running) {
        slower.cancel.run();
        untried.add(slower.host);
      }
      running.clear();
      running.add(this);
    }

    @Override
    public Dialer.@Nullable Attempt heirOfSlow(Connection connection) {
      return attempt.heirOfSlow(connection);
    }

    @Override
    public void established(Connection connection) {
      attempt.established(connection);
    }

    /** Keeps the refusal, which is no problem if the right server is at another address. */
    @Override
    public void refused(Refusal refusal) {
      refusals.add(refusal);
    }

    /** The server may never have listened on the other addresses, so they prove nothing. */
    @Override
    public void nobodyListens() {
      if (host.equals(attempt.lastHost())) {
        attempt.nobodyListens();
      }
    }

    @Override
    public void failed(DialFailure why) {
      running.remove(this);
      reasons.add(why);
      reasonsWithHosts.add(
          why.describe(new NodeAddress(host.getHostAddress(), port)).text());
      next();
    }

    @Override
    public void lost(String why) {
      attempt.lost(why);
    }
  }
}
