// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.formats;

import static io.quorate.structures.formats.Transcript.hex;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Command.Acquire;
import io.quorate.structures.state.Command.Detach;
import io.quorate.structures.state.Command.Expire;
import io.quorate.structures.state.Command.Expiry;
import io.quorate.structures.state.Command.ReleaseHandle;
import io.quorate.structures.state.Command.Renew;
import io.quorate.structures.state.Command.RenewHandle;
import io.quorate.structures.state.Command.Renewal;
import io.quorate.structures.state.Condition;
import io.quorate.structures.state.Formats;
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
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Writes the {@link Transcript} of a group that rises to versions 2 and 3, for
 * {@code .ci/freeze-release}.
 */
class Version2FormatsWriter {
  static final LockName LOCK = new LockName(false, "invoices");
  static final LockName REGISTRATION = LockName.ofRegistration(6, 1);
  static final ClaimId HOLDER = new ClaimId(-7, 1);
  static final ClaimId WAITER = new ClaimId(Long.MAX_VALUE, 2);
  static final ClaimId HANDLE = new ClaimId(3, 300);
  static final ClaimId RELEASED = new ClaimId(3, 301);
  static final ClaimId LEADER = new ClaimId(4, 1);

  /** A waiter of version 1 that never renews its lease, and so keeps its deadline. */
  private static final ClaimId OLD_WAITER = new ClaimId(5, 5);

  private static final long YEAR_MILLIS = 365 * 86_400_000L;

  private final Transcript transcript = new Transcript();
  private final List<String> lines = new ArrayList<>();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private int version = 1;

  @Test
  void write() throws IOException {
    long fence = apply(Status.YES, new Acquire(HOLDER, LOCK, 60_000, false, "")).number();
    apply(Status.QUEUED, new Acquire(OLD_WAITER, LOCK, 70_000, true, ""));
    apply(Status.OLD_VERSION, new Detach(HOLDER, fence, 1_000));

    version = 2;
    apply(Status.YES, renew(HOLDER, fence, 90_000));
    apply(Status.QUEUED, new Acquire(WAITER, LOCK, 80_000, true, ""));
    apply(Status.YES, new Acquire(LEADER, new LockName(true, "invoices"), 3_600_000, true, "a"));
    long handle = takeHandle(HANDLE, "export");
    long released = takeHandle(RELEASED, "report");
    apply(Status.YES, new ReleaseHandle("report", released, 5_000));
    snapshot();

    useHandles(handle, released);
    expireLeases(fence);
    snapshot();
    expireInSteps();
    useVersion3();
    register();
    followChanges();
    Files.write(Transcript.OF_VERSION_2.draft(), lines);
  }

  private long takeHandle(ClaimId id, String name) {
    LockName lock = new LockName(false, name);
    long fence = apply(Status.YES, new Acquire(id, lock, 60_000, false, "")).number();
    apply(Status.NO, new Detach(id, fence + 1, YEAR_MILLIS));
    apply(Status.YES, new Detach(id, fence, YEAR_MILLIS));
    return fence;
  }

  /** These results depend on the kinds of the claims in the snapshot, which no question shows. */
  private void useHandles(long handle, long released) {
    apply(Status.NO, new RenewHandle("report", released, 1_000));
    apply(Status.NO, new RenewHandle("export", handle + 1, 1_000));
    apply(Status.YES, new RenewHandle("export", handle, 1_000));
    apply(Status.YES, renew(HANDLE, handle, 60_000)); // A late renewal of the process is ignored.
    apply(Status.YES, new Expire(List.of(new Expiry(HANDLE, 3, 600_000))));
    apply(Status.YES, new Command.Add("exports", 1, handle));
    apply(Status.YES, new ReleaseHandle("export", handle, 0));
    apply(Status.NO, new ReleaseHandle("export", handle, 0));
    apply(Status.STALE_FENCE, new Command.Add("exports", 1, handle));
  }

  /** The time of entries ends only the claim of version 1, and an old stamp ends none. */
  private void expireLeases(long fence) {
    apply(Status.NO, new ReleaseHandle(LOCK.name(), fence, 0));
    apply(Status.YES, renew(HOLDER, fence, 1_000));
    apply(Status.YES, new Expire(List.of(new Expiry(HOLDER, 1, 0))));
    passTo(now.plusSeconds(86_400));
    assertThat(read(new Question.Holder(LOCK)).number()).isEqualTo(fence);
    assertThat(read(new Question.QueueLength(LOCK)).number()).isOne();
    apply(Status.YES, new Expire(List.of(new Expiry(HOLDER, 2, 0), new Expiry(RELEASED, 2, 0))));
    assertThat(read(new Question.ClaimState(WAITER)).number()).isGreaterThan(fence);
  }

  /** Takes a snapshot in the pause between two steps. */
  private void expireInSteps() throws IOException {
    run("fill 1 " + now + " " + version + " 1003");
    passTo(now.plusSeconds(1));
    snapshot();
    assertThat(read(new Question.Size(Transcript.CACHE)).number()).isEqualTo(3);
    apply(Status.YES, write(Transcript.cached(1002), Condition.ABSENT, "after its expiry"));
    passTo(now.plusMillis(10));
    assertThat(read(new Question.Size(Transcript.CACHE)).number()).isEqualTo(3);
    passTo(now.plusMillis(10));
    assertThat(read(new Question.Size(Transcript.CACHE)).number()).isOne();
  }

