// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reservations of UDP ports. {@link LoopbackPorts} locks a TCP port by binding the UDP port of the
 * same number, and this class does the reverse.
 */
final class UdpPorts {
  private static final int ATTEMPTS = 1000;

  /** The locks. The garbage collector would close a socket that nothing refers to. */
  private static final List<Socket> LOCKS = new ArrayList<>();

  private UdpPorts() {}

  /** Reserves a free port until this process ends. It lies below those that a bind to 0 gets. */
  static synchronized int reserve() {
    for (int attempt = 1; ; attempt++) {
      int port = ThreadLocalRandom.current().nextInt(10_000, 32_000);
      try {
        LOCKS.add(lock(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        return port;
      } catch (IOException e) {
        if (attempt == ATTEMPTS) {
          throw new UncheckedIOException("no port of the loopback address is free", e);
        }
      }
    }
  }

  private static Socket lock(InetSocketAddress address) throws IOException {
    Socket lock = new Socket();
    try (DatagramSocket probe = new DatagramSocket(address)) {
      lock.bind(probe.getLocalSocketAddress());
      return lock;
    } catch (IOException e) {
      lock.close();
      throw e;
    }
  }
}
