// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The links between all servers. Each server has its own link to each other server. */
final class Network implements AutoCloseable {
  private final Map<String, Map<String, Link>> linksBySource = new TreeMap<>();

  Network(List<String> servers) throws IOException {
    for (String source : servers) {
      Map<String, Link> links = new TreeMap<>();
      for (String target : servers) {
        if (!source.equals(target)) {
          links.put(
              target, new Link(new ToldAddress(() -> from(target).get(source).address())));
        }
      }
      linksBySource.put(source, links);
    }
  }

  /** Returns the links from this server to the others, by the name of the other server. */
  Map<String, Link> from(String server) {
    return requireNonNull(linksBySource.get(server), server);
  }

  /** Returns the links from the other servers to this one. */
  List<Link> to(String server) {
    List<Link> incoming = new ArrayList<>();
    linksBySource.forEach((source, links) -> {
      if (!source.equals(server)) {
        incoming.add(requireNonNull(links.get(server), server));
      }
    });
    return incoming;
  }

  List<Link> links() {
    return linksBySource.values().stream()
        .flatMap(links -> links.values().stream())
        .toList();
  }

  @Override
  public void close() throws IOException {
    for (Link link : links()) {
      link.close();
    }
  }
}
