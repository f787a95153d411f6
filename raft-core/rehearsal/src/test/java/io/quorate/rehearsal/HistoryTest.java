// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.log.SegmentLog;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.rehearsal.data.CommandStream;
import io.quorate.rehearsal.data.DirectorySource;
import io.quorate.rehearsal.data.History;
import io.quorate.rehearsal.data.Source;
import io.quorate.rehearsal.driver.LoggedCommand;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import io.quorate.session.SessionOpening;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryTest {
  private static final SnapshotPolicy COMPACTING =
      SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(0).keep(2).build();

  @TempDir
  Path temp;

  private final List<String> notes = new ArrayList<>();

  @Test
  void theCommandsAreThoseThatARealServerApplies() throws IOException {
    Path data = temp.resolve("data");
    try (var node = Servers.start(data, new Ledger())) {
      node.propose("1").join();
      assertThatThrownBy(() -> node.propose("fails").join())
          .hasCauseInstanceOf(CommandFailedException.class);
      node.change(c -> c.version(2)).join();
      node.propose("2").join();
    }
    appendCommandsOfASession(data);
    Ledger real = new Ledger();
    try (var node = Servers.start(data, real)) {
      node.propose("5").join();
    }

    assertThat(real.applied).extracting(Entry::command).containsExactly("1", "2", "3", "4", "5");
    assertThat(real.applied).extracting(Entry::version).containsExactly(1, 2, 2, 2, 2);
    assertThat(entries(data, null)).isEqualTo(real.applied);
  }

  /** Appends a duplicate, a command that fails and its duplicate, and one of an unknown session. */
  private static void appendCommandsOfASession(Path data) throws IOException {
    try (LogStorage log = SegmentLog.open(data.resolve("log"))) {
      RecoveredLog found = log.recover(GroupId.FIRST).orElseThrow();
      SessionId id = new SessionId(found.lastIndex() + 1, 7);
      List<Bytes> payloads = List.of(
          new SessionOpening(7, SessionLimits.SERVERS).toBytes(),
          SessionCommand.payload(id, 1, 1, Bytes.utf8("3")),
          SessionCommand.payload(id, 1, 1, Bytes.utf8("3")),
          SessionCommand.payload(id, 2, 1, Bytes.utf8("fails")),
          SessionCommand.payload(id, 2, 1, Bytes.utf8("fails")),
          SessionCommand.payload(new SessionId(1, 8), 1, 1, Bytes.utf8("99")),
          SessionCommand.payload(id, 3, 1, Bytes.utf8("4")));
      List<LogEntry> entries = new ArrayList<>();
      for (Bytes payload : payloads) {
        entries.add(new LogEntry(
            id.index() + entries.size(),
            found.hardState().term(),
            found.hardState().entryTime(),
            entries.isEmpty() ? EntryKind.OPEN_SESSION : EntryKind.SESSION_COMMAND,
            payload));
      }
      log.write(List.of(new LogWrite(GroupId.FIRST, null, null, 0, entries)));
    }
  }

  @Test
  void theReplayBeginsWithTheOldestSnapshotThatTheLogContinues() throws IOException {
    Path data = temp.resolve("data");
    try (var node = Servers.start(data, new Ledger(), COMPACTING)) {
      for (String command : List.of("1", "2", "3")) {
        node.propose(command).join();
        node.snapshot().join();
      }
      node.propose("4").join();
    }

    try (Source source = new DirectorySource(data, notes::add)) {
      long base = source.log(GroupId.FIRST).base().lastIncluded().index();
      long oldest = source.snapshots(GroupId.FIRST).stream()
          .mapToLong(snapshot -> snapshot.metadata().lastIncluded().index())
          .filter(index -> index >= base)
          .min()
          .orElseThrow();
      assertThat(History.of(source, null, temp).start().index()).isEqualTo(oldest);
    }
    assertThat(entries(data, null)).extracting(Entry::command).endsWith("4").doesNotContain("1");
  }

  @Test
  void aBackupIsContinuedOnlyByTheLogOfItsCluster() throws IOException {
    for (String name : List.of("ours", "theirs")) {
      try (var node = Servers.start(temp.resolve(name), new Ledger())) {
        Steady.awaitSettled(List.of(node)); // Only then does the configuration name the disk.
        node.propose("1").join();
        node.backup(temp.resolve(name + ".backup")).join();
        node.propose("2").join();
      }
    }

    assertThat(entries(temp.resolve("ours"), temp.resolve("ours.backup")))
        .extracting(Entry::command)
        .containsExactly("2");
    assertThatThrownBy(() -> entries(temp.resolve("ours"), temp.resolve("theirs.backup")))
        .hasMessageContaining("different clusters");
  }

  @Test
  void aRunningServerIsNeitherLockedOutNorChanged() throws IOException {
    Path data = temp.resolve("data");
    try (var node = Servers.start(data, new Ledger())) {
      node.propose("1").join();
      assertThat(entries(data, null)).hasSize(1);
      node.propose("2").join();
    }
    Files.delete(data.resolve("log/lock"));
    Files.delete(data.resolve("snapshots/lock"));
    Map<Path, String> before = files(data);

    assertThat(entries(data, null)).hasSize(2);
    assertThat(files(data)).isEqualTo(before);
  }

  @Test
  void damageIsReportedWithTheLastIndexThatWasRead() throws IOException {
    Path data = temp.resolve("data");
    long last;
    try (var node = Servers.start(data, new Ledger())) {
      // The entry that names the disk could otherwise share the damaged write.
      Steady.awaitSettled(List.of(node));
      node.propose("1").join();
      last = node.propose("7777777777").join().index() - 1;
      node.propose("2").join();
    }
    for (Path file : files(data.resolve("log")).keySet()) {
      if (Files.isRegularFile(file)) {
        String content = Files.readString(file, ISO_8859_1);
        Files.writeString(file, content.replace("7777777777", "7777877777"), ISO_8859_1);
      }
    }

    assertThat(entries(data, null)).hasSize(1);
    assertThat(notes)
        .singleElement()
        .asString()
        .contains("only up to index " + last + ",", "It is damaged")
        .doesNotContain("usual");
  }

  private static Map<Path, String> files(Path directory) throws IOException {
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path path : all.toList()) {
        files.put(path, Files.size(path) + " " + Files.getLastModifiedTime(path));
      }
    }
    return files;
  }

  @Test
  void aStateInADatabaseNeedsABackup() throws IOException {
    Path data = temp.resolve("data");
    Ledger ledger = new Ledger.OnDisk(temp);
    SnapshotPolicy often =
        COMPACTING.toBuilder().everyEntries(5).adaptive(false).keep(1).build();
    try (var node = Servers.start(data, ledger, often)) {
      Await.until(() -> {
        Servers.count(node, 5);
        return node.status().firstIndex() > 1;
      });
    }

    assertThatThrownBy(() -> entries(data, null))
        .hasMessageContainingAll("in a database", "Take a backup");
  }

  @Test
  void theDataOfAWitnessIsRefused() throws IOException {
    MemoryNetwork network = new MemoryNetwork();
    NodeId other = new NodeId("w");
    try (var node = RaftNode.builder(new Ledger(), Codec.utf8())
            .transport(network.transport(Servers.SELF))
            .dataDirectory(temp.resolve("a"))
            .config(Steady.CONFIG)
            .bootstrap(List.of(Servers.SELF))
            .start();
        var witness = RaftNode.witness()
            .transport(network.transport(other))
            .dataDirectory(temp.resolve("w"))
            .config(Steady.CONFIG)
            .join()
            .start()) {
      node.campaign();
      node.change(c -> c.addVoter(other)).join();
      node.propose("1").join();
      Await.until(() -> witness.status().configuration().member(other).isWitness());
    }

    assertThatThrownBy(() -> entries(temp.resolve("w"), null)).hasMessageContaining("a witness");
    assertThat(entries(temp.resolve("a"), null)).hasSize(1);
  }

  private List<Entry<String>> entries(Path data, @Nullable Path backup) throws IOException {
    try (Source source = new DirectorySource(data, notes::add)) {
      History history = backup == null
          ? History.of(source, null, temp)
          : History.ofBackup(backup, source, null, temp);
      List<Entry<String>> entries = new ArrayList<>();
      CommandStream stream = history.commands();
      long end = history.lastIndexOf(Integer.MAX_VALUE);
      while (stream.place().index() < end) {
        for (LoggedCommand each : stream.read(end)) {
          if (!each.reachesApply()) {
            continue;
          }
          entries.add(new Entry<>(
              each.index(),
              each.place().term(),
              Instant.ofEpochMilli(each.time()),
              each.bytes().toUtf8(),
              each.place().version()));
        }
      }
      return entries;
    }
  }
}
