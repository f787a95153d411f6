// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.StoppedServer;
import io.quorate.cli.directory.DirectoryCommand;
import io.quorate.cli.directory.OfflineRepair;
import io.quorate.fixtures.Folders;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Looks at the data of real servers after they have stopped. */
@Timeout(60)
class LogCommandsTest {
  @TempDir
  private static Path data;

  private static long lastText;

  /** A server that has the last text in a record of its own. */
  private static final String FOLLOWER = "n2";

  @BeforeAll
  static void writeLogs() throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      assertThat(Run.of("log", "info", servers.directory("n1").toString()).err())
          .contains("in use");
      for (int i = 1; i < 10; i++) {
        servers.node("n1").propose("text " + i).join();
      }
      servers.settle();
      lastText = servers.node("n1").propose("the last text").join().index();
      servers.settle();
    }
  }

  private static String directory(String id) {
    return data.resolve(id).toString();
  }

  @Test
  void showsTheGroupsOfAServer() {
    Run run = Run.of("log", "info", directory("n1"));
    assertThat(run.out()).contains("server n1").containsPattern("0 +1 +[0-9]+ .*voters=n1,n2,n3");
    assertThat(run.code()).isZero();
    assertThat(Run.of("log", "info", directory("n1"), "--json").out())
        .contains("\"voters\":[\"n1\",\"n2\",\"n3\"]");
  }

  @Test
  void printsEntriesAsText() {
    String index = String.valueOf(lastText);
    Run run = Run.of("log", "dump", directory("n2"), "--from", index, "--to", index);
    assertThat(run.out())
        .hasLineCount(1)
        .containsPattern("^" + index + " t[0-9]+ command 2.*Z [0-9]+ B the last text$");
    assertThat(Run.of("log", "dump", directory("n2")).out()).contains("configuration", "text 1");
    assertThat(Run.of("log", "dump", directory("n2"), "--group", "5").err())
        .contains("no data of group 5");
  }

  @Test
  void comparesTwoServers() {
    Run run = Run.of("log", "diff", directory("n1"), directory("n2"));
    assertThat(run.out()).contains("The logs are the same up to entry ");
    assertThat(run.code()).isZero();
  }

  @Test
  void namesTheDamagedPlace(@TempDir Path copies) throws IOException {
    Path copy = copies.resolve(FOLLOWER);
    Folders.copy(data.resolve(FOLLOWER), copy);
    assertThat(Run.of("log", "verify", copy.toString()).code()).isZero();
    Path file = Damage.flipOneByte(copy.resolve("log"), "the last text");
    Run run = Run.of("log", "verify", copy.toString());
    // In the newest file, the message names the last entry before the damage.
    assertThat(run.out())
        .containsPattern("group 0, index (" + (lastText - 1) + "|" + lastText + "): ")
        .contains(file + " is damaged ", " at byte ", "Do not start this server");
    assertThat(run.code()).isEqualTo(1);
  }

  @Test
  void marksACommandAsFailed(@TempDir Path copies) throws IOException {
    Path copy = copies.resolve("n3");
    Folders.copy(data.resolve("n3"), copy);
    Run run = Run.of("log", "skip", copy.toString(), String.valueOf(lastText));
    assertThat(run.out()).contains("Command " + lastText + " counts as failed");
    Run noGroup = Run.of("log", "skip", copy.toString(), "1", "--group", "7");
    assertThat(noGroup.err()).contains("Choose one of its groups with --group: [0]");
    assertThat(noGroup.code()).isEqualTo(1);
    Run wrong = Run.of("log", "skip", copy.toString(), "1000");
    assertThat(wrong.err()).contains("1000").hasLineCount(1);
    assertThat(wrong.code()).isEqualTo(1);
  }

  @Test
  void skipsWithoutTheSnapshots(@TempDir Path copies) throws IOException {
    Path copy = copies.resolve("n3");
    Folders.copy(data.resolve("n3"), copy);
    Files.move(copy.resolve("snapshots"), copies.resolve("elsewhere"));

    Run run = Run.of("log", "skip", copy.toString(), String.valueOf(lastText));

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(copy.resolve("snapshots")).doesNotExist();
  }

  @Test
  void warnsOfSkippingAnAppliedCommand(@TempDir Path copies) throws IOException {
    Path copy = copies.resolve("n3");
    Folders.copy(data.resolve("n3"), copy);
    try (OfflineRepair repair = OfflineRepair.open(copy)) {
      LogStorage log = repair.log();
      long term = log.recover(GroupId.FIRST).orElseThrow().hardState().term();
      HardState applied = new HardState(term, null, lastText - 1);
      log.write(List.of(new LogWrite(GroupId.FIRST, applied, null, 0, List.of())));
    }

    Run wrong = Run.of("log", "skip", copy.toString(), String.valueOf(lastText - 1));
    assertThat(wrong.err())
        .contains("has applied the log up to index " + (lastText - 1), "can lose");
    assertThat(wrong.out()).doesNotContain("Start the server");
    assertThat(wrong.code()).isZero();

    Run right = Run.of("log", "skip", copy.toString(), String.valueOf(lastText));
    assertThat(right.err()).isEmpty();
    assertThat(right.out()).contains("Start the server now");
    try (StoppedServer server = StoppedServer.open(copy)) {
      assertThat(DirectoryCommand.log(server, GroupId.FIRST).hardState())
          .returns(lastText, HardState::failedIndex)
          .returns(lastText - 1, HardState::appliedIndex);
    }
  }

  @Test
  void refusesAnotherDirectory(@TempDir Path empty) {
    Run run = Run.of("log", "verify", empty.toString());
    assertThat(run.err()).contains("is not the data directory of a server");
    assertThat(run.code()).isEqualTo(1);
    assertThat(empty).isEmptyDirectory();
  }

  @Test
  void namesTheDataOneLevelDown() {
    Run run = Run.of("log", "info", data.toString());
    assertThat(run.err()).contains(directory("n1") + " is the data directory of a server");
    assertThat(run.code()).isEqualTo(1);
  }

  @Test
  void doesNotAdviseToEmptyTheDirectoryOfANewerRelease(@TempDir Path copies) throws IOException {
    Path copy = copies.resolve("n3");
    Folders.copy(data.resolve("n3"), copy);
    Files.writeString(
        copy.resolve("snapshots/g0-5-2-0-00000000.snapshot"), "QRTSNAPS\0\0\0\4 another header");
    Run run = Run.of("log", "verify", copy.toString());
    assertThat(run.out())
        .contains("a newer version wrote it", "Change nothing")
        .doesNotContain("empty its data directory");
    assertThat(run.code()).isEqualTo(1);
  }
}
