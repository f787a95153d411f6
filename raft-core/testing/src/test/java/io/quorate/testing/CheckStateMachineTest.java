// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.TimedStateMachine;
import io.quorate.text.SafeLogger;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CheckStateMachineTest {
  enum Bug {
    NONE(""),
    CLOCK("two replicas differ.*changedAt"),
    CLOCK_IN_SECONDS("two replicas differ.*changedAt"),
    LATE_THROW("entry \\d+ \\(-1\\) changes the state before it throws.*jobs"),
    RANDOM_RESULT("different result"),
    SECONDS_IN_RESULT("different result"),
    MISSING_FIELD("after the restore.*changedAt"),
    LIVE_CAPTURE("a capture differs.*jobs"),
    MERGING_RESTORE("replaces an earlier state.*jobs");

    final String message;

    Bug(String message) {
      this.message = message;
    }
  }

  /** A set of jobs. A command adds its job, or removes it if it is there. */
  private static class Jobs implements StateMachine<Long, Long> {
    final Bug bug;
    final Set<Long> jobs = new HashSet<>();
    long changedAt;

    Jobs(Bug bug) {
      this.bug = bug;
    }

    @Override
    public Long apply(Entry<Long> entry) {
      if (entry.command() < 0) {
        if (bug == Bug.LATE_THROW) {
          jobs.add(99L);
        }
        throw new IllegalArgumentException("negative");
      }
      changedAt = switch (bug) {
        case CLOCK -> System.currentTimeMillis();
        case CLOCK_IN_SECONDS -> System.currentTimeMillis() / 1000;
        default -> entry.time().toEpochMilli();
      };
      if (!jobs.remove(entry.command())) {
        jobs.add(entry.command());
      }
      return switch (bug) {
        case RANDOM_RESULT -> System.nanoTime();
        case SECONDS_IN_RESULT -> System.currentTimeMillis() / 1000;
        default -> (long) jobs.size();
      };
    }

    @Override
    public Capture snapshot() {
      Set<Long> captured = bug == Bug.LIVE_CAPTURE ? jobs : Set.copyOf(jobs);
      long time = bug == Bug.MISSING_FIELD ? 0 : changedAt;
      return out -> {
        DataOutputStream data = new DataOutputStream(out);
        data.writeLong(System.nanoTime()); // Equal states need not have equal bytes.
        data.writeLong(time);
        data.writeInt(captured.size());
        for (long job : captured) {
          data.writeLong(job);
        }
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      DataInputStream data = new DataInputStream(in);
      data.skipNBytes(Long.BYTES);
      changedAt = data.readLong();
      if (bug != Bug.MERGING_RESTORE) {
        jobs.clear();
      }
      for (int left = data.readInt(); left > 0; left--) {
        jobs.add(data.readLong());
      }
    }
  }

  private static class DigestedJobs extends Jobs {
    DigestedJobs(Bug bug) {
      super(bug);
    }

    @Override
    public long digest() {
      return 31 * changedAt + jobs.hashCode();
    }
  }

  private static final class MeteredJobs extends DigestedJobs {
    final UUID instance = UUID.randomUUID();
    long nanos;

    MeteredJobs() {
      super(Bug.NONE);
    }

    @Override
    public Long apply(Entry<Long> entry) {
      nanos += System.nanoTime();
      return super.apply(entry);
    }

    @Override
    public String toString() {
      return instance + ": " + nanos;
    }
  }

  private static List<String> check(Supplier<StateMachine<Long, Long>> machines) {
    try (var cluster = TestCluster.start(3, 42, machines, Codec.int64())) {
      List.of(1L, 17L, 1L, 17L).forEach(cluster::propose);
      assertThatThrownBy(() -> cluster.propose(-1L)).isInstanceOf(CommandFailedException.class);
      return cluster.checkStateMachine();
    }
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void findsABugWithAndWithoutADigest(Bug bug) {
    assertThatThrownBy(() -> check(() -> new Jobs(bug))).hasMessageFindingMatch(bug.message);
    assertThatThrownBy(() -> check(() -> new DigestedJobs(bug)))
        .hasMessageFindingMatch(bug.message);
  }

  @Test
  void reportsAClockAlikeIfASecondHasEndedBetweenTheServers() {
    try (var cluster =
        TestCluster.start(3, 42, () -> new Jobs(Bug.CLOCK_IN_SECONDS), Codec.int64())) {
      cluster.propose(1L);
      cluster.settle();
      cluster.stateMachine(cluster.leader()).changedAt--;
      assertThatThrownBy(cluster::checkStateMachine)
          .hasMessageFindingMatch(Bug.CLOCK_IN_SECONDS.message);
    }
  }

  @Test
  void passesCorrectStateMachines() {
    assertThat(check(() -> new Jobs(Bug.NONE))).isEmpty();
    assertThat(check(() -> new DigestedJobs(Bug.NONE))).isEmpty();
  }

  /** Jobs that expire after a second. Their timer changes the state before a failed command. */
  private static final class ExpiringJobs extends Jobs implements TimedStateMachine<Long, Long> {
    ExpiringJobs() {
      super(Bug.NONE);
    }

    @Override
    public @Nullable Instant nextDeadline() {
      return jobs.isEmpty() ? null : Instant.ofEpochMilli(changedAt + 1000);
    }

    @Override
    public void onTime(Instant now) {
      jobs.clear();
      changedAt = now.toEpochMilli();
    }
  }

  @Test
  void blamesNoFailedCommandForATimer() {
    try (var cluster = TestCluster.start(3, 42, ExpiringJobs::new, Codec.int64())) {
      cluster.propose(1L);
      cluster.advance(Duration.ofSeconds(3));
      assertThatThrownBy(() -> cluster.propose(-1L)).isInstanceOf(CommandFailedException.class);
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }

  /** A sum that stages its writes. A failed command leaves them, and the next one drops them. */
  private static class StagedSum implements StateMachine<Long, Long> {
    final List<Long> staged = new ArrayList<>();
    long sum;

    @Override
    public Long apply(Entry<Long> entry) {
      staged.clear();
      staged.add(entry.command());
      if (entry.command() < 0) {
        throw new IllegalArgumentException("negative");
      }
      sum += staged.remove(0);
      return sum;
    }
  }

  private static class StoredSum extends StagedSum {
    private final boolean writesTime;

    StoredSum(boolean writesTime) {
      this.writesTime = writesTime;
    }

    @Override
    public Capture snapshot() {
      long copy = sum;
      return out -> {
        DataOutputStream data = new DataOutputStream(out);
        data.writeLong(copy);
        data.writeLong(writesTime ? System.nanoTime() : 0);
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      sum = new DataInputStream(in).readLong();
    }
  }

  private static List<String> checkAfterTwoFailures(Supplier<StagedSum> machines) {
    try (var cluster = TestCluster.start(3, 42, machines, Codec.int64())) {
      assertThatThrownBy(() -> cluster.propose(-1L)).isInstanceOf(CommandFailedException.class);
      assertThatThrownBy(() -> cluster.propose(-2L)).isInstanceOf(CommandFailedException.class);
      cluster.propose(1L);
      return cluster.checkStateMachine();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void blamesNoFailedCommandForAScratchField(boolean writesTime) {
    assertThat(checkAfterTwoFailures(() -> new StoredSum(writesTime))).isEmpty();
  }

  @Test
  void notesNoScratchFieldBesideADigest() {
    assertThat(checkAfterTwoFailures(() -> new StoredSum(/* writesTime= */ true) {
          @Override
          public long digest() {
            return sum + 1;
          }
        }))
        .isEmpty();
  }

  @Test
  void onlyNotesAScratchFieldWithoutSnapshots() {
    assertThat(checkAfterTwoFailures(StagedSum::new))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("StagedSum.staged differs after a command"),
            line -> assertThat(line).contains("takes no snapshots"));
  }

  @Test
  void findsAWriteBeforeAnExceptionByALaterResultWithoutSnapshots() {
    assertThatThrownBy(() -> checkAfterTwoFailures(() -> new StagedSum() {
          @Override
          public Long apply(Entry<Long> entry) {
            sum++;
            return super.apply(entry);
          }
        }))
        .hasMessageFindingMatch("\\(-1\\) changes the state before it throws: sum is 1");
  }

  @Test
  @Tag("thorough")
  void aLoopStopsWaitingForTheNextSecondButAnotherCallStillWaits() {
    List<Integer> replicas = new ArrayList<>();
    for (int round = 0; round < 6; round++) {
      AtomicInteger created = new AtomicInteger();
      check(() -> {
        created.incrementAndGet();
        return new Jobs(Bug.NONE);
      });
      replicas.add(created.get());
    }
    assertThat(replicas.subList(0, 5)).containsOnly(replicas.get(5) + 2);
    assertThatThrownBy(() -> check(() -> new Jobs(Bug.CLOCK_IN_SECONDS)))
        .hasMessageFindingMatch(Bug.CLOCK_IN_SECONDS.message);
  }

  @Test
  void saysWhatItCouldNotCompare() {
    assertThat(check(MeteredJobs::new))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("MeteredJobs.instance differs already"),
            line -> assertThat(line).startsWith("MeteredJobs.nanos is no part of digest()"));
  }

  @Test
  void checksADatabaseBeforeAndAfterACompaction(@TempDir Path directory) {
    RaftConfig config = RaftConfig.builder()
        .snapshots(SnapshotPolicy.builder().trailingEntries(0).build())
        .build();
    try (var cluster =
        TestCluster.startOnDisk(1, 42, config, directory, FileCounter::new, Codec.int64())) {
      cluster.propose(0L);
      assertThat(cluster.checkStateMachine())
          .singleElement()
          .asString()
          .contains("have no digest()");
      for (long command = 1; command <= 3; command++) {
        cluster.propose(command);
        cluster.node(cluster.leader()).snapshot().join();
      }
      cluster.propose(4L);
      assertThat(String.join("\n", cluster.checkStateMachine()))
          .contains("the log is compacted", "have no digest()");
      assertThat(cluster.propose(0L).result()).isEqualTo(10);
    }
  }

  @Test
  void closeOnlyWarnsOfADivergence() {
    for (long error = 0; error <= 1; error++) {
      var cluster = TestCluster.start(3, 42, () -> new DigestedJobs(Bug.NONE), Codec.int64());
      cluster.propose(1L);
      cluster.settle();
      cluster.stateMachine(cluster.leader()).changedAt += error;
      List<String> lines = new ArrayList<>();
      SafeLogger.redirect(lines::add, cluster::close);
      assertThat(lines).filteredOn(line -> line.contains("checkStateMachine")).hasSize((int) error);
    }
  }
}
