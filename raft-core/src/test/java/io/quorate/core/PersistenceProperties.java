// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;

/**
 * The entries and promises that {@link Persistence} regards as durable, compared with a simulated
 * disk that writes with a delay: D1 to D7, D9.
 */
class PersistenceProperties {
  private static final NodeId SELF = NodeId.of("a");
  private static final NodeId OTHER = NodeId.of("b");

  enum Kind {
    APPEND,
    TRUNCATE,
    NEW_TERM,
    VOTE,
    COMMIT,
    PROMISE,
    FLUSH,
    COMPLETE
  }

  /** The next step. The number is reduced to a value that is possible at that time. */
  record Step(Kind kind, int number) {}

  @Provide
  static Arbitrary<List<Step>> steps() {
    Arbitrary<Kind> kinds = Arbitraries.frequency(
        Tuple.of(6, Kind.APPEND),
        Tuple.of(3, Kind.TRUNCATE),
        Tuple.of(1, Kind.NEW_TERM),
        Tuple.of(1, Kind.VOTE),
        Tuple.of(1, Kind.COMMIT),
        Tuple.of(3, Kind.PROMISE),
        Tuple.of(5, Kind.FLUSH),
        Tuple.of(3, Kind.COMPLETE));
    return Combinators.combine(kinds, Arbitraries.integers().between(0, 1000))
        .as(Step::new)
        .list()
        .ofMaxSize(80);
  }

  /**
   * A write on its way, the server's state when the write was created, and the messages that wait
   * for it.
   */
  private record Write(
      Effect.Persist persist, long term, String vote, List<LogEntry> log, List<Message> waiting) {}

  /** The memory of a server, the writes on their way, and the disk. */
  private static final class Run {
    final NodeState state = new NodeState(
        GroupId.FIRST,
        SELF,
        CoreOptions.defaults(1_000_000, 100_000),
        InitialState.of(
            RecoveredLog.bootstrap(ClusterConfiguration.ofVoters(List.of(SELF, OTHER)))),
        new SplittableRandom(1),
        0);
    final List<LogEntry> memory = new ArrayList<>();
    final ArrayDeque<Write> writes = new ArrayDeque<>();
    List<Message> waiting = new ArrayList<>();
    final List<Message> sent = new ArrayList<>();
    int promiseCount;
    int payloadCount;
    long lastSequence;

    HardState diskState = HardState.INITIAL;
    List<LogEntry> disk = new ArrayList<>();

    void step(Step step) {
      switch (step.kind) {
        case APPEND -> append();
        case TRUNCATE -> truncate(step.number);
        case NEW_TERM -> state.enterTerm(state.currentTerm + 1);
        case VOTE -> {
          if (state.currentTerm > 0 && state.votedFor == null) {
            state.votedFor = step.number % 2 == 0 ? SELF : OTHER;
          }
        }
        case COMMIT ->
          state.commitIndex += step.number % (state.log.lastIndex() - state.commitIndex + 1);
        case PROMISE -> promise();
        case FLUSH -> flush();
        case COMPLETE -> complete(1 + step.number % 3);
      }
      check();
    }

    private void append() {
      // Each entry has its own payload, even if index and term are the same. This shows whether the
      // end of an old write counts for a newer entry.
      payloadCount++;
      LogEntry entry = new LogEntry(
          state.log.lastIndex() + 1,
          Math.max(1, state.currentTerm),
          EntryKind.COMMAND,
          Bytes.utf8("p" + payloadCount));
      state.append(entry);
      memory.add(entry);
    }

    private void truncate(int number) {
      long uncommitted = state.log.lastIndex() - state.commitIndex;
      if (uncommitted > 0) {
        long index = state.log.lastIndex() - number % uncommitted;
        state.log.truncateFrom(index);
        state.persistence.truncate(index);
        memory.removeIf(entry -> entry.index() >= index);
      }
    }

    private void promise() {
      promiseCount++;
      Message message = new RequestVoteResponse(LogId.FIRST, SELF, OTHER, promiseCount, true, 0);
      state.persistence.promise(message);
      waiting.add(message);
    }

    private void flush() {
      Effect.Persist persist = state.persistence.next(state);
      if (persist == null) {
        assertThat(waiting).isEmpty();
        return;
      }
      assertThat(persist.sequence()).as("number of the write").isEqualTo(lastSequence + 1);
      lastSequence = persist.sequence();
      assertThat(persist.thenSend()).as("messages that wait for the write").isEqualTo(waiting);
      writes.add(new Write(
          persist,
          state.currentTerm,
          String.valueOf(state.votedFor),
          List.copyOf(memory),
          waiting));
      waiting = new ArrayList<>();
    }

