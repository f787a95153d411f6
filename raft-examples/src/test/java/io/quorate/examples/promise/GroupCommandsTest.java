// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.promise;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.cli.Quorate;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Frozen;
import io.quorate.fixtures.Journal;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The promise of the program {@code quorate} for a server with several groups. */
@Isolated("replaces the standard streams")
@Timeout(120)
@Tag("slow")
class GroupCommandsTest {
  private static final String MODULE = "raft-transport-netty/cli";

  /** The directory {@code all} with a backup of each group, and the texts of their journals. */
  private static final Frozen BACKUPS = new Frozen(MODULE, "all-groups.zip");

  private static final NodeId SELF = NodeId.of("n1");
  private static final List<Long> GROUPS = List.of(0L, 7L);

  private final Set<String> facts = new TreeSet<>();

  @TempDir
  private Path directory;

  @Test
  @DisplayName("the commands for all groups keep their JSON keys and exit codes")
  void keepsTheOutput(@TempDir Path backups) throws IOException {
    String address = LoopbackPorts.reserveAddress();
    String at = " --cluster " + Servers.CLUSTER + " --server " + address;
    Path all = backups.resolve("all");
    Path data = directory.resolve("n1");
    try (RaftServer server = RaftServer.builder()
        .transport(NettyTransport.builder(Servers.CLUSTER, SELF)
            .trustedNetwork()
            .listen(address)
            .build())
        .dataDirectory(data)
        .config(Steady.ALONE)
        .seeds(Map.of(SELF, address))
        .start()) {
      List<RaftNode<?, ?>> nodes = new ArrayList<>();
      for (long group : GROUPS) {
        Journal journal = new Journal();
        var node =
            server.node(group, journal, Codec.utf8()).clients(Codec.int64()).start();
        node.propose("a command of group " + group).join();
        Files.writeString(
            backups.resolve(group + ".txt"), node.read(journal::text).join());
        nodes.add(node);
      }
      note("status", await("\"healthy\":true", "status" + at));
      String change = "member address n1 " + address + " --all-groups" + at;
      note("member address", await("\"unchanged\":[0,7]", change));
      note("member remove, refused", await("\"group\":7", "member remove n1 --all-groups" + at));
      note("backup", await("\"failed\":[],\"gaps\":[]", "backup --all-groups" + at, all));
      nodes.get(1).close();
      note("status, stopped group", await("\"storedGroups\":[7],\"gaps\":[]", "status" + at));
    }
    BACKUPS.zip(backups);
    note("backup verify", run("backup verify", all));
    note("restore", restore(all, directory.resolve("restored")));
    note("backup --data", run("backup --all-groups --data", data, directory.resolve("offline")));
    Files.delete(all.resolve("g7.backup"));
    note("backup verify, file missing", run("backup verify", all));
    note("restore, file missing", restore(all, directory.resolve("refused")));
    // A busy machine has findings.
    facts.removeIf(
        fact -> fact.matches("status.*([fF]indings|Groups)\\[].*") && !fact.contains("stored"));

    new Promise(MODULE, "groups-output.txt").check(facts);
  }

  @Test
  @DisplayName("the backup of all groups that a release has written restores each of them")
  void restoresAllGroups() throws IOException {
    for (Path archive : BACKUPS.files()) {
      Path backups = Files.createTempDirectory(directory, "release");
      Frozen.unzip(archive, backups);
      Output restored = restore(backups.resolve("all"), backups.resolve("data"));
      assertThat(restored.code()).as("%s: %s", archive, restored).isZero();
      try (RaftServer server = RaftServer.builder()
          .transport(new MemoryNetwork().transport(SELF))
          .dataDirectory(backups.resolve("data"))
          .config(Steady.ALONE)
          .start()) {
        assertThat(server.groups()).containsExactlyInAnyOrderElementsOf(GROUPS);
        for (long group : GROUPS) {
          Journal journal = new Journal();
          var node = server.node(group, journal, Codec.utf8()).restart().start();
          assertThat(node.read(journal::text).join())
              .endsWith("a command of group " + group + "\n")
              .isEqualTo(Files.readString(backups.resolve(group + ".txt")));
        }
      }
    }
  }

  private static Output restore(Path backup, Path data) {
    return run("restore --self n1 --seeds n1=n1.example:7000 --data", data, backup);
  }

  private void note(String subject, Output output) {
    facts.addAll(output.facts(subject));
  }

  /** Repeats a command until it prints this text, because a busy server may answer too late. */
  private static Output await(String text, String words, Path... paths) {
    return Await.value(() -> run(words, paths), output -> output.out().contains(text));
  }

  private static Output run(String words, Path... paths) {
    List<String> arguments = new ArrayList<>(List.of(words.split(" ", -1)));
    List.of(paths).forEach(path -> arguments.add(path.toString()));
    arguments.add("--json");
    return Output.of(() -> Quorate.run(arguments.toArray(String[]::new)));
  }
}
