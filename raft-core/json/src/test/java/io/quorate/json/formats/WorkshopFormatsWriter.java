// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.Folders;
import io.quorate.json.formats.Workshop.AddItem;
import io.quorate.json.formats.Workshop.AssignAny;
import io.quorate.json.formats.Workshop.Command;
import io.quorate.json.formats.Workshop.Configure;
import io.quorate.json.formats.Workshop.CountOverdue;
import io.quorate.json.formats.Workshop.Deposit;
import io.quorate.json.formats.Workshop.Hire;
import io.quorate.json.formats.Workshop.IsReturned;
import io.quorate.json.formats.Workshop.Lend;
import io.quorate.json.formats.Workshop.Payroll;
import io.quorate.json.formats.Workshop.Rank;
import io.quorate.json.formats.Workshop.RankLast;
import io.quorate.json.formats.Workshop.SetQuota;
import io.quorate.json.formats.Workshop.Transfer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes the files of {@link StoredWorkshopTest} for {@code .ci/freeze-release}. It records what
 * the release has acknowledged.
 */
class WorkshopFormatsWriter {
  private final List<String> calls = new ArrayList<>();
  private final List<String> keyed = new ArrayList<>();

  @Test
  void write(@TempDir Path home, @TempDir Path live) throws IOException {
    write(live.resolve("1"), home.resolve("log"), /* hasSnapshot= */ false);
    write(live.resolve("2"), home.resolve("snapshot"), /* hasSnapshot= */ true);
    StoredWorkshopTest.ARCHIVE.zip(home);
  }

  private void write(Path data, Path stored, boolean hasSnapshot) throws IOException {
    calls.clear();
    keyed.clear();
    Files.createDirectories(stored);
    try (WorkshopServer server = new WorkshopServer(data)) {
      playRound(server, 1);
      server.node.change(change -> change.version(2)).join();
      call(server, new SetQuota(0), new SetQuota(1));
      if (hasSnapshot) {
        server.node.snapshot().join();
      }
      call(server, new AssignAny("team-1"));
      playRound(server, 2);
      call(server, new SetQuota(0));

      Folders.copy(data, stored.resolve("data")); // A kill would leave these files.
      Files.write(stored.resolve("calls.txt"), calls);
      Files.write(stored.resolve("outcomes.txt"), keyed);
      Files.write(stored.resolve("content.txt"), server.content());
    }
  }

  private void playRound(WorkshopServer server, int round) {
    String team = "team-" + round;
    String bob = "bob-" + round;
    keyed.addAll(server.callOnce(round));
    calls.addAll(server.callOnceWithLooseBytes(round));
    call(
        server,
        new Deposit(bob, 100),
        new Transfer(bob, "nobody", 10),
        new Hire(team, List.of("zoe", "max", "uma", "ida", "abe", "tom")),
        new AssignAny(team),
        new Hire(team, List.of("pia", "ben")),
        new AssignAny(team),
        new AddItem("o-" + (9 - round), "screw"),
        new Rank(),
        new RankLast("o-0"),
        new Payroll(List.of(bob, "nobody"), 1_000),
        new Configure(0, false, List.of(), "", 0, Optional.of(0), 0, false, List.of()),
        new Configure(0, false, List.of(), "", 3, Optional.empty(), 2, true, List.of("red")),
        new Lend(List.of("crane-" + round, "truck-" + round), Duration.ofDays(36_500)));
    assertThat(server.caller.call(new Deposit(bob, 0)).join())
        .as("the balance after the failed payroll")
        .isLessThan(1_000);
    letLoansEnd(server, round);
  }

  private void letLoansEnd(WorkshopServer server, int round) {
    List<String> tools = Stream.of("saw-", "file-", "axe-", "vise-", "awl-")
        .map(tool -> tool + round)
        .toList();
    call(server, new Lend(tools, Duration.ofMillis(20)));
    var first = new IsReturned(tools.get(0));
    assertThat(server.caller.watchUntilPresent(first, Await.LIMIT).join()).isPresent();
    // Each entry calls the timer. One that stayed due would change the state after a restart.
    tools.forEach(any -> call(server, new CountOverdue()));
  }

  private void call(WorkshopServer server, Command<?>... commands) {
    Stream.of(commands).map(server::call).forEach(calls::add);
  }
}