    /** Completes some writes, but reports only the last of them. */
    private void complete(int count) {
      long sequence = 0;
      for (int i = 0; i < count && !writes.isEmpty(); i++) {
        Write write = writes.remove();
        carryOut(write.persist);
        assertThat(disk).as("log on the disk after %s", write.persist).isEqualTo(write.log);
        assertThat(diskState.term()).isEqualTo(write.term);
        assertThat(String.valueOf(diskState.votedFor())).isEqualTo(write.vote);
        assertThat(diskState.appliedIndex())
            .as("D9: applied index on the disk")
            .isLessThanOrEqualTo(disk.size());
        sent.addAll(write.waiting);
        sequence = write.persist.sequence();
      }
      if (sequence > 0) {
        state.persistence.onPersisted(sequence);
      }
    }

    private void carryOut(Effect.Persist persist) {
      if (persist.hardState() != null) {
        diskState = persist.hardState();
      }
      List<LogEntry> after = new ArrayList<>(disk);
      if (persist.truncateFrom() > 0) {
        assertThat(persist.truncateFrom())
            .as("D6: first index to remove from the disk")
            .isLessThanOrEqualTo(disk.size());
        after = after.subList(0, (int) persist.truncateFrom() - 1);
      }
      for (LogEntry entry : persist.entries()) {
        assertThat(entry.index()).as("next index on the disk").isEqualTo(after.size() + 1);
        after.add(entry);
      }
      disk = after;
    }

    private void check() {
      long durable = state.persistence.durableIndex();
      assertThat(durable).isLessThanOrEqualTo(memory.size());
      assertThat(memory.subList(0, (int) durable))
          .as("D4: entries that count as durable, up to index %d", durable)
          .isEqualTo(disk.subList(0, (int) Math.min(durable, disk.size())));
      if (state.persistence.isDurable(state)) {
        assertThat(diskState.term()).isEqualTo(state.currentTerm);
        assertThat(diskState.votedFor()).isEqualTo(state.votedFor);
      }
    }
  }

  @Property(seed = "1", edgeCases = EdgeCasesMode.NONE)
  @Label("D1 to D7, D9: a server knows what is on its disk, and sends no promise too early")
  void knowsWhatIsOnTheDisk(@ForAll("steps") List<Step> steps) {
    Run run = new Run();
    steps.forEach(run::step);

    // After all writes, every entry is durable, and each message has left once and in order.
    run.flush();
    run.complete(Integer.MAX_VALUE);
    run.check();
    assertThat(run.state.persistence.durableIndex()).isEqualTo(run.memory.size());
    assertThat(run.disk).isEqualTo(run.memory);
    assertThat(run.state.persistence.isDurable(run.state)).isTrue();
    assertThat(run.sent)
        .hasSize(run.promiseCount)
        .isSortedAccordingTo((one, other) -> Long.compare(one.term(), other.term()));
    assertThat(run.state.persistence.next(run.state))
        .as("a write without any content")
        .isNull();
  }

  @Property(seed = "1", edgeCases = EdgeCasesMode.NONE)
  @Label(
      "a truncation or a snapshot takes back the acknowledgements of the entries that it removes")
  void acknowledgesNoRemovedEntry(
      @ForAll("steps") List<Step> steps, @ForAll int place, @ForAll boolean installs) {
    Run run = new Run();
    steps.forEach(run::step);
    run.append();
    NodeState state = run.state;
    long last = state.log.lastIndex();
    long index = last - Math.floorMod(place, last - state.commitIndex);
    long kept = installs ? index : index - 1;
    List<Message> expected = new ArrayList<>(run.waiting);
    for (long match = 1; match <= last; match++) {
      Message accepted = new AppendEntriesResponse(
          LogId.FIRST, SELF, OTHER, 1, 1, 0, new Accepted(match), 0, FollowerReport.NONE);
      state.persistence.promise(accepted);
      if (match <= kept) {
        expected.add(accepted);
      }
    }

    state.enterTerm(state.currentTerm + 2);
    if (installs) {
      SnapshotMetadata snapshot =
          new SnapshotMetadata(new EntryId(index, state.currentTerm), state.configuration(), 0);
      state.log.install(snapshot);
      state.persistence.install(snapshot);
    } else {
      state.log.truncateFrom(index);
      state.persistence.truncate(index);
    }

    run.writes.forEach(write -> state.persistence.onPersisted(write.persist.sequence()));
    assertThat(state.persistence.durableIndex()).isLessThan(index);
    assertThat(state.persistence.next(state))
        .extracting(Effect.Persist::thenSend)
        .isEqualTo(expected);
  }
}
