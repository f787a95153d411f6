// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Steady;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands that cannot see or reach some groups. */
@Timeout(60)
@Tag("slow")
class MissingGroupsTest {
  @TempDir
  private Path data;

  private TestServers servers;
  private Path backup;

  @BeforeEach
  void prepare() {
    servers = TestServers.ofGroups(data, "n1");
    backup = data.resolve("backup");
  }

  @AfterEach
  void stop() {
    servers.close();
  }

  private void start(long... groups) throws IOException {
    for (long group : groups) {
      servers.start("n1", List.of(group), node -> node.bootstrap(servers.seeds()));
      Steady.elect(List.of(servers.node("n1", group)));
      servers.node("n1", group).propose("text of group " + group).join();
    }
  }

  private Run backUp(String... options) {
    return servers.run(with(options, "backup", backup.toString(), "--all-groups"));
  }

  private Run copy(Path directory) {
    return Run.of("backup", backup.toString(), "--all-groups", "--data", directory.toString());
  }

  private Run restore(String... options) {
    String target = "--data=" + data.resolve("restored");
    return Run.of(
        with(options, "restore", backup.toString(), target, "--self=n1", "--seeds=n1=n1:1"));
  }

  private static String[] with(String[] options, String... words) {
    return Stream.of(words, options).flatMap(Arrays::stream).toArray(String[]::new);
  }

  @Test
  void aNamedServerThatIsDownMayHaveFurtherGroups() throws IOException {
    start(1, 2);
    String down = servers.address("n2");

    Run first = backUp("--server", down, "--json");
    assertThat(first.code()).isEqualTo(1);
    assertThat(first.out()).contains("\"done\":[1,2]", "\"gaps\":[\"" + down);
    Run status = servers.run("status", "--server", down, "--json");
    assertThat(status.out()).contains("\"healthy\":false", "\"gaps\":[\"" + down);
    assertThat(status.code()).isEqualTo(1);
    assertThat(Run.of("backup", "verify", backup.toString()).code()).isEqualTo(1);
    assertThat(restore().out()).contains("incomplete", "Nothing was restored");
    Run partial = restore("--partial");
    assertThat(partial.err()).contains("incomplete");
    assertThat(partial.code()).isZero();

    backup = data.resolve("next");
    assertThat(backUp().code()).isZero();
    assertThat(Run.of("backup", "verify", backup.toString()).code()).isZero();
  }

  @Test
  void aReplacementExcusesOnlyTheOldServer() throws IOException {
    start(1);
    String[] repeated = {"member", "replace", "n2", "n1", servers.address("n1"), "--all-groups"};
    String old = "--server=" + servers.address("n2");
    String other = "--server=" + servers.address("n3");

    Run excused = servers.run(with(new String[] {old}, repeated));
    assertThat(excused.code()).isZero();
    assertThat(excused.err()).contains(servers.address("n2") + " does not answer");
    assertThat(servers.run(with(new String[] {old, other}, repeated)).code()).isEqualTo(1);
  }

  @Test
  void theCopyOfAStoppedServerIsUnconfirmed() throws IOException {
    start(1, 2);
    servers.node("n1", 1).snapshot().join();
    servers.stop("n1");
    Run first = copy(servers.directory("n1"));
    assertThat(first.out()).contains("Failed: group 2");
    assertThat(copy(servers.directory("n1")).err()).contains("choose a new directory");
    backup = backup.resolve("g1.backup");
    assertThat(Run.of("backup", "verify", backup.toString()).err()).contains("without a quorum");
    assertThat(restore().err()).contains("without a quorum");
  }

  @Test
  void aGroupWithoutASnapshotNeedsARunningServer() throws IOException {
    start(1);
    servers.stop("n1");

    assertThat(copy(servers.directory("n1")).out())
        .contains("start n1, and back up into a new directory with --without-quorum")
        .doesNotContain("Repeat");
  }

  @Test
  void aDamagedLogMayHideGroups() throws IOException {
    start(1);
    servers.node("n1", 1).snapshot().join();
    servers.node("n1", 1).propose("damaged").join();
    start(2);
    servers.stop("n1");
    Path n1 = servers.directory("n1");
    Damage.flipOneByte(n1.resolve("log"), "damaged");

    Run all = copy(n1);
    assertThat(all.code()).isEqualTo(1);
    assertThat(all.out()).contains("cannot be read", "incomplete");
    assertThat(Files.exists(backup.resolve("manifest"))).isFalse();
    String file = data.resolve("one").toString();
    assertThat(Run.of("backup", file, "--data=" + n1).err()).contains("cannot be listed");
    assertThat(Run.of("backup", file, "--group=2", "--data=" + n1).err())
        .contains("cannot be read");
    assertThat(Run.of("backup", file, "--group=1", "--data=" + n1).err())
        .contains("an unknown number of later entries", "cannot be read");
  }

  @Test
  void aGroupThatRunsNowhereIsAProblem() throws IOException {
    start(0, 1);
    servers.node("n1", 1).close();

    Run status = servers.run("status");

    assertThat(status.out()).contains("No server runs group 1", "RaftServer.delete");
    assertThat(status.code()).isEqualTo(1);
    servers.await("\"healthy\":true", "status", "--json", "--allow-stopped");
    assertThat(servers.run("backup", backup.toString()).err()).contains("leaves out group 1");
  }

  @Test
  void takesAllGroupsOnlyOnRequest() throws IOException {
    start(1, 2);

    Run run = servers.run("backup", backup.toString());

    assertThat(backup).doesNotExist();
    assertThat(run.err()).contains("--all-groups");
    assertThat(run.code()).isEqualTo(2);
  }

  @Test
  void theStatusKeepsTheKeysOfGroupZero() throws IOException {
    start(0, 1);

    assertThat(servers.run("status", "--json").out())
        .contains("\"leader\":\"n1\",\"version\":1,\"findings\":[", "\"role\":\"leader\"")
        .contains("\"groups\":2", "\"allServers\":[{\"id\":\"n1\"", "\"allFindings\":[");
  }
}
