// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.recovery.PartialBackupCleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@Tag("slow")
class WrongArgumentsTest {
  @TempDir
  private static Path data;

  private static TestServers servers;

  @BeforeAll
  static void start() throws IOException {
    servers = TestServers.start(data);
    servers.stop("n3");
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "status --timeout=0 | from 1ms to 1d",
        "status --timeout=3x | unknown unit",
        "status --group=-1 | is negative",
        "status --server=127.0.0.1 | the port is missing",
        "status --tls=$DIR/missing | does not exist",
        "status --tls-ca=$DIR | need --tls",
        "member remove N1 | N1 is no member",
        "member replace n33 n4 127.0.0.1:1 | n33 is no member",
        "member replace n33 n4 $N2 | address of the member n2",
        "member replace n2 n2 $N2 | both n2",
        "member add n2 127.0.0.1:1 | n2 is a member already",
        "member add n2 $N2 --learner | n2 is a voter",
        "member add n4 $N2 | address of the member n2",
        "member add n4 127.0.0.1 | the port is missing",
        "snapshot n9 | n9 is no member",
        "backup $DIR/new --from=n9 | n9 is no member",
        "force-configuration n3 n22 --yes --data=$DIR/n3 | n22 is none of the members",
        "force-configuration n3 n3 --yes | twice",
      })
  void refusesAMistakeAboutTheCluster(String words, String cause) {
    assertMistake(servers.run(arguments(words)), cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "restore file --data=$DIR/new --self=n1 --seeds=n1=alpha | the port is missing",
        "restore file --data=$DIR/new --self=n1 --seeds=n1=a:1 --seeds=n1=b:1 | twice",
        "restore file --data=$DIR/new --self=n2 --seeds=n1=a:1 | not among the seeds",
        "restore file --data= --self=n1 --seeds=n1=a:1 | the path is empty",
        "restore file --data=file:$DIR/new --self=n1 --seeds=n1=a:1 | is a URL",
        "restore file --data=$DIR/$HOSTNAME --self=n1 --seeds=n1=a:1 | is not expanded",
        "backup file:$DIR/new | is a URL",
        "log info %DATA% | is not expanded",
        "status --cluster=c --server=a:1 --tls=file:$DIR | is a URL",
        "log dump $DIR/n3 --from=99999 | the log has the entries 1 to",
        "log dump $DIR/n3 --group=5 | no data of group 5",
        "status --cluster=c --server=, | QUORATE_SERVERS",
      })
  void refusesAMistakeWithoutAServer(String words, String cause) {
    assertMistake(Run.of(arguments(words)), cause);
  }

  private static String[] arguments(String words) {
    String[] all = (words + " --json").split(" ", -1);
    for (int i = 0; i < all.length; i++) {
      all[i] = all[i].replace("$DIR", data.toString()).replace("$N2", servers.address("n2"));
    }
    return all;
  }

  private static void assertMistake(Run run, String cause) {
    assertThat(run.err()).contains(cause);
    assertThat(run.out()).startsWith("{\"error\":").contains(cause, "\"exitCode\":2");
    assertThat(run.code()).isEqualTo(2);
    assertThat(data.resolve("new")).doesNotExist();
  }

  @Test
  void writesABackupWithAnOddNameAndWarns(@TempDir Path backups) {
    Path file = backups.resolve("shop; $DAY.bak");

    Run run = servers.run("backup", file.toString());

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.err()).contains("Warning: ", "is not expanded");
    assertThat(file).isNotEmptyFile();
  }

  @Test
  void acceptsValuesAsTheyAreTypedAndSaved() {
    String list = "\uFEFFn1 = " + servers.address("n1") + ", " + servers.address("n2") + "\r";

    Run run = Run.of("member", "list", "--cluster=texts\r", "--server", list, "--timeout=1m 30s");

    assertThat(run.err()).isEmpty();
    assertThat(run.code()).isZero();
  }

  @Test
  void doesNotWaitForAnotherCluster() {
    Run run = Run.of(
        "status", "--cluster=other", "--server", servers.address("n1"), "--timeout=1h", "--json");

    assertThat(run.out()).contains("another cluster", "\"exitCode\":1");
  }

  @Test
  void deletesOnlyTheDraftsOfItsBackup(@TempDir Path directory) throws IOException {
    Path own = Files.createTempFile(directory, "a.", ".part");
    Path other = Files.createTempFile(directory, "a.b.", ".part");

    PartialBackupCleanup.delete(directory.resolve("a"));

    assertThat(own).doesNotExist();
    assertThat(other).exists();
  }
}
