// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Frozen;
import io.quorate.json.formats.Stock.Discard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's code continues the typed service of each release, from its whole log or from a snapshot
 * and the entries behind it. The log has two versions, timers, keys, refusals and failed commands.
 */
class StoredServiceTest {
  static final Frozen ARCHIVE = new Frozen("raft-core/json", "service.zip");

  static Stream<Arguments> servers() throws IOException {
    return ARCHIVE.files().stream()
        .flatMap(archive -> Stream.of("log", "snapshot").map(name -> Arguments.of(archive, name)));
  }

  @ParameterizedTest
  @MethodSource("servers")
  void aKilledServerContinues(Path archive, String name, @TempDir Path home) throws IOException {
    Frozen.unzip(archive, home);
    Path stored = home.resolve(name);
    List<String> content = Files.readAllLines(stored.resolve("content.txt"));

    try (StockServer server = new StockServer(stored.resolve("data"))) {
      assertThat(server.content()).isEqualTo(content);

      List<String> retried = new ArrayList<>();
      Stream.of(1, 2, 3).map(server::callOnce).forEach(retried::addAll);
      assertThat(retried).isEqualTo(Files.readAllLines(stored.resolve("outcomes.txt")));
      server.node.snapshot().join();
    }

    try (StockServer server = new StockServer(stored.resolve("data"))) {
      assertThat(server.content()).isEqualTo(content);
      server.node.change(change -> change.version(3)).join();
      assertThat(server.caller.call(new Discard("tea")).join()).isEqualTo(100);
    }
  }
}
