// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static java.util.Objects.requireNonNull;

import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The links between all servers. Each server has its own link to each other server. Servers send
 * Raft messages only on their own connections, so a cut link loses the messages of one direction.
 */
public final class Network implements AutoCloseable {
  private final Map<String, Map<String, TcpProxy>> linksBySource = new TreeMap<>();

  public Network(List<String> servers) throws IOException {
    for (String source : servers) {
      Map<String, TcpProxy> links = new TreeMap<>();
      for (String target : servers) {
        if (!source.equals(target)) {
          // Not every run uses every server. BypassAlarm checks each connection instead.
          TcpProxy link = new TcpProxy(LoopbackPorts.reserve()).mayStayIdle();
          links.put(
              target,
              link.opening(new ToldAddress(() -> from(target).get(source).address())));
        }
      }
      linksBySource.put(source, links);
    }
  }

  /** Returns the links from this server to the others, by the name of the other server. */
  public Map<String, TcpProxy> from(String server) {
    return requireNonNull(linksBySource.get(server), server);
  }

  /** Returns the links from the other servers to this one. */
  public List<TcpProxy> to(String server) {
    List<TcpProxy> incoming = new ArrayList<>();
    linksBySource.forEach((source, links) -> {
      if (!source.equals(server)) {
        incoming.add(requireNonNull(links.get(server), server));
      }
    });
    return incoming;
  }

  List<TcpProxy> links() {
    return linksBySource.values().stream()
        .flatMap(links -> links.values().stream())
        .toList();
  }

  @Override
  public void close() {
    for (TcpProxy link : links()) {
      link.close();
    }
  }
}
