// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.application;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports on loopback that stay free while their servers restart. They lie below the range from which
 * the system serves outgoing connections. The UDP port of the same number is a lock against the
 * clusters of other tests, also in other processes.
 */
public final class PortReservations {
  private static final String HOST = "127.0.0.1";
  private static final int FIRST_PORT = 20_000;
  private static final int END_PORT = 32_000;
  private static final int ATTEMPTS = 1_000;

  private final List<DatagramSocket> locks = new ArrayList<>();

  /** Reserves a port, and returns it as {@code host:port}. */
  @SuppressWarnings("AddressSelection") // The host is a literal address.
  public String reserve() {
    for (int attempt = 1; ; attempt++) {
      int port = ThreadLocalRandom.current().nextInt(FIRST_PORT, END_PORT);
      InetSocketAddress address = new InetSocketAddress(HOST, port);
      try (ServerSocket probe = new ServerSocket()) {
        locks.add(new DatagramSocket(address));
        probe.bind(address);
        return HOST + ":" + port;
      } catch (IOException e) {
        if (attempt == ATTEMPTS) {
          throw new UncheckedIOException("no port is free on " + HOST, e);
        }
      }
    }
  }

  /** Ends all reservations. */
  public void release() {
    locks.forEach(DatagramSocket::close);
    locks.clear();
  }
}
