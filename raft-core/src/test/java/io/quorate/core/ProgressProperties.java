// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.log.RaftLog;
import io.quorate.core.progress.Progress;
import io.quorate.core.progress.Progress.Next;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.AppendEntriesResponse.Result;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of a follower. The tests use a simple follower, which is a list of terms, and a
 * network that loses, repeats and reorders messages: R5, R6, R7, R11.
 */
class ProgressProperties {
  private static final NodeId FOLLOWER = NodeId.of("b");
  private static final int WINDOW = 3;
  private static final int BATCH = 2;

  enum Kind {
    FLUSH,
    HEARTBEAT,
    APPEND,
    DELIVER_REQUEST,
    REPEAT_REQUEST,
    LOSE_REQUEST,
    DELIVER_RESPONSE,
    REPEAT_RESPONSE,
    LOSE_RESPONSE
  }

  /** The next step. For a message, the number selects one of those that are on their way. */
  record Step(Kind kind, int number) {}

  @Provide
  static Arbitrary<List<Step>> steps() {
    Arbitrary<Kind> kinds = Arbitraries.frequency(
        Tuple.of(6, Kind.FLUSH),
        Tuple.of(2, Kind.HEARTBEAT),
        Tuple.of(2, Kind.APPEND),
        Tuple.of(5, Kind.DELIVER_REQUEST),
        Tuple.of(1, Kind.REPEAT_REQUEST),
        Tuple.of(1, Kind.LOSE_REQUEST),
        Tuple.of(5, Kind.DELIVER_RESPONSE),
        Tuple.of(1, Kind.REPEAT_RESPONSE),
        Tuple.of(1, Kind.LOSE_RESPONSE));
    return Combinators.combine(kinds, Arbitraries.integers().between(0, 100))
        .as(Step::new)
        .list()
        .ofMaxSize(60);
  }

  /**
   * Two logs that can exist in one cluster, as lists of terms. They begin with the same entries.
   * After these, they have no term in common.
   */
  record Logs(List<Long> leader, List<Long> follower) {}

  @Provide
  static Arbitrary<Logs> logs() {
    Arbitrary<List<Integer>> part = Arbitraries.integers().between(0, 3).list().ofMaxSize(12);
    return Combinators.combine(part, part, part).as((common, leader, follower) -> {
      List<Long> start = rising(List.of(), common, 1);
      // One log has odd terms and the other even ones, because each term has only one leader.
      return new Logs(rising(start, leader, 1), rising(start, follower, 0));
    });
  }

  private static List<Long> rising(List<Long> start, List<Integer> steps, int parity) {
    List<Long> terms = new ArrayList<>(start);
    long floor = start.isEmpty() ? 1 : start.getLast() + 1;
    long term = floor + (floor % 2 == parity ? 0 : 1);
    for (int step : steps) {
      term += step == 3 ? 2 : 0;
      terms.add(term);
    }
    return terms;
  }

  /** An append: the previous entry, and the terms of the new entries. */
  private record Request(EntryId previous, List<Long> terms) {}

  /** Returns a log with one entry of each of these terms. */
  private static RaftLog log(List<Long> terms) {
    RaftLog log = new RaftLog(
        RecoveredLog.bootstrap(ClusterConfiguration.ofVoters(List.of(FOLLOWER))), 1 << 20);
    for (long term : terms) {
      log.append(new LogEntry(log.lastIndex() + 1, term, EntryKind.NO_OP, Bytes.EMPTY));
    }
    return log;
  }

  private static final class Run {
    final List<Long> leaderTerms;
    final List<Long> followerTerms;
    final long leaderTerm;
    final RaftLog log;
    final Progress progress;
    final List<Request> requests = new ArrayList<>();
    final List<Result> responses = new ArrayList<>();
    int newRefusals;

    Run(Logs logs) {
      leaderTerms = new ArrayList<>(logs.leader);
      followerTerms = new ArrayList<>(logs.follower);
      leaderTerm = 1_000;
      log = log(logs.leader);
      progress = new Progress(FOLLOWER, 1, log.lastIndex() + 1, options(), 0);
      append();
    }

    private static CoreOptions options() {
      return CoreOptions.defaults(1_000, 100).with(options -> {
        options.maxInflightAppends = WINDOW;
        options.maxInflightBytes = 1 << 20;
        options.maxBatchEntries = BATCH;
      });
    }

    void step(Step step) {
      switch (step.kind) {
        case FLUSH -> flush();
        case HEARTBEAT -> heartbeat();
        case APPEND -> append();
        case DELIVER_REQUEST -> receive(take(requests, step.number, true));
        case REPEAT_REQUEST -> receive(take(requests, step.number, false));
        case LOSE_REQUEST -> take(requests, step.number, true);
        case DELIVER_RESPONSE -> receiveAnswer(take(responses, step.number, true));
        case REPEAT_RESPONSE -> receiveAnswer(take(responses, step.number, false));
        case LOSE_RESPONSE -> take(responses, step.number, true);
      }
    }

    private static <T> @Nullable T take(List<T> from, int number, boolean remove) {
      if (from.isEmpty()) {
        return null;
      }
      int which = number % from.size();
      return remove ? from.remove(which) : from.get(which);
    }

    void append() {
      log.append(new LogEntry(log.lastIndex() + 1, leaderTerm, EntryKind.NO_OP, Bytes.EMPTY));
      leaderTerms.add(leaderTerm);
    }

