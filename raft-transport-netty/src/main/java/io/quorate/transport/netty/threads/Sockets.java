// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import io.netty.channel.Channel;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.libraries.Libraries;
import org.jspecify.annotations.Nullable;

/** The kinds of sockets. The classes of epoll are loaded only if epoll is used. */
public enum Sockets {
  EPOLL,
  NIO;

  private static final SafeLogger LOG = SafeLogger.of(Sockets.class);

  /** Epoll if Netty has native access, its jars fit and its library loads, and NIO otherwise. */
  public static final Sockets BEST = choose();

  private static Sockets choose() {
    if (!System.getProperty("os.name").equals("Linux")) {
      return NIO;
    }
    String obstacle = whyEpollIsNotAllowed();
    if (obstacle == null) {
      obstacle = Libraries.PRESENT.whyEpollDoesNotFit();
    }
    if (obstacle == null) {
      obstacle = whyEpollDoesNotLoad();
    }
    if (obstacle == null) {
      return EPOLL;
    }
    LOG.info("the network uses NIO instead of Netty's epoll, because {}", obstacle);
    return NIO;
  }

  /** The JVM warns about a native library unless the module that loads it has native access. */
  private static @Nullable String whyEpollIsNotAllowed() {
    Module loader = NetUtil.class.getModule();
    return loader.isNativeAccessEnabled()
        ? null
        : "the JVM runs without --enable-native-access="
            + (loader.isNamed() ? loader.getName() : "ALL-UNNAMED");
  }

  private static @Nullable String whyEpollDoesNotLoad() {
    Throwable cause;
    try {
      cause = Epoll.unavailabilityCause();
    } catch (LinkageError e) {
      cause = e;
    }
    if (cause == null) {
      return null;
    }
    String advice = Sockets.class.getModule().isNamed()
        ? ". On the module path, add --add-modules io.netty.transport.epoll.linux.x86_64"
            + " (or aarch_64)"
        : "";
    return "it does not load: " + cause + advice;
  }

  Class<? extends Channel> connection() {
    return this == EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  Class<? extends ServerChannel> listener() {
    return this == EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }
}
