// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.formats;

import static io.quorate.structures.formats.Transcript.hex;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Command.Acquire;
import io.quorate.structures.state.Command.Add;
import io.quorate.structures.state.Command.Assign;
import io.quorate.structures.state.Command.Renewal;
import io.quorate.structures.state.Condition;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.Limits;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.MapKey;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.Result.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Writes the {@link Transcript} of version 1 for {@code .ci/freeze-release}. */
class StructuresFormatsWriter {
  private static final LockName LOCK = new LockName(false, "invoices");
  private static final LockName ELECTION = new LockName(true, "invoices");
  private static final ClaimId HOLDER = new ClaimId(-7, 1);
  private static final ClaimId WAITER = new ClaimId(Long.MAX_VALUE, 2);
  private static final ClaimId LAST_WAITER = new ClaimId(3, 300);
  private static final ClaimId CANCELLED = new ClaimId(3, 301);
  private static final List<String> KEYS = List.of("kept", "expiring", "removed", "schlüssel 🔑");

  private final Transcript transcript = new Transcript();
  private final List<String> lines = new ArrayList<>();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private long term = 1;

  @Test
  void write() throws IOException {
    apply(Status.YES, new Command.SetLimits(new Limits(10, 2, 3, 4, 5_000)));
    long fence = takeLocks();
    count(fence);
    fillMap(fence);
    snapshot();

    // These results depend on parts of the snapshot that no question shows.
    apply(Status.NO, new Acquire(CANCELLED, new LockName(false, "free"), 1_000, true, ""));
    apply(Status.OVER_LIMIT, new Acquire(new ClaimId(9, 9), LOCK, 1_000, true, ""));
    apply(Status.OVER_LIMIT, new Add("fourth", 1, 0));
    apply(Status.OVER_LIMIT, write("kept", Condition.ALWAYS, "x".repeat(5_000), 0, 0));
    apply(Status.YES, new Command.Release(HOLDER));
    apply(Status.STALE_FENCE, new Add("orders", 1, fence));
    apply(Status.NO, new Command.Release(HOLDER));
    term = 1L << 60; // An operator has named the highest token.
    apply(Status.YES, write("kept", Condition.PRESENT, "after a repair", 0, 0));
    snapshot();
    for (int timers = 0; transcript.machine.nextDeadline() != null; timers++) {
      assertThat(timers).isLessThan(20);
      run("time " + transcript.machine.nextDeadline());
      ask();
    }
    snapshot();
    Files.write(Transcript.FILE.draft(), lines);
  }

  /** Leaves a holder, two waiters, a leader and a cancelled claim. Returns the holder's token. */
  private long takeLocks() {
    long fence = apply(Status.YES, new Acquire(HOLDER, LOCK, 60_000, false, "")).number();
    apply(Status.NO, new Acquire(new ClaimId(5, 5), LOCK, 60_000, false, ""));
    apply(Status.QUEUED, new Acquire(WAITER, LOCK, 70_000, true, ""));
    apply(Status.QUEUED, new Acquire(LAST_WAITER, LOCK, 80_000, true, ""));
    apply(Status.YES, new Acquire(new ClaimId(4, 1), ELECTION, 3_600_000, true, "candidate a"));
    apply(Status.YES, new Command.Cancel(CANCELLED.owner(), List.of(CANCELLED.number(), 302L)));
    List<Renewal> claims = List.of(new Renewal(HOLDER.number(), fence), new Renewal(99, 0));
    apply(Status.YES, new Command.Renew(HOLDER.owner(), 90_000, claims));
    return fence;
  }

  private void count(long fence) {
    apply(Status.YES, new Add("orders", 42, 0));
    apply(Status.YES, new Add("orders", -2, fence));
    apply(Status.YES, new Assign("least", null, Long.MIN_VALUE, 0));
    apply(Status.NO, new Assign("orders", 1L, 2, 0));
    apply(Status.YES, new Assign("third", 0L, 3, fence));
  }

  private void fillMap(long fence) {
    apply(Status.YES, write("kept", Condition.ABSENT, "first", 0, 0));
    apply(Status.NO, write("kept", Condition.ABSENT, "second", 0, 0));
    apply(Status.YES, write("kept", Condition.hasValue(Bytes.utf8("first")), "third", 0, fence));
    long version = transcript.machine.answer(new Question.Lookup(key("kept"))).number();
    apply(Status.YES, write("kept", Condition.hasVersion(version), "value", 0, 0));
    apply(Status.YES, write("expiring", Condition.ALWAYS, "", 30_000, 0));
    apply(Status.YES, write("removed", Condition.ALWAYS, "gone", 0, 0));
    apply(Status.YES, write("removed", Condition.PRESENT, null, 0, 0));
    apply(Status.YES, write(KEYS.get(3), Condition.ALWAYS, "ü".repeat(100), 0, 0));
  }

  private static MapKey key(String key) {
    return new MapKey("settings", key);
  }

  private static Command write(
      String key, Condition condition, @Nullable String value, long ttlMillis, long fence) {
    Bytes bytes = value == null ? null : Bytes.utf8(value);
    return new Command.Write(key(key), condition, bytes, ttlMillis, fence == 0, fence);
  }

  private Result apply(Status expected, Command command) {
    now = now.plusMillis(lines.size() % 2); // Some entries share a time.
    String outcome = run("apply " + term + " " + now + " " + hex(Formats.COMMANDS.encode(command)));
    Result result = Formats.RESULTS.decode(Transcript.bytes(outcome.split(" ", -1)[0]));
    assertThat(result.status()).as("%s", command).isEqualTo(expected);
    return result;
  }

  private void snapshot() throws IOException {
    run("snapshot " + hex(transcript.snapshot()));
    ask();
  }

  private void ask() {
    List<Question> questions = new ArrayList<>(List.of(
        new Question.Holder(LOCK),
        new Question.Holder(ELECTION),
        new Question.QueueLength(LOCK),
        new Question.CounterValue("orders"),
        new Question.CounterValue("least"),
        new Question.Contains(key("expiring")),
        new Question.Size("settings"),
        new Question.Keys("settings", "f", 10)));
    List.of(HOLDER, WAITER, LAST_WAITER).forEach(id -> questions.add(new Question.ClaimState(id)));
    KEYS.forEach(name -> questions.add(new Question.Lookup(key(name))));
    questions.forEach(question -> run("read " + hex(Formats.READ.question().encode(question))));
    var watch = new Question.Watch(new Question.QueueLength(LOCK), 2);
    run("watch " + hex(Formats.WATCH.question().encode(watch)));
  }

  private String run(String step) {
    String outcome = transcript.run(step);
    lines.add(step + Transcript.ARROW + outcome);
    return outcome;
  }
}