    /** Sends the follower everything that it needs now, as a leader does. */
    void flush() {
      Next next = next();
      while (next != Next.NOTHING) {
        switch (next) {
          case ENTRIES -> sendEntries();
          case EMPTY_APPEND -> {
            send(progress.nextIndex() - 1, List.of());
            progress.onSent(List.of(), 0, 0);
          }
          case HEARTBEAT -> {
            send(progress.matchIndex(), List.of());
            progress.onHeartbeatSent(0, 0);
          }
          default -> throw new AssertionError(next + " although all entries are in memory");
        }
        next = next();
      }
    }

    private Next next() {
      return progress.next(log, log.lastIndex(), 0, 0);
    }

    private void sendEntries() {
      List<LogEntry> entries = Objects.requireNonNull(
          log.slice(progress.nextIndex(), log.lastIndex(), BATCH, 1 << 20), "in memory");
      send(progress.nextIndex() - 1, entries.stream().map(LogEntry::term).toList());
      progress.onSent(entries, 0, 0);
    }

    private void heartbeat() {
      progress.requestHeartbeat();
      flush();
    }

    private void send(long previous, List<Long> terms) {
      long term = log.termAt(previous);
      requests.add(new Request(previous == 0 ? EntryId.NONE : new EntryId(previous, term), terms));
    }

    /** Handles a request as the follower in the paper does (figure 2). */
    private void receive(@Nullable Request request) {
      if (request == null) {
        return;
      }
      int previous = (int) request.previous.index();
      boolean matches = previous == 0
          || (previous <= followerTerms.size()
              && followerTerms.get(previous - 1) == request.previous.term());
      if (!matches) {
        int hint = Math.min(previous, followerTerms.size());
        while (hint > 0 && followerTerms.get(hint - 1) > request.previous.term()) {
          hint--;
        }
        responses.add(new Refused(
            request.previous,
            hint == 0 ? EntryId.NONE : new EntryId(hint, followerTerms.get(hint - 1))));
        return;
      }
      for (int i = 0; i < request.terms.size(); i++) {
        int at = previous + i;
        if (at < followerTerms.size() && !followerTerms.get(at).equals(request.terms.get(i))) {
          followerTerms.subList(at, followerTerms.size()).clear();
        }
        if (at == followerTerms.size()) {
          followerTerms.add(request.terms.get(i));
        }
      }
      responses.add(new Accepted(previous + request.terms.size()));
    }

    private void receiveAnswer(@Nullable Result response) {
      if (response == null) {
        return;
      }
      long matchBefore = progress.matchIndex();
      if (response instanceof Refused refused) {
        long nextBefore = progress.nextIndex();
        progress.onRefused(refused, log);
        if (progress.nextIndex() != nextBefore) {
          newRefusals++;
          assertThat(progress.nextIndex())
              .as("R6: next index after a refusal")
              .isLessThanOrEqualTo(refused.previous().index());
        }
      } else if (response instanceof Accepted accepted) {
        progress.onAccepted(accepted.matchIndex(), 0, 0);
      }
      check(matchBefore);
    }

    private void check(long matchBefore) {
      assertThat(progress.matchIndex()).as("R7: match index").isGreaterThanOrEqualTo(matchBefore);
      assertThat(progress.nextIndex()).as("R7: next index").isGreaterThan(progress.matchIndex());
      assertThat(progress.nextIndex()).isLessThanOrEqualTo(log.lastIndex() + 1);
      int match = (int) progress.matchIndex();
      assertThat(followerTerms).hasSizeGreaterThanOrEqualTo(match);
      assertThat(followerTerms.subList(0, match))
          .as("entries that the follower holds according to the leader")
          .isEqualTo(leaderTerms.subList(0, match));
    }

    /** Delivers all messages and sends regular heartbeats until the follower has the whole log. */
    void recover() {
      for (int round = 0; round < 100 && !isUpToDate(); round++) {
        if (round % 5 == 0) {
          heartbeat();
        }
        flush();
        while (!requests.isEmpty()) {
          receive(requests.remove(0));
        }
        while (!responses.isEmpty()) {
          receiveAnswer(responses.remove(0));
        }
      }
    }

    boolean isUpToDate() {
      return progress.matchIndex() == log.lastIndex();
    }
  }

  @Property(seed = "1", edgeCases = EdgeCasesMode.NONE)
  @Label("R6, R7, R11: a follower receives the whole log in spite of network faults")
  void catchesUpInSpiteOfFaults(@ForAll("logs") Logs logs, @ForAll("steps") List<Step> steps) {
    Run run = new Run(logs);
    steps.forEach(run::step);
    run.recover();

    assertThat(run.isUpToDate())
        .as("the follower has caught up after the network has recovered")
        .isTrue();
    assertThat(run.followerTerms).isEqualTo(run.leaderTerms);
    assertThat(run.progress.mode()).isEqualTo("replicate");
    assertThat(run.progress.isPaused()).isFalse();
  }

  @Property(seed = "1", edgeCases = EdgeCasesMode.NONE)
  @Label("R5: a leader finds the matching entry with about one probe for each term")
  void probesOncePerTerm(@ForAll("logs") Logs logs) {
    Run run = new Run(logs);
    long common = 0;
    while (common < Math.min(logs.leader.size(), logs.follower.size())
        && logs.leader.get((int) common).equals(logs.follower.get((int) common))) {
      common++;
    }
    long onlyInFollower = logs.follower.stream().skip(common).distinct().count();
    long onlyInLeader = logs.leader.stream().skip(common).distinct().count();
    run.recover();

    assertThat(run.isUpToDate()).isTrue();
    assertThat((long) run.newRefusals)
        .isLessThanOrEqualTo(Math.min(onlyInFollower, onlyInLeader) + 1);
  }
}
