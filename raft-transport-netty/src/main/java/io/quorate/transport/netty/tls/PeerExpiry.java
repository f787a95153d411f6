// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.netty.handler.ssl.SslHandler;
import io.quorate.transport.netty.connection.Connection;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * A timer for the end of the certificate that the other end of a connection has presented. TLS
 * itself checks the validity only in the handshake. Confined to the event loop.
 */
public final class PeerExpiry {
  /** Longest time between two looks at the clock, which may be set meanwhile. */
  private static final long MAX_WAIT_MILLIS = 10_000;

  private final Connection connection;
  private final Instant end;
  private final Consumer<Instant> action;
  private @Nullable Future<?> timer;

  private PeerExpiry(Connection connection, Instant end, Consumer<Instant> action) {
    this.connection = connection;
    this.end = end;
    this.action = action;
  }

  /** Passes the time of the expiry to an action, if the connection outlasts that time. */
  public static void watch(Connection connection, Consumer<Instant> action) {
    Instant end = endOf(connection);
    if (end != null) {
      PeerExpiry expiry = new PeerExpiry(connection, end, action);
      expiry.schedule();
      connection.channel().closeFuture().addListener(closed -> expiry.cancel());
    }
  }

  /**
   * Returns the first end of the certificate and the intermediates that it needs, or null without
   * TLS.
   */
  public static @Nullable Instant endOf(Connection connection) {
    SslHandler tls = connection.channel().pipeline().get(SslHandler.class);
    if (tls == null) {
      return null;
    }
    Trust trust = connection.channel().attr(PeerCertificate.TRUST).get();
    List<X500Principal> trusted = Stream.of(trust.any().getAcceptedIssuers())
        .map(X509Certificate::getSubjectX500Principal)
        .toList();
    List<X509Certificate> chain = PeerCertificate.chainOf(tls);
    Instant end = Chains.end(chain.get(0));
    for (int i = 1;
        i < chain.size() && !trusted.contains(chain.get(i - 1).getIssuerX500Principal());
        i++) {
      // The handshake has just succeeded, so it did not need an invalid one.
      if (Chains.isValid(chain.get(i)) && Chains.end(chain.get(i)).isBefore(end)) {
        end = Chains.end(chain.get(i));
      }
    }
    return end;
  }

  private void schedule() {
    long millis = Math.min(Duration.between(Instant.now(), end).toMillis() + 1, MAX_WAIT_MILLIS);
    timer = connection.channel().eventLoop().schedule(this::check, millis, TimeUnit.MILLISECONDS);
  }

  private void check() {
    if (Instant.now().isAfter(end)) {
      action.accept(end);
    } else {
      schedule();
    }
  }

  private void cancel() {
    if (timer != null) {
      timer.cancel(false);
    }
  }
}
