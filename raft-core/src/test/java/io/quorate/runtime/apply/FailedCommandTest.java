// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.CommandDecision;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.NodeStoppedException;
import io.quorate.NotLeaderException;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftConfig;
import io.quorate.ReadConsistency;
import io.quorate.Recovery;
import io.quorate.StateMachine;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import io.quorate.runtime.start.StartMode;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Commands that the state machine cannot apply, on one server. */
class FailedCommandTest {
  /** An exception whose message cannot be read. */
  private static final class Unprintable extends RuntimeException {
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage() {
      throw new IllegalStateException("no message");
    }
  }

  /** Keeps all commands except those that name an exception, which it throws. */
  private static final class Picky implements StateMachine<String, String> {
    final List<String> applied = new ArrayList<>();

    @Override
    public void validate(String command) {
      if (command.equals("invalid")) {
        throw new IllegalArgumentException("refused");
      } else if (command.equals("invalid and unprintable")) {
        throw new Unprintable();
      }
    }

    @Override
    public String apply(Entry<String> entry) {
      switch (entry.command()) {
        case "bad" -> throw new IllegalStateException("cannot");
        case "unprintable" -> throw new Unprintable();
        case "disk" -> throw new UncheckedIOException(new IOException("no space"));
        case "memory" -> throw new OutOfMemoryError("Java heap space");
        default -> applied.add(entry.command());
      }
      return entry.command() + " done";
    }
  }

  private final Picky machine = new Picky();

