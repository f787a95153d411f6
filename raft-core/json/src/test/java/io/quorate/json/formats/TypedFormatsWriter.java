// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Folders;
import io.quorate.json.formats.Stock.Command;
import io.quorate.json.formats.Stock.Deliver;
import io.quorate.json.formats.Stock.Discard;
import io.quorate.json.formats.Stock.HasExpired;
import io.quorate.json.formats.Stock.Reserve;
import io.quorate.json.formats.Stock.Speed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the files of {@link StoredServiceTest} for {@code .ci/freeze-release}. */
class TypedFormatsWriter {
  @Test
  void write(@TempDir Path home, @TempDir Path live) throws IOException {
    write(live.resolve("1"), home.resolve("log"), /* hasSnapshot= */ false);
    write(live.resolve("2"), home.resolve("snapshot"), /* hasSnapshot= */ true);
    StoredServiceTest.ARCHIVE.zip(home);
  }

  private static void write(Path data, Path stored, boolean hasSnapshot) throws IOException {
    Files.createDirectories(stored);
    try (StockServer server = new StockServer(data)) {
      server.caller.call(new Deliver("tea", 100, null)).join();
      List<String> outcomes = new ArrayList<>(server.callOnce(1));
      // A replay at a later version must not apply an early command.
      fail(server, new Deliver("tea", 1, "early"));
      letReservationExpire(server);

      server.node.change(change -> change.version(2)).join();
      outcomes.addAll(server.callOnce(2));
      if (hasSnapshot) {
        server.node.snapshot().join();
      }

      fail(server, new Discard("tea"));
      fail(server, new Deliver("tea", Long.MAX_VALUE, null));
      letReservationExpire(server);
      outcomes.addAll(server.callOnce(3));

      Folders.copy(data, stored.resolve("data")); // A kill would leave these files.
      Files.write(stored.resolve("outcomes.txt"), outcomes);
      Files.write(stored.resolve("content.txt"), server.content());
    }
  }

  private static void letReservationExpire(StockServer server) {
    Reserve brief = new Reserve("tea", 5, Duration.ofMillis(20), Speed.NORMAL);
    HasExpired expiry = new HasExpired(server.caller.call(brief).join().reservation());
    assertThat(server.caller.watchUntilPresent(expiry, Await.LIMIT).join()).isPresent();
  }

  private static void fail(StockServer server, Command<?> command) {
    assertThatThrownBy(() -> server.caller.call(command).join())
        .hasCauseInstanceOf(CommandFailedException.class);
  }
}
