// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.Recovery;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.backup.Backup;
import io.quorate.backup.BackupReader;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup of a state that belongs to no cluster. */
class ImportTest {
  private static final NodeId A = NodeId.of("a");
  private static final int MEBIBYTE = 1 << 20;

  private final JournalServer server = new JournalServer(RaftConfig.builder().build(), 1);

  @TempDir
  Path home;

  private Path file() {
    return home.resolve("state.backup");
  }

  private static Journal writing(StateMachine.Capture capture) {
    return new Journal() {
      @Override
      public Capture snapshot(StatePosition at) {
        return capture;
      }
    };
  }

  private void importAndRestore() throws IOException {
    Recovery.importState(writing(out -> out.write("rows".getBytes(UTF_8))), file());
    try (var log = MemoryLogStorage.open(server.log);
        var snapshots = MemorySnapshotStore.open(server.snapshots)) {
      Recovery.restore(file(), log, snapshots, A, Map.of(A, ""));
    }
    server.onCreated();
  }

  @Test
  @DisplayName("the import only takes a snapshot, keeps the version, and reports each MiB")
  void readsOnly() throws IOException {
    Journal source = new Journal() {
      @Override
      public StatePosition position() {
        throw new AssertionError("the database has no table for it");
      }

      @Override
      public int version() {
        return 3;
      }
    };
    source.committed = "x".repeat(3 * MEBIBYTE);
    List<Long> progress = new ArrayList<>();

    Backup backup = Recovery.importState(source, file(), new GroupId(7), progress::add);

    assertThat(source.calls).containsExactly("snapshot 1", "write", "release");
    assertThat(progress)
        .isSorted()
        .hasSizeGreaterThan(3)
        .endsWith(backup.snapshot().size());
    try (BackupReader reader = BackupReader.open(file())) {
      reader.copyTo(OutputStream.nullOutputStream());
      assertThat(reader.backup().group()).isEqualTo(new GroupId(7));
      assertThat(reader.backup().last()).as("a stored mark").isEqualTo(new EntryId(1, 1_000_000));
      assertThat(reader.backup().snapshot().metadata().configuration().version())
          .isEqualTo(3);
    }
  }

  @Test
  @DisplayName("no file passes for a backup while the import runs")
  void unfinished() throws IOException {
    Recovery.importState(
        writing(out -> out.write(new byte[2 * MEBIBYTE])),
        file(),
        GroupId.FIRST,
        bytes -> assertThat(home.toFile().listFiles())
            .singleElement()
            .satisfies(draft -> assertThatThrownBy(() -> BackupReader.open(draft.toPath()))
                .hasMessageContaining("not a backup")));
  }

  @Test
  @DisplayName("a failure leaves no file, even if the capture hides it")
  void hiddenFailure() {
    Journal source =
        writing(out -> new PrintStream(out, false, UTF_8).write(new byte[MEBIBYTE], 0, MEBIBYTE));
    assertThatThrownBy(() -> Recovery.importState(source, file(), GroupId.FIRST, bytes -> {
          throw new IllegalStateException("cancelled");
        }))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cancelled");
    assertThat(home).isEmptyDirectory();
  }

  @Test
  @DisplayName("an interrupt ends the import, and stays set")
  void interrupt() {
    Journal source = writing(out -> Thread.currentThread().interrupt());
    assertThatThrownBy(() -> Recovery.importState(source, file()))
        .hasMessageContaining("interrupted");
    assertThat(Thread.interrupted()).isTrue();
    assertThat(home).isEmptyDirectory();
  }

  @Test
  @DisplayName(
      "a source without snapshots or with a foreign index, and an existing file are refused")
  void refusals() throws IOException {
    StateMachine<String, String> plain = Entry::command;
    assertThatThrownBy(() -> Recovery.importState(plain, file()))
        .hasMessageContaining("no snapshots");
    StateMachine<String, String> indexed = new StateMachine<>() {
      @Override
      public String apply(Entry<String> entry) {
        return "";
      }

      @Override
      public long lastApplied() {
        return 2;
      }
    };
    assertThatThrownBy(() -> Recovery.importState(indexed, file()))
        .hasMessageContaining("another log");
    assertThat(home).isEmptyDirectory();

    Files.writeString(file(), "old");
    assertThatThrownBy(() -> Recovery.importState(new Journal(), file()))
        .hasMessageContaining("exists already");
    assertThat(file()).hasContent("old");
  }

  static List<StatePosition> foreignPositions() {
    return List.of(
        StatePosition.NONE,
        StatePosition.ofIndex(1),
        StatePosition.ofIndex(5000),
        StatePosition.of("other", 70, 3, 1));
  }

  @ParameterizedTest
  @MethodSource("foreignPositions")
  @DisplayName(
      "a crash before the restored database has its new position repeats the restore, once")
  void crashInRestore(StatePosition brought) throws IOException {
    importAndRestore();
    Journal database = new Journal();
    database.onCall = call -> {
      database.position = brought;
      throw new IllegalStateException("killed");
    };
    assertThatThrownBy(() -> server.start(database)).hasStackTraceContaining("killed");
    server.workers.runAll();
    database.onCall = call -> {};
    database.calls.clear();
    server.start(database).propose("!");
    server.close();
    server.start(database).close();

    assertThat(database.committed).isEqualTo("rows!");
    assertThat(database.calls).containsOnlyOnce("restore 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("the database of another cluster is refused, at the first start and later")
  void otherDatabase(boolean hasRun) throws IOException {
    importAndRestore();
    if (hasRun) {
      server.start(new Journal()).propose("!");
      server.close();
    }
    Journal other = new Journal();
    other.position = StatePosition.of("other", 2, 3, 1);
    assertThatThrownBy(() -> server.start(other)).hasMessageContaining("another cluster");
  }

  @Test
  @DisplayName("a database that knows only the index 1 does not pass for the imported state")
  void sameIndex() throws IOException {
    importAndRestore();
    Journal other = new Journal();
    other.position = StatePosition.ofIndex(1);
    server.start(other).close();
    assertThat(other.committed).isEqualTo("rows");
  }
}