  /** A leader whose log begins with a no-op and the number of the cluster. */
  private SteppedNode single() {
    return new SteppedNode(
            CONFIG,
            FaultyStorage.inMemory(),
            new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A))),
            machine)
        .leading();
  }

  @Test
  @DisplayName("the caller learns the exception, and later commands are applied (C11)")
  void failsForItsCaller() {
    SteppedNode node = single();
    TrackedRequest<Applied<String>> good = node.propose("good");
    TrackedRequest<Applied<String>> bad = node.propose("bad");
    TrackedRequest<Applied<String>> unprintable = node.propose("unprintable");
    TrackedRequest<Applied<String>> behind = node.propose("behind");
    TrackedRequest<Integer> read = node.read();
    node.workers.runAll();

    assertThat(good.result().index()).isEqualTo(3);
    assertThat(bad.failure())
        .isInstanceOf(CommandFailedException.class)
        .hasMessageEndingWith("IllegalStateException: cannot")
        .hasCauseInstanceOf(IllegalStateException.class);
    assertThat(unprintable.failure())
        .isInstanceOf(CommandFailedException.class)
        .hasMessageContaining("Unprintable")
        .hasCauseInstanceOf(Unprintable.class);
    assertThat(behind.result().result()).isEqualTo("behind done");
    assertThat(read.future()).isCompleted();
    assertThat(machine.applied).containsExactly("good", "behind");
    assertThat(node.node.status().role()).isEqualTo(RaftRole.LEADER);
  }

  @Test
  @DisplayName("a command that validate refuses does not reach the log")
  void refused() {
    SteppedNode node = single();
    TrackedRequest<Applied<String>> invalid = node.propose("invalid");
    TrackedRequest<Applied<String>> unprintable = node.propose("invalid and unprintable");
    node.workers.runAll();

    assertThat(unprintable.failure())
        .isInstanceOf(CommandFailedException.class)
        .hasMessageContaining("Unprintable")
        .hasCauseInstanceOf(Unprintable.class);
    assertThat(invalid.failure())
        .isInstanceOf(CommandFailedException.class)
        .hasMessageEndingWith("IllegalArgumentException: refused")
        .hasCauseInstanceOf(IllegalArgumentException.class);
    assertThat(node.node.status().lastIndex()).isEqualTo(2);
  }

  @Test
  @DisplayName("validate sees the proposed command, even if the codec makes a valid one out of it")
  void refusedBeforeEncoding() {
    Codec<String> codec = Codec.of(Bytes::utf8, bytes -> bytes.toUtf8().replace("invalid", "x"));
    SteppedNode node = new SteppedNode(codec, machine).leading();
    TrackedRequest<Applied<String>> invalid = node.propose("invalid");
    node.workers.runAll();

    assertThat(invalid.failure()).hasMessageEndingWith("refused");
    assertThat(node.node.status().lastIndex()).isEqualTo(2);
  }

  @Test
  @DisplayName("a command that is too large counts as refused too")
  void tooLarge() {
    RaftConfig small = CONFIG.toBuilder().maxCommandBytes(10).build();
    SteppedNode node = new SteppedNode(
            small,
            FaultyStorage.inMemory(),
            new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A))),
            machine)
        .leading();
    TrackedRequest<Applied<String>> large = node.propose("eleven long");
    node.workers.runAll();

    assertThat(large.failure())
        .isInstanceOf(CommandFailedException.class)
        .hasMessageContaining("11 bytes");
    assertThat(node.node.status().lastIndex()).isEqualTo(2);
  }

  @Test
  @DisplayName("a command that the codec cannot read back does not reach the log")
  void undecodable() {
    SteppedNode node = new SteppedNode(Codec.of(Bytes::utf8, bytes -> {
          throw new IllegalStateException("broken codec");
        }))
        .leading();
    TrackedRequest<Applied<String>> proposal = node.propose("x");
    node.workers.runAll();

    assertThat(proposal.failure())
        .isInstanceOf(CommandFailedException.class)
        .hasMessageEndingWith("broken codec");
    assertThat(node.node.status().lastIndex()).isEqualTo(2);
  }

  @Test
  @DisplayName(
      "the server stops after an Error or a failed disk, because the command did not cause it")
  void brokenServer() {
    for (String command : List.of("disk", "memory")) {
      SteppedNode node = single();
      TrackedRequest<Applied<String>> proposal = node.propose(command);
      TrackedRequest<Applied<String>> behind = node.propose("behind");
      node.workers.runAll();
      TrackedRequest<Applied<String>> later = node.propose("later");
      node.workers.runAll();

      assertThat(proposal.failure()).isInstanceOf(OutcomeUnknownException.class);
      assertThat(behind.failure()).isInstanceOf(OutcomeUnknownException.class);
      assertThat(later.failure()).isInstanceOf(NodeStoppedException.class);
      assertThat(node.node.status().stopReason()).contains("index 3").doesNotContain("Recovery");
      assertThat(machine.applied).doesNotContain("behind");
    }
  }

  @Test
  @DisplayName("Recovery.skip helps if a server stops at the same entry after a restart")
  void brokenAgain() throws IOException {
    SteppedNode node = single();
    node.propose("memory");
    node.workers.runAll();
    node.node.close();
    SteppedNode again = new SteppedNode(CONFIG, node.storage, new StartMode.Restart(), machine);
    again.workers.pass(CONFIG.electionTimeout().multipliedBy(3).toNanos());

    assertThat(again.node.status().stopReason()).contains("index 3").contains("Recovery.skip");
    assertThat(again.node.health().findings().toString())
        .contains("\"A poison command stops a server\" in docs/operate/recovery.md");
    again.node.close();

    Recovery.skip(node.storage, 3);
    SteppedNode skipping =
        new SteppedNode(CONFIG, node.storage, new StartMode.Restart(), machine).leading();
    TrackedRequest<Applied<String>> next = skipping.propose("next");
    skipping.workers.runAll();

    assertThat(next.result().result()).isEqualTo("next done");
    assertThat(machine.applied).containsExactly("next");
    assertThatThrownBy(() -> Recovery.skip(node.storage, 1)).hasMessageContaining("not a command");
  }

  @Test
  @DisplayName("a repaired release applies a skipped command that other servers have applied")
  void skippedButAppliedByOthers() throws IOException {
    SteppedNode node = single();
    node.propose("memory");
    node.workers.runAll();
    node.node.close();
    Recovery.skip(node.storage, 3);
    RecoveredLog log = node.storage.recover(GroupId.FIRST).orElseThrow();
    Bytes outcome = new CommandOutcome(3, false, "").toBytes();
    node.storage.write(List.of(new LogWrite(
        GroupId.FIRST,
        null,
        null,
        0,
        List.of(new LogEntry(4, log.hardState().term(), EntryKind.OUTCOME, outcome)))));

    List<String> applied = new ArrayList<>();
    StateMachine<String, String> repaired = entry -> {
      applied.add(entry.command());
      return "done";
    };
    SteppedNode again =
        new SteppedNode(CONFIG, node.storage, new StartMode.Restart(), repaired).leading();
    again.workers.runAll();

    assertThat(again.node.status().stopReason()).isNull();
    assertThat(applied).containsExactly("memory");
  }

  @Test
  @DisplayName("the server answers no read while the outcome of a failed command is open")
  void readsWait() {
    RaftConfig shortStall =
        CONFIG.toBuilder().maxApplyStall(CONFIG.electionTimeout()).build();
    SteppedNode node = new SteppedNode(
            shortStall,
            FaultyStorage.inMemory(),
            new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A, B, C))),
            machine)
        .leading();
    machine.applied.clear();
    node.workers.runAll();
    node.acknowledge();
    node.workers.runAll();
    TrackedRequest<Applied<String>> bad = node.propose("bad");
    node.workers.runAll();
    node.acknowledge();
    node.workers.runAll();
    TrackedRequest<Integer> read =
        SteppedNode.track("a read", node.node.read(machine.applied::size, ReadConsistency.LOCAL));
    node.workers.runAll();
    assertThat(bad.future()).isNotDone();
    assertThat(read.future()).isNotDone();

    // The other servers answer, but do not report the command. In the end the leader decides alone.
    long beats = shortStall.maxApplyStall().dividedBy(CONFIG.heartbeatInterval()) + 2;
    for (int i = 0; i < beats; i++) {
      node.workers.pass(CONFIG.heartbeatInterval().toNanos());
      node.acknowledge();
    }
    node.workers.runAll();
    assertThat(bad.failure()).hasMessageEndingWith("cannot");
    assertThat(read.result()).isZero();
  }

  @Test
  @DisplayName("requests for a snapshot do not wait for ever for the outcome of a failed command")
  void snapshotRequestsEnd() {
    SteppedNode node = follower();
    node.workers.hold("apply");
    TrackedRequest<?> before = SteppedNode.track("a snapshot", node.node.snapshot());
    node.workers.runAll();
    node.append(B, 1, EntryId.NONE, 1, new LogEntry(1, 1, EntryKind.COMMAND, Bytes.utf8("bad")));
    node.workers.runAll();
    node.workers.release("apply");
    node.workers.runAll();
    TrackedRequest<?> behind = SteppedNode.track("a snapshot", node.node.snapshot());
    node.workers.pass(Duration.ofSeconds(2).toNanos());
    node.workers.runAll();
    TrackedRequest<?> late = SteppedNode.track("a snapshot", node.node.snapshot());
    node.workers.runAll();

    assertThat(List.of(before, behind, late))
        .allSatisfy(request -> assertThat(request.failure())
            .hasMessageContaining("the outcome of a failed command is open"));
  }

  @Test
  @DisplayName(
      "a snapshot is attempted between failed commands that follow each other without a pause")
  void snapshotBetweenFailures() {
    SteppedNode node = follower();
    LogEntry first = new LogEntry(1, 1, EntryKind.COMMAND, Bytes.utf8("bad"));
    LogEntry second = new LogEntry(2, 1, EntryKind.COMMAND, Bytes.utf8("bad"));
    node.append(B, 1, EntryId.NONE, 1, first, second);
    node.workers.runAll();
    TrackedRequest<?> snapshot = SteppedNode.track("a snapshot", node.node.snapshot());
    node.workers.runAll();
    Bytes outcome = new CommandOutcome(1, true, "cannot").toBytes();
    node.append(B, 1, new EntryId(2, 1), 3, new LogEntry(3, 1, EntryKind.OUTCOME, outcome));
    node.workers.runAll();

    assertThat(node.node.status().lastApplied()).isEqualTo(1);
    assertThat(snapshot.failure()).as("the attempt").hasMessageContaining("snapshot");
  }

  @Test
  @DisplayName("C11: the health names an undecided command, and an operator can decide it")
  void undecided() {
    SteppedNode node = follower();
    node.append(B, 1, EntryId.NONE, 1, new LogEntry(1, 1, EntryKind.COMMAND, Bytes.utf8("bad")));
    node.workers.runAll();
    assertThat(decide(node, 1).failure()).isInstanceOf(NotLeaderException.class);
    node.leading();
    long beats = Duration.ofSeconds(12).dividedBy(CONFIG.heartbeatInterval());
    for (int i = 0; i < beats; i++) {
      node.acknowledge();
      node.workers.pass(CONFIG.heartbeatInterval().toNanos());
    }

    assertThat(node.node.health().findings())
        .filteredOn(finding -> finding.kind().equals("undecided-command"))
        .singleElement()
        .asString()
        .contains("entry 1 (", "cannot", "waits for b and c");
    assertThat(decide(node, 2).failure()).isInstanceOf(IllegalArgumentException.class);
    TrackedRequest<Long> decision = decide(node, 1);
    node.acknowledge();
    node.workers.runAll();
    assertThat(decision.result()).isOne();
    assertThat(node.node.status().lastApplied()).isEqualTo(node.node.status().commitIndex());
  }

  private static TrackedRequest<Long> decide(SteppedNode node, long index) {
    TrackedRequest<Long> request =
        SteppedNode.track("a decision", node.node.decideCommand(index, CommandDecision.FAILED));
    node.workers.runAll();
    return request;
  }

  private SteppedNode follower() {
    return new SteppedNode(
        CONFIG,
        FaultyStorage.inMemory(),
        new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A, B, C))),
        machine);
  }
}
