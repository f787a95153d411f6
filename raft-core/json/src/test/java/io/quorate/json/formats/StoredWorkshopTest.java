// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Frozen;
import io.quorate.json.formats.Workshop.SetQuota;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's code gives a {@link Workshop} the state that its release has acknowledged, from the whole
 * log or from a snapshot and the entries behind it. Both parts of the log have a refusal and an
 * exception after a change, hash tables, a shared record, an unmodifiable list, marked fields with
 * 0, false and empty values, a lost result, equal deadlines and idempotency keys. The file
 * {@code calls.txt} in the archive lists the commands with their outcomes.
 */
class StoredWorkshopTest {
  static final Frozen ARCHIVE = new Frozen("raft-core/json", "workshop.zip");

  @TempDir
  Path home;

  static Stream<Arguments> servers() throws IOException {
    return ARCHIVE.files().stream()
        .flatMap(archive -> Stream.of("log", "snapshot").map(name -> Arguments.of(archive, name)));
  }

  @ParameterizedTest
  @MethodSource("servers")
  void aKilledServerHasTheAcknowledgedState(Path archive, String name) throws IOException {
    Path stored = unzip(archive, name);
    List<String> content;
    try (WorkshopServer server = new WorkshopServer(stored.resolve("data"))) {
      assertThat(server.content()).isEqualTo(Files.readAllLines(stored.resolve("content.txt")));
      server.caller.call(new SetQuota(2)).join();
      server.node.snapshot().join();
      content = server.content();
    }
    try (WorkshopServer server = new WorkshopServer(stored.resolve("data"))) {
      assertThat(server.content()).isEqualTo(content);
    }
  }

  @ParameterizedTest
  @MethodSource("servers")
  void aRetryIsNotAppliedAgain(Path archive, String name) throws IOException {
    Path stored = unzip(archive, name);
    try (WorkshopServer server = new WorkshopServer(stored.resolve("data"))) {
      assertThat(Stream.of(1, 2).map(server::callOnce).flatMap(List::stream))
          .containsExactlyElementsOf(Files.readAllLines(stored.resolve("outcomes.txt")));
      // A release that writes other bytes for these commands may refuse their retries. From preview
      // 10 on, a marked boxed 0 has failed in the first round, and so has freed its key.
      String calls = Files.readString(stored.resolve("calls.txt"));
      Stream.of(1, 2)
          .filter(round -> !calls.contains("loose-" + round + "-1 fails"))
          .forEach(server::callOnceWithLooseBytes);
      assertThat(server.content()).isEqualTo(Files.readAllLines(stored.resolve("content.txt")));
    }
  }

  private Path unzip(Path archive, String name) throws IOException {
    Frozen.unzip(archive, home);
    return home.resolve(name);
  }
}
