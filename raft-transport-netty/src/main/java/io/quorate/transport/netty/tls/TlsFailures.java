// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.Printable;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.proto.Refusal;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.SignatureException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/** Reports the first failure of TLS on a connection. Netty then closes the connection. */
final class TlsFailures extends ChannelDuplexHandler {
  private final Connection connection;
  private final Consumer<Refusal> report;
  private boolean reported;
  private boolean hasSentCertificate;
  private boolean hasError;

  TlsFailures(Connection connection, Consumer<Refusal> report) {
    this.connection = connection;
    this.report = report;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
      fail(handshake.cause());
    } else {
      hasSentCertificate |= event instanceof SslHandshakeCompletionEvent;
      ctx.fireUserEventTriggered(event);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    hasError |= contains(IOException.class, cause);
    if (contains(SSLException.class, cause)) {
      fail(cause);
    } else {
      ctx.fireExceptionCaught(cause);
    }
  }

  /**
   * Closes the connection without the closing message of TLS. Every frame has a length and a
   * checksum, so that nobody can cut off a frame unnoticed. During a handshake, the other end would
   * take the closing message for a failure. On a slow connection the message would delay the next
   * attempt.
   */
  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The promise reports the result.
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    ctx.pipeline().firstContext().close(promise);
  }

  /**
   * Returns whether the called end has ended a connection between TLS and its first frame. In TLS
   * 1.3, the caller's handshake succeeds before its certificate is checked. The alert that follows
   * is no reliable sign, because Netty closes the connection before it reports the alert, and a
   * reset can discard it.
   */
  static boolean isRejected(Connection connection) {
    TlsFailures seen = connection.channel().pipeline().get(TlsFailures.class);
    return seen != null
        && seen.hasSentCertificate
        && connection.bytesRead() == 0
        && (seen.hasError || connection.failure().end() == Cause.HANG_UP);
  }

  private void fail(Throwable cause) {
    String why = describe(cause);
    // An end that only closes the connection gives no reason. Port checks do that, and servers
    // without TLS.
    if (contains(ClosedChannelException.class, cause)) {
      connection.noteClosing(Cause.HANG_UP, why);
      return;
    }
    boolean isOfTls = contains(SSLException.class, cause) && !isFailedWrite(cause);
    connection.noteClosing(isOfTls ? Cause.CERTIFICATE : Cause.OTHER, why);
    if (!reported && isOfTls) {
      reported = true;
      report.accept(RefusalFrames.of(RefusalReason.UNTRUSTED, why));
    }
  }

  /** Netty wraps the socket's exception if it cannot write a message of the handshake. */
  private static boolean isFailedWrite(Throwable failure) {
    return failure.getClass() == SSLException.class
        && failure.getCause() instanceof IOException ofSocket
        && !contains(SSLException.class, ofSocket);
  }

  private static boolean contains(Class<? extends Throwable> type, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return true;
      }
    }
    return false;
  }

  /** Returns a short reason for the log. */
  static String describe(Throwable failure) {
    Throwable last = failure;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof NotSslRecordException) {
        return "the other end does not use TLS";
      } else if (cause instanceof ClosedChannelException) {
        return "closed during the TLS handshake";
      } else if (cause instanceof CertPathBuilderException
          || cause instanceof SignatureException
          || (cause instanceof CertPathValidatorException invalid
              && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR)) {
        return "no known authority has issued the certificate";
      } else if (cause instanceof CertificateExpiredException) {
        return "the certificate has expired: " + cause.getMessage();
      } else if (cause instanceof CertificateNotYetValidException) {
        return "the certificate is not valid yet, so compare the clocks: " + cause.getMessage();
      }
      last = cause;
    }
    return Printable.of(FrameHandler.describe(last));
  }
}
