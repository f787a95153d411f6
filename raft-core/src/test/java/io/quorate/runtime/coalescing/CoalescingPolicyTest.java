// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.coalescing;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.core.api.Effect;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.CheckMessage.CommitDelay;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.SteppedServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that follows b in many groups. The tests look at the first group. */
@Tag("slow")
class CoalescingPolicyTest {
  private static final int MANY = 16;
  private static final long MILLI = Duration.ofMillis(1).toNanos();
  private static final long DELAY = 50 * MILLI;

  private final List<String> applied = new ArrayList<>();
  private SteppedServer server;
  private RaftNode<String, String> node;
  private long last;

  @BeforeEach
  void start() throws IOException {
    server = new SteppedServer(64 << 20);
    server.workers.beLazy();
    node = server.start(0, entry -> String.valueOf(applied.add(entry.command())), A, B);
    for (int group = 1; group < MANY; group++) {
      server.start(group, Entry::command, A, B);
    }
    // A node that hears its first leader reads once, and that read waits too.
    server.transport.deliver(
        new AppendEntries(LogId.FIRST, B, A, 1, 1, EntryId.NONE, List.of(), 0, 0));
    server.workers.runAll();
    for (Message message : server.transport.takeSent()) {
      if (message instanceof ReadIndex question) {
        long request = question.request();
        server.transport.deliver(new ReadIndexResponse(LogId.FIRST, B, A, 1, request, 0));
      }
    }
    server.workers.pass(10 * DELAY);
  }

  /** Sends some groups an entry, which commits the one before it. */
  private void append(int groups, int times) {
    for (int i = 0; i < times; i++) {
      EntryId previous = last == 0 ? EntryId.NONE : new EntryId(last, 1);
      List<LogEntry> entries = List.of(new LogEntry(++last, 1, EntryKind.COMMAND, Bytes.utf8("x")));
      for (int group = 0; group < groups; group++) {
        LogId log = new LogId(new GroupId(group), Fork.NONE);
        server.transport.deliver(
            new AppendEntries(log, B, A, 1, 1, previous, entries, last - 1, 0));
      }
      server.workers.pass(5 * MILLI);
    }
  }

  private List<Long> consents() {
    return server.effects.stream()
        .filter(Effect.SendCheck.class::isInstance)
        .map(effect -> ((Effect.SendCheck) effect).message())
        .filter(message -> message.group().equals(GroupId.FIRST))
        .map(message -> ((CommitDelay) message).delayNanos())
        .toList();
  }

  @Test
  void fewerGroupsKeepTheShortDelays() {
    append(MANY - 1, 3);

    assertThat(consents()).isEmpty();
    assertThat(applied).hasSize(2);
  }

  @Test
  void manyGroupsApplyWithinTheLongDelay() {
    append(MANY, 2);
    assertThat(consents()).containsExactly(DELAY);
    assertThat(applied).isEmpty();

    server.workers.pass(DELAY - 5 * MILLI);
    assertThat(applied).hasSize(1);
  }

  @Test
  void aLocalReadSeesAllKnownCommitsAndKeepsTheConsent() {
    append(MANY, 3);
    CompletableFuture<Integer> read = node.read(applied::size, ReadConsistency.LOCAL);
    server.workers.runAll();

    assertThat(read).isCompletedWithValue(2);
    assertThat(consents()).containsExactly(DELAY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"command", "read", "index", "watch", "feed"})
  void aRequestEndsTheDelayForAsLongAsItWaits(String kind) {
    append(MANY, 3);
    Duration timeout = Duration.ofMillis(500);
    CompletableFuture<?> request = switch (kind) {
      case "command" -> node.propose("y", timeout);
      case "read" -> node.read(applied::size, timeout);
      case "index" -> node.read(applied::size, ReadConsistency.atLeast(1_000), timeout);
      case "watch" -> node.readWhen(Optional::empty, timeout);
      default -> node.changes(1_000, timeout);
    };
    server.workers.runAll();
    assertThat(applied).hasSize(2);

    append(MANY, 95);
    assertThat(request).isNotDone();
    assertThat(consents()).containsExactly(DELAY, 0L);

    append(MANY, 60);
    assertThat(consents()).containsExactly(DELAY, 0L, DELAY);
  }

  @Test
  void aFormerLeaderDoesNotAgreeWhileItsCommandsWait() {
    append(MANY, 1);
    server.transport.deliver(new TimeoutNow(LogId.FIRST, B, A, 1));
    server.workers.runAll();
    server.transport.deliver(new RequestVoteResponse(LogId.FIRST, B, A, 2, true, 0));
    server.workers.runAll();
    assertThat(node.status().role()).isEqualTo(RaftRole.LEADER);
    CompletableFuture<?> command = node.propose("y");
    server.workers.runAll();
    server.effects.clear();

    server.transport.deliver(
        new AppendEntries(LogId.FIRST, B, A, 3, 1, EntryId.NONE, List.of(), 0, 0));
    server.workers.runAll();
    assertThat(command).isNotDone();
    assertThat(consents()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"3, 0, false", "4, 0, true", "2, 2000, true"})
  void aCoalescingLeaderAwaitsOnlyFourOrMoreCallers(int callers, long pauseMillis, boolean waits)
      throws IOException {
    RaftNode<String, String> leader = server.lead(MANY, Entry::command);
    server.workers.pass(10 * DELAY);
    append(MANY, 2);
    CompletableFuture<?> first = leader.propose("begins the coalescing");
    server.workers.pass((1 + pauseMillis) * MILLI);
    assertThat(first).isCompleted();
    var together = Stream.generate(() -> leader.propose("x")).limit(callers).toList();
    server.workers.runAll();
    assertThat(together).allMatch(CompletableFuture::isDone);

    CompletableFuture<?> returned = leader.propose("y");
    server.workers.runAll();

    assertThat(returned.isDone()).isEqualTo(!waits);
    server.workers.pass(MILLI);
    assertThat(returned).isCompleted();
  }

  @Test
  void theCoalescingEndsWithTheLoadOfTheOtherGroups() {
    append(MANY, 2);
    append(1, 210);

    assertThat(consents()).containsExactly(DELAY, 0L);
  }
}
