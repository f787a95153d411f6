// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.entriesToApply;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.core.log.FailedCommandList;
import io.quorate.core.log.FailedCommandOutcomes;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A follower with a durable state, whose hard state lists at most two failed commands. */
class LeftOutListTest {
  private RecoveredLog disk = RecoveredLog.bootstrap(voters(A, B, C));
  private Server server = start(0);
  private final List<LogEntry> applied = new ArrayList<>();
  private final List<LogEntry> written = new ArrayList<>();
  private int longestList;

  private Server start(long lastApplied) {
    return new Server(
        Server.options().with(options -> options.maxListedFailures = 2),
        new InitialState(disk, null, lastApplied, true, ClusterNumber.UNKNOWN));
  }

  private static LogEntry failure(long index, long command) {
    return new LogEntry(
        index, 1, EntryKind.OUTCOME, new CommandOutcome(command, true, "").toBytes());
  }

  /** Returns commands from index 1 on, and after them the outcomes that count them as failed. */
  private static LogEntry[] burst(int commands) {
    return LongStream.rangeClosed(1, 2L * commands)
        .mapToObj(index -> index <= commands ? entry(index, 1) : failure(index, index - commands))
        .toArray(LogEntry[]::new);
  }

  /** Plays the disk and the state machine until the core rests. Returns all effects. */
  private List<Effect> run() {
    List<Effect> all = new ArrayList<>();
    for (List<Effect> effects = server.flush(); !effects.isEmpty(); effects = server.flush()) {
      all.addAll(effects);
      for (Effect.Persist write : only(Effect.Persist.class, effects)) {
        disk = LogOutline.after(
            disk,
            new LogWrite(
                GroupId.FIRST,
                write.hardState(),
                write.base(),
                write.truncateFrom(),
                write.entries()));
        written.addAll(write.entries());
        longestList = Math.max(longestList, disk.hardState().leftOut().size());
      }
      server.completeWrites();
      for (Effect.LoadEntries load : only(Effect.LoadEntries.class, effects)) {
        server.step(new Input.EntriesLoaded(
            load.request(), written.subList((int) load.from() - 1, (int) load.through())));
      }
      for (LogEntry entry : entriesToApply(effects)) {
        if (entry.kind() == EntryKind.NO_OP) {
          assertThat(FailedCommandList.whole(disk)).as("on disk first").contains(entry.index());
        }
        applied.add(entry);
        server.step(new Input.Applied(entry.index()));
      }
    }
    return all;
  }

  @Test
  @DisplayName("D15: the list is short even before the outcomes are applied, and loses nothing")
  void staysShort() {
    server.receiveAppend(B, 1, EntryId.NONE, 100, burst(50));
    run();

    assertThat(applied).hasSize(100).noneMatch(entry -> entry.kind() == EntryKind.COMMAND);
    assertThat(longestList).isEqualTo(2);
    assertThat(disk.hardState().leftOut()).containsExactly(50L, 50L);
    assertThat(FailedCommandList.whole(disk))
        .isEqualTo(LongStream.rangeClosed(1, 50).boxed().toList());
  }

  @Test
  @DisplayName("a state that has lost its last commits is not taken for wrong after a restart")
  void restart() {
    server.receiveAppend(B, 1, EntryId.NONE, 10, burst(5));
    run();
    server = start(4);
    server.receiveAppend(B, 1, new EntryId(10, 1), 10);

    assertThat(only(Effect.SnapshotAwaited.class, run())).isEmpty();
    assertThat(server.core.status().lastApplied()).isEqualTo(10);
  }

  @Test
  @DisplayName("the mark does not pass a failed command that the state contains")
  void containedCommand() {
    server.receiveAppend(B, 1, EntryId.NONE, 6, burst(3));
    server.receiveAppend(B, 1, new EntryId(6, 1), 7, entry(7, 1));
    run();
    server.receiveAppend(B, 1, new EntryId(7, 1), 8, failure(8, 7));
    assertThat(only(Effect.SnapshotAwaited.class, run())).hasSize(1);
    assertThat(FailedCommandList.whole(disk)).containsExactly(1L, 2L, 3L);

    server = start(7);
    server.receiveAppend(B, 1, new EntryId(8, 1), 8);
    assertThat(only(Effect.SnapshotAwaited.class, run())).hasSize(1);
  }

  @Test
  @DisplayName("a compaction moves the mark, and ends it with the last outcome")
  void compaction() {
    server.receiveAppend(B, 1, EntryId.NONE, 12, burst(6));
    run();
    server.compact(8);
    run();
    assertThat(disk.hardState().leftOut()).containsExactly(6L, 6L);
    assertThat(FailedCommandList.whole(disk)).containsExactly(3L, 4L, 5L, 6L);

    server.compact(12);
    run();
    assertThat(disk.hardState().leftOut()).isEmpty();
  }

  @Test
  @DisplayName("the commands that a snapshot leaves out are listed until their outcomes commit")
  void snapshot() {
    List<Long> leftOut = List.of(1L, 2L, 3L);
    EntryId last = new EntryId(3, 1);
    server.receive(new InstallSnapshot(
        LogId.FIRST, B, A, 1, 1, new SnapshotMetadata(last, voters(A, B, C), 0, leftOut, 0)));
    assertThat(only(Effect.Restore.class, run())).hasSize(1);
    server.step(new Input.Restored(3));
    server.receiveAppend(B, 1, last, 3, failure(4, 1), failure(5, 2), failure(6, 3));
    run();
    assertThat(disk.hardState().leftOut()).isEqualTo(leftOut);

    server.receiveAppend(B, 1, new EntryId(6, 1), 6);
    run();
    assertThat(disk.hardState().leftOut()).containsExactly(3L, 3L);
  }

  @Test
  @DisplayName("the mark passes an applied outcome whose command a snapshot has made unknown")
  void appliedOutcome() {
    FailedCommandOutcomes outcomes = new FailedCommandOutcomes();
    outcomes.append(failure(3, 1));
    outcomes.append(failure(4, 2));
    FailedCommandList list = new FailedCommandList(outcomes, List.of(2L));

    assertThat(list.advance(4, 2)).isFalse();
    assertThat(list.advance(4, 3)).isTrue();
    assertThat(list.stored()).containsExactly(2L, 2L);
  }
}
