// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.compatibility.ledger.OwnTransportServer;
import io.quorate.fixtures.Await;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Servers on a network of the application's own change their release one at a time, and go back.
 */
class OwnTransportUpgradeTest {
  private static final List<String> SERVERS = List.of("n1", "n2", "n3");

  private final Map<String, Object> running = new ConcurrentHashMap<>();
  private final ExecutorService network = Executors.newSingleThreadExecutor();

  @TempDir
  private Path directory;

  private boolean hasChannel;
  private long written;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUpgradeAndARollback(boolean hasChannel) throws Exception {
    this.hasChannel = hasChannel;
    try (URLClassLoader last = loader(Jars.lastRelease());
        URLClassLoader today = loader(Jars.today());
        network) {
      try {
        for (String server : SERVERS) {
          start(server, last);
        }
        replace("n1", today);
        replace("n2", today);
        replace("n3", today);
        replace("n1", last);
        replace("n2", last);
      } finally {
        for (String server : List.copyOf(running.keySet())) {
          stop(server);
        }
      }
    }
  }

  /** Lets a server return through a snapshot, and lets a server of each release lead. */
  private void replace(String server, ClassLoader release) throws Exception {
    List<String> others =
        SERVERS.stream().filter(other -> !other.equals(server)).toList();
    ask(others.getFirst(), "lead");
    stop(server);
    writeAndRead(others);
    for (String other : others) {
      long index = Long.parseLong(ask(other, "snapshot"));
      Await.until(() -> Long.parseLong(ask(other, "first")) > index);
    }
    start(server, release);
    for (String leader : SERVERS) {
      writeAndRead(SERVERS);
      ask(leader, "lead");
    }
    for (String each : SERVERS) {
      Await.value(() -> ask(each, "findings"), "[]"::equals);
    }
  }

  private void writeAndRead(List<String> servers) {
    for (String writer : servers) {
      assertThat(ask(writer, "write"))
          .as("position of a write on %s", writer)
          .isEqualTo(String.valueOf(written++));
      for (String reader : servers) {
        assertThat(ask(reader, "read"))
            .as("a read on %s", reader)
            .isEqualTo(String.valueOf(written));
      }
    }
  }

  @SuppressWarnings("unchecked")
  private void start(String server, ClassLoader release) throws ReflectiveOperationException {
    BiConsumer<String, byte[]> outlet = (to, bytes) -> network.execute(() -> {
      if (running.get(to) instanceof BiConsumer<?, ?> receiver) {
        ((BiConsumer<String, byte[]>) receiver).accept(server, bytes);
      }
    });
    running.put(
        server,
        release
            .loadClass(OwnTransportServer.class.getName())
            .getConstructors()[0]
            .newInstance(server, directory.resolve(server), hasChannel, outlet));
  }

  private void stop(String server) throws Exception {
    ((AutoCloseable) running.get(server)).close();
    running.remove(server);
  }

  @SuppressWarnings("unchecked")
  private String ask(String server, String operation) {
    return ((UnaryOperator<String>) running.get(server)).apply(operation);
  }

  private static URLClassLoader loader(Jars release) throws Exception {
    List<URL> urls = new ArrayList<>();
    for (Path entry : release.withPrograms().classPath()) {
      urls.add(entry.toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
