// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.RaftProperties;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command {@code server}, on a thread of the test or as a process. */
@Timeout(120)
class ServerCommandTest {
  private final String address = LoopbackPorts.reserveAddress();
  private Path file;
  private Path data;

  @BeforeEach
  void writeSettings(@TempDir Path directory) throws IOException {
    data = directory.resolve("data");
    file = Files.writeString(
        directory.resolve("locks.properties"),
        "id=n1\ncluster=locks\ntransport.trustedNetwork=false\nopenAdministration=true\nelectionTimeout=200ms\nseeds=n1="
            + address + "\ndataDirectory=" + data.toString().replace('\\', '/'));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --set=electionTimeot=1s           | 2 | did you mean electionTimeout
      --set=ELECTION_TIMEOUT=5          | 2 | electionTimeout:
      --set=id=                         | 2 | the value is missing
      --set=id=n9                       | 2 | choose an id among the seeds
      --set=dataDirectory=~/data        | 2 | dataDirectory:
      --set=transport.tls=absent        | 1 | absent
      --set=transport.listen=0.0.0.0:P  | 2 | quorate certificates
      --set=transport.clients=0.0.0.0:P | 2 | quorate certificates
      --set=transport.listen=127.0.0.1:P| 1 | cannot listen on
      --http=127.0.0.1:P                | 1 | cannot listen on
      --http=8081                       | 2 | the host is missing
      --set=maxCommandBytes=64MiB       | 2 | maxCommandBytes
      --set=maxMapByte=1MiB             | 2 | did you mean maxMapBytes
      --set=maxMapBytes=-1              | 2 | maxMapBytes
      --set=maxWaiters=3000000000       | 2 | maxWaiters:
      --dev                             | 2 | either
      --train                           | 2 | no other argument
      """)
  void aWrongSettingGivesOneLineAndWritesNothing(String options, int code, String cause)
      throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertRefused(
          server(options.replace(":P", ":" + taken.getLocalPort()).split(" ", -1)), code, cause);
    }
    assertThat(data).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"id", "cluster", "seeds", "dataDirectory"})
  void namesAMissingSetting(String name) throws IOException {
    Files.writeString(file, Files.readString(file).replaceFirst("(?m)^" + name + "=.*", ""));
    assertRefused(server(), 2, name + " is missing");
  }

  @Test
  void developmentKeepsNoDirectory() {
    assertRefused(
        Run.of(
            "server", "--dev", "--set=transport.listen=" + address, "--set=dataDirectory=" + data),
        2,
        "give a FILE");
  }

  @Test
  @Tag("slow")
  void keepsItsDataAndRefusesItToOthers() throws Exception {
    whileServing(() -> assertThat(client("map put m k v").code()).isZero());

    assertRefused(server("--set=cluster=other"), 1, "the cluster locks, not of other");
    assertRefused(server("--set=id=n2", "--set=seeds=n2=" + address), 1, "server n1, not of n2");

    whileServing(() -> {
      assertThat(client("map list m").out()).containsPattern("k +v");
      assertThat(client("lock list").out()).contains("No lock is held");
    });
  }

  @Test
  @Tag("slow")
  void takesTheLimitsOfTheStructures() throws Exception {
    Files.writeString(file, Files.readString(file) + "\nmax-map-entries = 1\nmaxMapBytes=1 KiB");
    whileServing(() -> {
      // A client's write can precede the limits of a server that has just started.
      Await.until(() -> client("map remove m k").code() == 0
          && client("map put m k " + "v".repeat(1024)).err().contains("maxMapBytes"));
      assertThat(client("map put m k v").code()).isZero();
      assertThat(client("map put m other v").err()).contains("maxMapEntries");
    });
  }

  @ParameterizedTest
  @CsvSource({"0, data of group 0", "2, data of group 2", "1, data of another program"})
  void refusesTheDirectoryOfAnApplication(long group, String cause) throws IOException {
    try (RaftServer other =
        RaftProperties.load(file).applyTo(RaftServer.builder()).start()) {
      StateMachine<Long, Long> echo = entry -> entry.command();
      other.node(group, echo, Codec.int64()).start().propose(1L).join();
    }
    assertRefused(server(), 1, cause);
    assertThat(data.resolve("cluster")).doesNotExist();
  }

  @Test
  @Tag("slow")
  void takesARestoredDirectoryButNotOneThatAnApplicationHasUsedSince() throws Exception {
    Path backup = data.resolveSibling("backup");
    Path used = data.resolveSibling("used");
    writeAsApplication(data.resolveSibling("original"), backup);
    for (Path target : List.of(data, used)) {
      Run restore = Run.of(
          "restore",
          backup.toString(),
          "--data=" + target,
          "--self=n1",
          "--seeds=n1=" + address,
          "--highest-token=" + (1L << 50));
      assertThat(restore.code()).isZero();
    }
    writeAsApplication(used, data.resolveSibling("later"));

    assertRefused(server("--set=dataDirectory=" + used), 1, "data of another program");
    assertThat(used.resolve("cluster")).doesNotExist();
    whileServing(() -> assertThat(client("map list m").out()).containsPattern("k +v"));
  }

  private void writeAsApplication(Path directory, Path backup) throws IOException {
    var settings = RaftProperties.load(file, Map.of("cluster", "shop", "dataDirectory", directory));
    try (RaftServer server = settings.applyTo(RaftServer.builder()).start();
        Structures structures = Structures.start(server, 1)) {
      structures.map("m").set("k", "v");
      structures.node().backup(backup).join();
    }
  }

  @Test
  @Tag("thorough")
  @DisabledOnOs(OS.WINDOWS)
  void aLeaderHandsOverAtSigterm() throws Exception {
    // Without election timers, only a transfer makes the second server begin a term.
    String seeds = "n1=" + address + ",n2=" + LoopbackPorts.reserveAddress();
    var ofSecond = RaftProperties.load(
        file,
        Map.of(
            "id",
            "n2",
            "seeds",
            seeds,
            "electionTimers",
            false,
            "electionTimeout",
            "5s",
            "dataDirectory",
            data.resolveSibling("n2")));
    try (RaftServer second = ofSecond.applyTo(RaftServer.builder()).start();
        Structures structures = Structures.start(second, 1);
        ChildProcess first = ChildProcess.start(
            Jvm.quick()
                .running(
                    Quorate.class,
                    "server",
                    file,
                    "--set=seeds=" + seeds,
                    "--set=electionTimeout=5s"),
            data.resolveSibling("output"))) {
      Await.until(first::output, () -> second.health().ready());
      structures.map("m").set("k", "v");
      long term = structures.node().status().term();

      first.terminate();

      assertThat(first.awaitExit(Await.LIMIT)).isEqualTo(143);
      Await.until(first::output, () -> structures.node().status().term() > term);
      assertThat(first.output()).contains("INFO");
    }
  }

  private void whileServing(Runnable use) throws Exception {
    FutureTask<Run> server = new FutureTask<>(() -> server());
    Thread thread = new Thread(server);
    thread.start();
    try {
      use.run();
    } finally {
      thread.interrupt();
    }
    assertThat(server.get().code()).isZero();
    assertThat(server.get().err()).isEmpty();
  }

  private Run server(String... options) {
    return Run.of(Stream.concat(Stream.of("server", file.toString()), Stream.of(options))
        .toArray(String[]::new));
  }

  private Run client(String words) {
    return Run.of((words + " --timeout=50s --cluster=locks --server=" + address).split(" ", -1));
  }

  private static void assertRefused(Run run, int code, String cause) {
    assertThat(run.err()).hasLineCount(1).contains(cause);
    assertThat(run.code()).isEqualTo(code);
  }
}
