// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.settings.TlsFiles;
import io.quorate.transport.netty.threads.HandshakeQueue;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Adds TLS to new connections, if TLS is configured. Safe for use by any thread. */
public final class TlsLayer {
  /** Layer that does not change connections. */
  public static final TlsLayer NONE = new TlsLayer(null, false, Runnable::run);

  private static final AttributeKey<Boolean> QUEUED =
      AttributeKey.valueOf(TlsLayer.class, "queued");

  private final @Nullable TlsCertificates certificates;
  private final boolean allowsPlain;
  private final HandshakeQueue handshakes;

  private TlsLayer(
      @Nullable TlsCertificates certificates, boolean allowsPlain, Executor handshakes) {
    this.certificates = certificates;
    this.allowsPlain = allowsPlain;
    this.handshakes = new HandshakeQueue(handshakes);
  }

  /**
   * Reads the certificates.
   *
   * @param tls files of the certificates, or null for connections without TLS
   * @param self this server, or null for a client
   * @param threads threads that compute the handshakes, so that strangers do not delay messages.
   *     They also look for new certificates every second.
   * @throws IOException if the files cannot be used; the message names the file and the reason
   */
  public static TlsLayer of(
      @Nullable TlsFiles tls, @Nullable NodeId self, ScheduledExecutorService threads)
      throws IOException {
    if (tls == null) {
      return NONE;
    }
    TlsCertificates certificates = new TlsCertificates(tls, self);
    try {
      // Each of these tasks starts a thread. If the second were still missing at the process's
      // limit of threads, the first would try to start it after a refresh, and die of the failure.
      threads.execute(() -> {});
      Future<?> _ =
          threads.scheduleWithFixedDelay(() -> refresh(certificates), 1, 1, TimeUnit.SECONDS);
    } catch (OutOfMemoryError e) {
      threads.shutdownNow();
      throw e;
    }
    return new TlsLayer(certificates, tls.allowsPlain(), threads);
  }

  private static void refresh(TlsCertificates certificates) {
    try {
      certificates.refresh();
    } catch (OutOfMemoryError _) {
      // The next call tries again. After an exception, the executor would never call again.
    }
  }

  /** Returns whether TLS is configured, but connections without TLS are allowed too. */
  public boolean allowsPlain() {
    return allowsPlain;
  }

  /** Returns a finding if the certificate of this server expires soon, or null. */
  @Nullable
  public Finding findExpiry(NodeId self) {
    return certificates == null ? null : certificates.findExpiry(self);
  }

  /** Returns a warning if the certificate of this client expires soon, or null. */
  @Nullable
  public String clientWarning() {
    return certificates == null ? null : certificates.clientWarning(Instant.now());
  }

  /** Returns how often new files have replaced the certificates. */
  public long reloads() {
    return certificates == null ? 0 : certificates.reloads();
  }

  /** Returns whether a connection must end with the certificate of its other end. */
  public boolean closesExpired() {
    return certificates != null && certificates.files().closesExpired();
  }

  /** Applies {@link #closesExpired} to a connection that this end has opened. */
  public void closeAtExpiry(Connection connection) {
    if (closesExpired()) {
      PeerExpiry.watch(connection, end -> connection.close("its certificate expired at " + end));
    }
  }

  /** Returns why a connection that this end has opened was closed during its handshake. */
  public DialFailure explainFailure(Connection connection) {
    DialFailure failure = connection.failure();
    if (certificates == null || !TlsFailures.isRejected(connection)) {
      return failure;
    }
    return new DialFailure(
        failure.end(),
        "closed by the other end, because " + certificates.explainRejection(Instant.now()),
        Cause.CERTIFICATE,
        true);
  }

  /** Protects a connection that the other end has opened. The report tells why TLS fails. */
  public void accept(Connection connection, Consumer<Refusal> report) {
    if (certificates != null) {
      SslContext context = contextsFor(connection, certificates).accepting();
      add(
          connection,
          report,
          allowsPlain ? new PlainOrTls(context) : handler(context, connection.channel()));
    }
  }

  /** Protects a connection that this end has opened. The report tells why TLS fails. */
  public void connect(Connection connection, Consumer<Refusal> report) {
    if (certificates != null) {
      SslContext context = contextsFor(connection, certificates).connecting();
      add(connection, report, handler(context, connection.channel()));
    }
  }

  /** Returns whether a step of the TLS handshake waits for a thread of this end. */
  public static boolean isQueued(Connection connection) {
    return Boolean.TRUE.equals(connection.channel().attr(QUEUED).get());
  }

  /** A connection keeps the authorities with which it began, also if the files change. */
  private static TlsContexts contextsFor(Connection connection, TlsCertificates certificates) {
    TlsContexts contexts = certificates.current();
    connection.channel().attr(PeerCertificate.TRUST).set(contexts.trust());
    return contexts;
  }

  private static void add(Connection connection, Consumer<Refusal> report, ChannelHandler tls) {
    connection.channel().pipeline().addFirst(tls, new TlsFailures(connection, report));
  }

  private SslHandler handler(SslContext context, Channel channel) {
    Executor steps = handshakes.forConnection(channel::isOpen, context.isClient());
    SslHandler handler = context.newHandler(channel.alloc(), step -> {
      channel.attr(QUEUED).set(true);
      steps.execute(() -> {
        channel.attr(QUEUED).set(false);
        step.run();
      });
    });
    // The timeout of the whole handshake also covers the part of TLS.
    handler.setHandshakeTimeoutMillis(0);
    return handler;
  }

  /** Detects TLS, which starts with the byte 22. A plain handshake starts with two zero bytes. */
  private final class PlainOrTls extends OptionalSslHandler {
    PlainOrTls(SslContext context) {
      super(context);
    }

    @Override
    protected SslHandler newSslHandler(ChannelHandlerContext ctx, SslContext context) {
      return handler(context, ctx.channel());
    }
  }
}
