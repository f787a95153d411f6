// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/** Carries the messages of a Quorate cluster over TCP; start at {@code NettyTransport}. */
@NullMarked
@SuppressWarnings("module") // The modules that get internal packages are compiled later.
module io.quorate.transport.netty {
  requires transitive io.quorate;
  requires com.google.protobuf;
  requires io.netty.buffer;
  requires io.netty.common;
  requires io.netty.handler;
  requires io.netty.transport;
  requires io.netty.transport.classes.epoll;
  requires static org.jspecify;
  requires org.slf4j;

  exports io.quorate.transport.netty;
  // The server for development needs a free port.
  exports io.quorate.transport.netty.loopback to
      io.quorate.spring;
  // The command line lists all groups, explains failures of TLS, and has further settings.
  exports io.quorate.transport.netty.overview to
      quorate.cli;
  exports io.quorate.transport.netty.properties to
      quorate.cli;
  exports io.quorate.transport.netty.tls to
      quorate.cli;
  exports io.quorate.transport.netty.tool to
      quorate.cli;
}
