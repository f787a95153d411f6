// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.Folders;
import io.quorate.fixtures.Frozen;
import io.quorate.json.formats.Library.HasReturned;
import io.quorate.json.formats.LibraryCommand.Lend;
import io.quorate.json.formats.LibraryCommand.Survey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes the files of {@link StoredLibraryTest} for {@code .ci/freeze-release}. It records what the
 * release has acknowledged.
 */
class LibraryFormatsWriter {
  @TempDir
  Path home;

  @TempDir
  Path live;

  @Test
  void writeNewGroup() throws IOException {
    for (String start : StoredLibraryTest.STARTS) {
      play(start, live.resolve(start), new ArrayList<>(), 1, LibraryScript::roundOfTransactions);
    }
    StoredLibraryTest.NEW_GROUP.zip(home);
  }

  @Test
  void continueGroupOfPreview9() throws IOException {
    Frozen.unzip(
        StoredLibraryTest.NEW_GROUP.files().stream()
            .filter(archive -> archive.getParent().endsWith("preview-9"))
            .findAny()
            .orElseThrow(),
        live);
    for (String start : StoredLibraryTest.STARTS) {
      Path old = live.resolve(start);
      List<String> calls = new ArrayList<>(Files.readAllLines(old.resolve("calls.txt")));
      play(start, old.resolve("killed"), calls, 4, LibraryScript::round);
    }
    StoredLibraryTest.OLD_GROUP.zip(home);
  }

  @Test
  void writeSteps() throws IOException {
    var commands = Stream.of(1, 2, 3)
        .flatMap(round -> LibraryScript.roundOfTransactions(round).stream())
        .map(command -> LibraryCall.of("", command, "").command())
        .toList();
    Files.write(
        StoredLibraryTest.STEPS.draft(),
        LibrarySteps.apply(commands).stream().map(LibraryCall::toString).toList());
  }

  /** Plays a round, takes a snapshot if the reader is to start from one, and plays two more. */
  private void play(
      String start,
      Path data,
      List<String> calls,
      int first,
      IntFunction<List<LibraryCommand<?>>> script)
      throws IOException {
    String cursor;
    try (LibraryServer server = new LibraryServer(data, /* keepsOldRules= */ true)) {
      // A new group gets its rules with its first command, which ends all earlier cursors.
      call(server, List.of(new Survey()), calls);
      cursor = server.cursor();
      call(server, script.apply(first), calls);
      if (start.equals("snapshot")) {
        server.node.snapshot().join();
        cursor = server.cursor();
      }
    }
    // Under the rules of preview 9, a restore changes orders and ends sharing. So only a server
    // that
    // has started from the snapshot gives the answers of a replay.
    Path stored = Files.createDirectories(home.resolve(start));
    try (LibraryServer server = new LibraryServer(data, /* keepsOldRules= */ true)) {
      call(server, script.apply(first + 1), calls);
      call(server, script.apply(first + 2), calls);
      Files.write(stored.resolve("calls.txt"), calls);
      Files.write(stored.resolve("state.txt"), server.state());
      Files.writeString(stored.resolve("state.json"), server.json());
      Files.writeString(stored.resolve("cursor.txt"), cursor);
      Files.write(stored.resolve("events.txt"), server.eventsAfter(cursor));
      Folders.copy(data, stored.resolve("killed")); // A kill would leave these files.
    }
    Folders.copy(data, stored.resolve("stopped"));
  }

  private static void call(
      LibraryServer server, List<LibraryCommand<?>> commands, List<String> calls) {
    for (LibraryCommand<?> command : commands) {
      calls.add(server.callOnce("key-" + calls.size(), command).toString());
      if (command instanceof Lend lend && lend.time().equals(LibraryScript.SHORT)) {
        var returned = new HasReturned(lend.member());
        assertThat(server.caller.watchUntilPresent(returned, Await.LIMIT).join())
            .isPresent();
      }
    }
  }
}
