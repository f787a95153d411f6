// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.connection.PipelineBuilder;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.tls.TlsLayer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections: resolves the host name, connects, and performs the handshake. Reports the
 * outcome on the event loop. An {@link AddressSearch} handles names with several addresses.
 *
 * <p>The network can lose the first packet of a connection, and the system repeats that packet only
 * after a second. So the dialer opens a further connection every {@value #FURTHER_MILLIS} ms, and
 * uses the one that succeeds first. The first connection stays open until its timeout, because a
 * distant server may answer late. Each further connection replaces the one before it, so that there
 * are never more than two.
 *
 * <p>While a cluster is switched to TLS, some servers cannot use it yet. So the dialer tries TLS
 * first. If the other end closes that connection without an answer, the dialer tries one without
 * TLS.
 */
public final class Dialer {
  private static final SafeLogger LOG = SafeLogger.of(Dialer.class);

  static final int FURTHER_MILLIS = 200;

  private final NetworkThread network;
  private final Bootstrap bootstrap;
  private final NetworkSettings settings;
  private final Executor resolver;
  private final TlsLayer tls;

  /**
   * Creates a dialer.
   *
   * @param bootstrap template for the connections
   * @param resolver threads that resolve host names, which may block
   */
  public Dialer(
      NetworkThread network,
      Bootstrap bootstrap,
      NetworkSettings settings,
      Executor resolver,
      TlsLayer tls) {
    this.network = network;
    this.bootstrap = bootstrap;
    this.settings = settings;
    this.resolver = resolver;
    this.tls = tls;
  }

  /**
   * Receives the outcome of an attempt: {@code failed}, or {@code established} and {@code lost}.
   */
  public interface Attempt {
    /** Notes the IP addresses of the host, before the dialer tries them. */
    default void resolved(List<InetAddress> hosts) {}

    /** Returns the IP address at which the wanted server has last answered, or null. */
    default @Nullable InetAddress lastHost() {
      return null;
    }

    /**
     * Returns the receiver of the outcome of a handshake that has passed its limit, or null to end
     * it. In both cases, the handshake has failed for this attempt.
     */
    default @Nullable Attempt heirOfSlow(Connection connection) {
      return null;
    }

    void established(Connection connection);

    /** Notes that one end has refused the other. A call of {@code failed} follows. */
    default void refused(Refusal refusal) {}

    /**
     * Notes that the machine is reachable, but that nobody listens on the port. A call of
     * {@code failed} or {@code established} follows.
     */
    default void nobodyListens() {}

    void failed(DialFailure why);

    default void lost(String why) {}
  }

  public EventLoop loop() {
    return network.loop();
  }

  /** Returns whether the transport is being closed, so that there is no use in further attempts. */
  public boolean isClosing() {
    return network.isClosing();
  }

  /** Returns whether the host is an IP address, which needs no thread of the resolver. */
  public static boolean isNumeric(NodeAddress address) {
    return NetUtil.isValidIpV4Address(address.host()) || NetUtil.isValidIpV6Address(address.host());
  }

  /** Starts an attempt. Called on the event loop. */
  public DialDeadline dial(NodeAddress address, CallingEnd caller, Attempt attempt) {
    DialDeadline deadline = new DialDeadline(settings.handshakeTimeout());
    if (isNumeric(address)) {
      // The resolver only parses such an address, so it cannot block.
      resolve(address, caller, attempt, deadline).run();
      return deadline;
    }
    try {
      resolver.execute(() -> onLoop(resolve(address, caller, attempt, deadline)));
    } catch (RejectedExecutionException _) {
      attempt.failed(DialFailure.of("closed"));
    } catch (OutOfMemoryError e) {
      // The executor could not start a thread.
      attempt.failed(
          DialFailure.of("cannot resolve " + address.host() + ": " + FrameHandler.describe(e)));
    }
    return deadline;
  }

  /** Resolves the host name, and returns the next step, which may be to report a failure. */
  private Runnable resolve(
      NodeAddress address, CallingEnd caller, Attempt attempt, DialDeadline deadline) {
    int found = 0;
    try {
      List<InetAddress> hosts =
          settings.nameResolver().resolve(address.host()).stream().distinct().toList();
      found = hosts.size();
      return () -> connect(hosts, address.port(), caller, attempt);
    } catch (UnknownHostException _) {
      return () -> attempt.failed(DialFailure.of("unknown host " + address.host()));
    } catch (Throwable e) {
      String why = "cannot resolve " + address.host() + ": " + FrameHandler.describe(e);
      return () -> attempt.failed(DialFailure.of(why));
    } finally {
      deadline.onResolved(found, System.nanoTime());
    }
  }

  private void connect(List<InetAddress> hosts, int port, CallingEnd caller, Attempt attempt) {
    attempt.resolved(hosts);
    AddressSearch.Connector connector = (host, outcome, connected) -> {
      Call call = new Call(caller, outcome, tls, connected);
      call.connect(new InetSocketAddress(host, port));
      return call::stop;
    };
    if (hosts.size() == 1) {
      connector.connect(hosts.get(0), attempt, () -> {});
    } else {
      new AddressSearch(loop(), this::isClosing, port, connector, attempt).start(hosts);
    }
  }

  private void onLoop(Runnable task) {
    if (loop().inEventLoop()) {
      task.run();
      return;
    }
    try {
      loop().execute(task);
    } catch (RejectedExecutionException _) {
      LOG.debug("ignored the outcome of an attempt to connect, because the transport is closed");
    }
  }

  /** An attempt at one IP address. Confined to the event loop. */
  private final class Call {
    private final CallingEnd caller;
    private Attempt attempt;
    private final TlsLayer tls;
    private final Runnable onConnected;
    private @Nullable Line first;
    private @Nullable Line further;
    private @Nullable Future<?> timer;

    Call(CallingEnd caller, Attempt attempt, TlsLayer tls, Runnable onConnected) {
      this.onConnected = onConnected;
      this.caller = caller;
      this.attempt = attempt;
      this.tls = tls;
    }

    void connect(InetSocketAddress address) {
      first = new Line(this, address);
      timer = loop()
          .scheduleWithFixedDelay(
              () -> connectAgain(address), FURTHER_MILLIS, FURTHER_MILLIS, TimeUnit.MILLISECONDS);
      first.connect();
    }

    private void connectAgain(InetSocketAddress address) {
      abandon(further);
      if (first == null || first.connection == null || first.connection.isClosed()) {
        stopTimer(); // The outcome is on its way from another thread, or an error has lost it.
        return;
      }
      further = new Line(this, address);
      further.connect();
    }

    /** Handles the answer of the system: the line is connected, or it cannot be connected. */
    void onOutcome(Line line, ChannelFuture connected) {
      if ((line == first || line == further) && ConnectFailures.isPortClosed(connected.cause())) {
        attempt.nobodyListens();
      }
      if (line == further && !connected.isSuccess()) {
        further = null;
      } else if (line == first || line == further) {
        stopExcept(line);
        if (connected.isSuccess()) {
          onConnected.run();
          connected.channel().closeFuture().addListener(closed -> line.ended());
        } else {
          attempt.failed(ConnectFailures.describe(connected.cause()));
        }
      }
    }

    void stop() {
      stopExcept(null);
    }

    private void stopExcept(@Nullable Line kept) {
      Line one = first;
      Line other = further;
      first = null;
      further = null;
      abandon(one == kept ? null : one);
      abandon(other == kept ? null : other);
      stopTimer();
    }

    private void stopTimer() {
      if (timer != null) {
        timer.cancel(false);
      }
    }

    private static void abandon(@Nullable Line line) {
      if (line != null && line.connection != null) {
        line.connection.close("another connection to the same server is used");
      }
    }
  }

  /** A connection that an attempt opens. */
  private final class Line extends PipelineBuilder implements HandshakeDialer.Outcome {
    private final Call call;
    private final InetSocketAddress address;
    private @Nullable Connection connection;
    private boolean established;

    /** True after the first bytes have arrived. A server without TLS never answers one with TLS. */
    private boolean answered;

    Line(Call call, InetSocketAddress address) {
      this.call = call;
      this.address = address;
    }

    void connect() {
      // Netty calls the listener on another thread if it cannot even create a channel, for example
      // because there is no file descriptor left.
      bootstrap
          .clone()
          .handler(this)
          .connect(address)
          .addListener((ChannelFuture connected) -> onLoop(() -> call.onOutcome(this, connected)));
    }

    @Override
    protected void initChannel(Channel channel) {
      network.closeAtShutdown(channel);
      connection = new Connection(channel);
      call.tls.connect(connection, this::refused);
      channel.pipeline().addLast(new HandshakeDialer(connection, call.caller, settings, this));
      channel.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object received) {
          answered = true;
          ctx.pipeline().remove(this);
          ctx.fireChannelRead(received);
        }
      });
    }

    @Override
    public void welcomed(Connection welcomed) {
      established = true;
      call.tls.closeAtExpiry(welcomed);
      call.attempt.established(welcomed);
    }

    @Override
    public void refused(Refusal refusal) {
      call.attempt.refused(refusal);
    }

    @Override
    public boolean keepsSlow(Connection slow) {
      Attempt former = call.attempt;
      Attempt heir = maySpeakPlain() ? null : former.heirOfSlow(slow);
      if (heir != null) {
        call.attempt = heir;
        former.failed(new DialFailure(Cause.PAUSED, HandshakeHandler.NO_HANDSHAKE));
      }
      return heir != null;
    }

    /**
     * Returns whether to try a connection without TLS. If the other end has sent nothing, it may
     * not use TLS yet. An end that refuses a certificate has answered before.
     */
    private boolean maySpeakPlain() {
      return call.tls.allowsPlain() && !answered && !isClosing();
    }

    void ended() {
      DialFailure failure = connection == null ? DialFailure.of("closed") : connection.failure();
      if (established) {
        call.attempt.lost(failure.why());
      } else if (maySpeakPlain()) {
        new Call(call.caller, call.attempt, TlsLayer.NONE, () -> {}).connect(address);
      } else {
        call.attempt.failed(connection == null ? failure : call.tls.explainFailure(connection));
      }
    }
  }
}
