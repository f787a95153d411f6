// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.Resolving;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.fixtures.Messages;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Transports that connect to each other, each with the TLS files in the directory of its name. */
final class TlsServers implements AutoCloseable {
  record Server(NettyTransport transport, Recorder recorder, AtomicInteger dials) {}

  final List<Server> all = new ArrayList<>();

  TlsServers(Path directory, List<String> names, UnaryOperator<Tls> settings) throws IOException {
    Map<NodeId, NodeAddress> addresses = new HashMap<>();
    try {
      for (String name : names) {
        Server server = start(name, settings.apply(Tls.mutual(directory.resolve(name))));
        all.add(server);
        addresses.put(NodeId.of(name), RawEnd.addressOf(server.transport));
      }
    } catch (IOException e) {
      close();
      throw e;
    }
    for (Server server : all) {
      Map<NodeId, NodeAddress> others = new HashMap<>(addresses);
      others.remove(server.transport.self());
      server.transport.setPeers(others);
    }
  }

  private static Server start(String name, Tls tls) throws IOException {
    Recorder recorder = new Recorder();
    AtomicInteger dials = new AtomicInteger();
    NettyTransport transport = Resolving.with(
            host -> {
              dials.incrementAndGet();
              return List.of(InetAddress.getByName(host));
            },
            Untimed.transport("cluster", NodeId.of(name)))
        .listen("127.0.0.1:0")
        .listener(recorder)
        .tls(tls)
        .build();
    transport.start(recorder);
    return new Server(transport, recorder, dials);
  }

  /** Waits until all are connected, or one has refused another. Returns true in the first case. */
  boolean connect() {
    Await.until(
        () -> events("refused") > 0 || events("connected") >= all.size() * (all.size() - 1L));
    return events("refused") == 0;
  }

  long events(String prefix) {
    return all.stream()
        .flatMap(server -> server.recorder.otherEvents().stream())
        .filter(event -> event.startsWith(prefix))
        .count();
  }

  /** Returns the problems of all findings about certificates. */
  String problems() {
    return String.join(
        "\n",
        all.stream()
            .flatMap(server -> server.transport.findings().stream())
            .filter(finding -> finding.kind().equals("certificate"))
            .map(Finding::problem)
            .toList());
  }

  void assertFirstConnectionsWork() throws InterruptedException {
    for (Server from : all) {
      for (Server to : all) {
        if (!from.equals(to)) {
          var message = Messages.vote(from.transport.self(), to.transport.self(), 1);
          from.transport.send(List.of(message));
          assertThat(to.recorder.nextMessage()).isEqualTo(message);
        }
      }
    }
    assertThat(events("disconnected")).isZero();
  }

  @Override
  public void close() {
    all.forEach(server -> server.transport.close());
  }
}
