// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.TimedStateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rehearsal of a log with timers and idempotency keys reaches the states of its server. */
@Tag("slow")
class TimersAndKeysTest {
  /** A command sets a timer so many milliseconds later. The state is a hash of all calls. */
  static final class Clockwork implements TimedStateMachine<String, Long> {
    private static final String FAULT = System.getProperty("fault", "");

    private long hash = 1;
    private long deadline;

    @Override
    public Long apply(Entry<String> entry) {
      deadline = entry.time().toEpochMilli() + Long.parseLong(entry.command());
      hash = 31 * hash
          + entry.index()
          + (FAULT.equals("apply") && entry.command().equals("7") ? 1 : 0);
      return hash;
    }

    @Override
    public @Nullable Instant nextDeadline() {
      return deadline == 0 ? null : Instant.ofEpochMilli(deadline);
    }

    @Override
    public void onTime(Instant now) {
      if (FAULT.equals("throws")) {
        throw new IllegalStateException("broken spring");
      }
      hash = 31 * hash + now.toEpochMilli() + (FAULT.equals("other") ? 1 : 0);
      deadline = 0;
    }

    @Override
    public long digest() {
      return hash + deadline;
    }

    @Override
    public Capture snapshot() {
      byte[] state = ByteBuffer.allocate(16).putLong(hash).putLong(deadline).array();
      return out -> out.write(state);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      DataInputStream data = new DataInputStream(in);
      hash = data.readLong();
      deadline = data.readLong();
    }
  }

  @TempDir
  static Path data;

  private static long firstTimer;

  /** Ends with a snapshot, which a rehearsal compares with its replay. */
  @BeforeAll
  static void writeData() throws IOException {
    Clockwork state = new Clockwork();
    try (var node = builder(state).bootstrap(List.of(Servers.SELF)).start()) {
      node.campaign();
      firstTimer = node.proposeOnce("a", "0").join().index() + 1;
      awaitTimer(node, state);
      node.proposeOnce("a", "0").join();
      assertThatThrownBy(() -> node.proposeOnce("a", "1").join()).hasMessageContaining("another");
      assertThatThrownBy(() -> node.proposeOnce("b", "typo").join()).hasMessageContaining("typo");
      node.proposeOnce("b", "20").join();
      awaitTimer(node, state);
      node.snapshot().join();
    }
  }

  private static RaftNode.Builder<String, Long> builder(Clockwork state) {
    return RaftNode.builder(state, Codec.utf8())
        .transport(new MemoryNetwork().transport(Servers.SELF))
        .dataDirectory(data)
        .config(Steady.ALONE)
        .keys(Codec.int64(), Duration.ofHours(1));
  }

  /** Waits until the entry for the timer is applied. Only that entry can come. */
  private static void awaitTimer(RaftNode<String, Long> node, Clockwork state) {
    Await.until(() -> node.read(() -> state.deadline == 0).join());
  }

  private static Release release(String fault) {
    return Release.ofThisJvm()
        .stateMachine(Clockwork.class.getName())
        .codec("Codec#utf8")
        .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dfault=" + fault);
  }

  @Test
  void theReplayHasTheStateOfTheServer() throws IOException {
    RehearsalReport report = Rehearsal.of(data).run(release("")).requireSame();

    assertThat(report.commands()).isEqualTo(2);
    assertThat(report.notes()).isEmpty();
  }

  @Test
  void aChangedTimerShowsAtAnEntryThatIsNoCommand() throws IOException {
    RehearsalProblem problem =
        Rehearsal.of(data).run(release(""), release("other")).problems().get(0);

    assertThat(problem.kind()).isEqualTo(RehearsalProblem.STATE);
    assertThat(problem.index()).isEqualTo(firstTimer);
    assertThat(problem.command()).isEmpty();
    assertThat(problem.reason()).startsWith("a timer is the cause: onTime() ran before this entry");
  }

  @Test
  @Tag("thorough")
  void aChangedTimerIsBlamedInsteadOfTheCommandThatFiresIt(@TempDir Path busy) throws IOException {
    Servers.writeLog(busy, "0", "0");

    RehearsalProblem problem =
        Rehearsal.of(busy).run(release(""), release("other")).problems().get(0);

    assertThat(problem.index()).isEqualTo(2);
    assertThat(problem.reason()).startsWith("a timer is the cause").contains("already then");
  }

  @Test
  @Tag("thorough")
  void anInnocentTimerIsNotBlamed(@TempDir Path busy) throws IOException {
    Servers.writeLog(busy, "0", "7");

    RehearsalProblem problem =
        Rehearsal.of(busy).run(release(""), release("apply")).problems().get(0);

    assertThat(problem.command()).isEqualTo("7");
    assertThat(problem.reason())
        .startsWith("the results differ")
        .endsWith("onTime() ran before this entry, but the states were still equal then.");
  }

  @Test
  @Tag("thorough")
  void aTimerThatThrowsStopsEveryServer() throws IOException {
    RehearsalProblem problem =
        Rehearsal.of(data).run(release("throws")).problems().get(0);

    assertThat(problem.index()).isEqualTo(firstTimer);
    assertThat(problem.toString()).contains("a timer stops every server", "broken spring");
  }
}