  private void useVersion3() throws IOException {
    version = 3;
    long fence = takeHandle(HANDLE, "export");
    apply(
        Status.YES,
        new Command.RenewHandles(
            HANDLE.owner(),
            1_000,
            List.of(new Renewal(HANDLE.number(), fence), new Renewal(1, 1))));
    Command.WriteAll both = new Command.WriteAll(
        "services",
        List.of(
            new Command.Step("a", Condition.ABSENT, true, Bytes.utf8("1")),
            new Command.Step("b", Condition.ALWAYS, true, Bytes.utf8("2"))),
        0,
        fence);
    apply(Status.YES, new Command.Owned(fence, both));
    apply(Status.NO, both);
    snapshot();
    read(new Question.Holders(false, "", 10));
    read(new Question.HolderDetails(LOCK));
    apply(Status.YES, write(new MapKey("services", "a"), Condition.PRESENT, "3"));
    apply(Status.YES, new ReleaseHandle("export", fence, 5_000));
    read(new Question.Holders(false, "", 1));
    orphanInSteps(fence);
    read(new Question.EndedTokens(List.of(fence)));
    read(new Question.AllEntries("services", ""));
  }

  /**
   * Ends the owner of more entries than one step removes, and takes a snapshot between the steps.
   */
  private void orphanInSteps(long owner) throws IOException {
    for (int from = 0; from < 1024; from += 128) {
      List<Command.Step> steps = IntStream.range(from, from + 128)
          .mapToObj(i ->
              new Command.Step(Transcript.cached(i).key(), Condition.ALWAYS, true, Bytes.EMPTY))
          .toList();
      apply(
          Status.YES,
          new Command.Owned(owner, new Command.WriteAll(Transcript.CACHE, steps, 0, 0)));
    }
    apply(Status.YES, new Command.RevokeHandle("export", owner));
    snapshot();
    assertThat(read(new Question.Size(Transcript.CACHE)).number()).isEqualTo(24);
    apply(Status.YES, new Expire(List.of(new Expiry(new ClaimId(0, 0), 0, 0))));
    assertThat(read(new Question.Size(Transcript.CACHE)).number()).isZero();
  }

  /** Takes a snapshot with a registered entry, and then lets its lease expire. */
  private void register() throws IOException {
    ClaimId id = new ClaimId(6, 1);
    long owner =
        apply(Status.YES, new Acquire(id, REGISTRATION, 15_000, false, "")).number();
    var step = new Command.Step("a", Condition.ABSENT, true, Bytes.utf8("alpha:80"));
    apply(
        Status.YES,
        new Command.Owned(owner, new Command.WriteAll("registry", List.of(step), 0, 0)));
    apply(Status.YES, renew(id, owner, 15_000));
    snapshot();
    assertThat(read(new Question.Size("registry")).number()).isOne();
    apply(Status.YES, new Expire(List.of(new Expiry(id, 2, 0))));
    assertThat(read(new Question.Size("registry")).number()).isZero();
  }

  /** No snapshot may follow, because a server forgets the changes when it restores one. */
  private void followChanges() {
    MapKey first = new MapKey("settings", "a/first");
    apply(Status.YES, write(first, Condition.ALWAYS, "1"));
    long cursor = read(new Question.Changes("settings", "a/", -1)).number();
    watch(new Question.Changes("settings", "a/", cursor), cursor);
    apply(Status.YES, write(new MapKey("settings", "a/🔑"), Condition.ALWAYS, "2"));
    apply(Status.YES, write(new MapKey("settings", "b"), Condition.ALWAYS, "3"));
    watch(new Question.Entries("settings", "a/", ""), -1);
    read(new Question.Entries("settings", "a/", first.key()));
    apply(Status.YES, write(first, Condition.PRESENT, null));
    watch(new Question.Changes("settings", "a/", cursor), cursor);
  }

  private static Command renew(ClaimId id, long fence, long leaseMillis) {
    return new Renew(id.owner(), leaseMillis, List.of(new Renewal(id.number(), fence)));
  }

  private static Command write(MapKey key, Condition condition, @Nullable String value) {
    return new Command.Write(key, condition, value == null ? null : Bytes.utf8(value), 0, true, 0);
  }

  private Result apply(Status expected, Command command) {
    now = now.plusMillis(1);
    Result result = resultIn(
        run("apply 1 " + now + " " + version + " " + hex(Formats.COMMANDS.encode(command))));
    assertThat(result.status()).as("%s", command).isEqualTo(expected);
    return result;
  }

  private void passTo(Instant time) {
    now = time;
    run("time " + now);
  }

  private void snapshot() throws IOException {
    run("snapshot " + hex(transcript.snapshot()));
    for (ClaimId id : List.of(HOLDER, OLD_WAITER, WAITER, HANDLE, RELEASED, LEADER)) {
      read(new Question.ClaimState(id));
    }
  }

  private Result read(Question question) {
    return resultIn(run("read " + hex(Formats.READ.question().encode(question))));
  }

  private void watch(Question question, long known) {
    run("watch " + hex(Formats.WATCH.question().encode(new Question.Watch(question, known))));
  }

  private static Result resultIn(String outcome) {
    return Formats.RESULTS.decode(Transcript.bytes(outcome.split(" ", -1)[0]));
  }

  private String run(String step) {
    String outcome = transcript.run(step);
    lines.add(step + Transcript.ARROW + outcome);
    return outcome;
  }
}
