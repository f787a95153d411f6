// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bytes that the new release writes, and that the old one must read during a rollout. */
@Tag("slow")
class MixedReleasesTest {
  /** Keeps the last number. The system property {@code change} tells how a release differs. */
  static final class Register implements StateMachine<Long, Long> {
    private static final String CHANGE = System.getProperty("change", "");

    static final Codec<Long> CODEC = Codec.of(Register::encode, Register::decode);

    private long last;

    private static Bytes encode(long number) {
      return Bytes.utf8(
          switch (CHANGE) {
            case "field" -> number + " priority=0";
            case "padded" -> "0" + number;
            case "unit" -> number + "000";
            case "read-only" -> throw new UnsupportedOperationException();
            default -> String.valueOf(number);
          });
    }

    private static long decode(Bytes bytes) {
      return Long.parseLong(bytes.toUtf8());
    }

    @Override
    public Long apply(Entry<Long> entry) {
      last = entry.command();
      return last;
    }

    @Override
    public long digest() {
      return last + 1;
    }

    @Override
    public Capture snapshot() {
      String text = CHANGE.equals("constant") && last == 13 ? "THIRTEEN" : String.valueOf(last);
      return out -> out.write(text.getBytes(UTF_8));
    }

    @Override
    public void restore(InputStream in) throws IOException {
      String text = new String(in.readAllBytes(), UTF_8);
      last = CHANGE.equals("constant") && text.equals("THIRTEEN") ? 13 : Long.parseLong(text);
    }
  }

  @TempDir
  Path data;

  private static Release release(String change) {
    return Release.ofThisJvm()
        .stateMachine(Register.class.getName())
        .codec(Register.class.getName() + "#CODEC")
        .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dchange=" + change);
  }

  private RehearsalReport rehearse(String change) throws IOException {
    return Rehearsal.of(data).run(release(""), release(change));
  }

  private RehearsalProblem onlyProblem(String change, String kind) throws IOException {
    RehearsalReport report = rehearse(change);
    assertThat(report.problems())
        .as("%s", report)
        .map(RehearsalProblem::kind)
        .containsExactly(kind);
    return report.problems().get(0);
  }

  @Test
  void theOldReleaseMustDecodeWhatTheNewOneEncodes() throws IOException {
    Servers.writeLog(data, "5", "6");

    RehearsalProblem problem = onlyProblem("field", RehearsalProblem.ENCODING);

    assertThat(problem.index()).isEqualTo(1);
    assertThat(problem.reason()).contains("the old release cannot decode", "priority=0");
    assertThat(problem.expected()).isEqualTo("5");
    assertThat(problem.actual()).isEqualTo("5 priority=0");
  }

  @Test
  @Tag("thorough")
  void theOldReleaseMustDecodeTheSameCommand() throws IOException {
    Servers.writeLog(data, "0", "6");

    RehearsalProblem problem = onlyProblem("unit", RehearsalProblem.ENCODING);

    assertThat(problem.index()).isEqualTo(2);
    assertThat(problem.reason()).contains("decodes another command", "6000");
  }

  @Test
  @Tag("thorough")
  void otherBytesMatterOnlyForACommandWithAKey() throws IOException {
    long keyed;
    try (var node = RaftNode.builder(new Register(), Register.CODEC)
        .transport(new MemoryNetwork().transport(Servers.SELF))
        .dataDirectory(data)
        .config(Steady.ALONE)
        .keys(Codec.int64(), Duration.ofHours(1))
        .bootstrap(List.of(Servers.SELF))
        .start()) {
      node.campaign();
      node.propose(5L).join();
      keyed = node.proposeOnce("key", 6L).join().index();
    }

    RehearsalProblem problem = onlyProblem("padded", RehearsalProblem.ENCODING);

    assertThat(problem.index()).isEqualTo(keyed);
    assertThat(problem.reason()).contains("idempotency key");
  }

  @Test
  @Tag("thorough")
  void theNewReleaseMustEncodeWhatTheOldOneCan() throws IOException {
    Servers.writeLog(data, "5", "6");

    assertThat(onlyProblem("read-only", RehearsalProblem.ENCODING).reason())
        .contains("the new release cannot encode", "UnsupportedOperationException");
    Release next = release("read-only").resultCodec("Codec#int64");
    Rehearsal.of(data).run(next.jvmOptions("-Dchange=read-only"), next).requireSame();
  }

  @Test
  void aStateThatLastsForOneEntryIsFoundBetweenTheFixedCheckpoints() throws IOException {
    Servers.writeLog(
        data, IntStream.rangeClosed(1, 40).mapToObj(String::valueOf).toArray(String[]::new));

    RehearsalReport report =
        Rehearsal.of(data).checkpointTime(Duration.ofDays(1)).run(release(""), release("constant"));

    assertThat(report.checkpoints()).isEqualTo(41);
    assertThat(report.problems()).singleElement().satisfies(problem -> {
      assertThat(problem.index()).isEqualTo(13);
      assertThat(problem.reason()).contains("THIRTEEN", "there is no rollback");
    });
  }
}
