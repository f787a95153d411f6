// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.netty.channel.ConnectTimeoutException;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.connection.FrameHandler;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes ECONNREFUSED in any language. Java has no exception of its own for this error, and the
 * C library translates its text.
 */
final class ConnectFailures {
  private static final int PROBE_MILLIS = 100;

  /** The system's text for the error. Empty if the system does not tell it, null until needed. */
  private static volatile @Nullable String refusal;

  private ConnectFailures() {}

  /** Returns why a connection has failed, with the same words for a refusal on all systems. */
  static DialFailure describe(Throwable cause) {
    if (isPortClosed(cause)) {
      return new DialFailure(Cause.PORT_CLOSED, "Connection refused");
    }
    String why = FrameHandler.describe(cause);
    // The system may give up before Netty does, and Java has no exception for ETIMEDOUT either.
    boolean timedOut = cause instanceof ConnectTimeoutException
        || why.toLowerCase(Locale.ROOT).contains("timed out");
    return new DialFailure(timedOut ? Cause.TIMEOUT : Cause.OTHER, why);
  }

  static boolean isPortClosed(@Nullable Throwable cause) {
    return isPortClosed(cause, ConnectFailures::localRefusal);
  }

  static boolean isPortClosed(@Nullable Throwable cause, Supplier<String> localText) {
    if (!(cause instanceof ConnectException) || cause instanceof ConnectTimeoutException) {
      return false;
    }
    // Netty adds the address to the message, which could contain anything. The cause has none.
    String message = FrameHandler.describe(cause.getCause() == null ? cause : cause.getCause());
    if (message.toLowerCase(Locale.ROOT).contains("refused") || message.contains("error(-111)")) {
      return true;
    }
    String local = localText.get();
    return !local.isEmpty() && message.contains(local);
  }

  /** Learns the text once, from a loopback port that this process holds without listening on it. */
  static String localRefusal() {
    String known = refusal;
    if (known != null) {
      return known;
    }
    String learned = "";
    try (Socket closed = new Socket(Proxy.NO_PROXY);
        Socket caller = new Socket(Proxy.NO_PROXY)) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      caller.connect(closed.getLocalSocketAddress(), PROBE_MILLIS);
    } catch (ConnectException e) {
      // Some JDKs add the address or the name of the call.
      learned = FrameHandler.describe(e).replaceFirst("(:| \\().*", "");
    } catch (SocketTimeoutException _) {
      // This system does not refuse at once, so a further attempt would only block again.
    } catch (IOException _) {
      return ""; // There may be a free file descriptor next time.
    }
    refusal = learned;
    return learned;
  }
}
