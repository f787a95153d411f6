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
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RulesRehearsalTest {
  /**
   * Adds numbers. It refuses a negative one after it has added it, the new rules fail 13, and a
   * strict check fails 7.
   */
  static final class Sum extends StateMachineHooks implements StateMachine<String, String> {
    private Rules rules = Rules.CURRENT;
    private long sum;
    private boolean hasTakenBack;
    private final boolean hasChecks;

    Sum() {
      this(/* hasChecks= */ true);
    }

    Sum(boolean hasChecks) {
      this.hasChecks = hasChecks;
    }

    @Override
    protected void useRules(Rules next) {
      rules = next;
      sum = 0;
    }

    @Override
    protected boolean hasTakenBack() {
      return hasTakenBack;
    }

    @Override
    public String apply(Entry<String> entry) {
      long number = Long.parseLong(entry.command());
      if (number == 13 && rules == Rules.CURRENT) {
        throw new IllegalStateException("the field sum is unlucky");
      }
      strictChecks().beginAttempt();
      if (number == 7 && hasChecks && strictChecks().isOn()) {
        throw strictChecks().fail(new IllegalStateException("the field sum is shared"));
      }
      hasTakenBack = number < 0 && rules == Rules.CURRENT;
      sum += hasTakenBack ? 0 : number;
      if (number == 0 && sum != 112) {
        throw new IllegalStateException("the sum is " + sum);
      }
      return number < 0 ? "refused" : "added";
    }

    @Override
    public Capture snapshot() {
      byte[] text = Long.toString(sum).getBytes(UTF_8);
      return out -> out.write(text);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      sum = Long.parseLong(new String(in.readAllBytes(), UTF_8));
    }
  }

  @TempDir
  private Path data = Path.of("");

  @Test
  @DisplayName("lists the commands that a strict check would fail, and replays them without it")
  void strictChecks() throws IOException {
    Servers.writeLog(data);
    long index;
    try (var node = start(new Sum(/* hasChecks= */ false))) {
      node.propose("105").join();
      index = node.propose("7").join().index();
      node.propose("0").join();
    }

    assertThat(rehearse().notes())
        .anyMatch(note -> note.startsWith("Entry " + index) && note.contains("sum is shared"))
        .anyMatch(note -> note.contains("The strict checks would fail 1 "));
  }

  private RaftNode<String, String> start(Sum sum) throws IOException {
    var node = RaftNode.builder(sum, Codec.utf8())
        .transport(new MemoryNetwork().transport(Servers.SELF))
        .dataDirectory(data)
        .config(Steady.ALONE)
        .restart()
        .start();
    node.campaign();
    return node;
  }

  private RehearsalReport rehearse() throws IOException {
    Release release = Release.ofThisJvm()
        .stateMachine(Sum.class.getName())
        .codec("Codec#utf8")
        .resultCodec("Codec#utf8");
    return Rehearsal.of(data).checkpoints(8).run(release, release).requireSame();
  }

  @Test
  @DisplayName("names what the new rules would change, and follows them once they have begun")
  void beforeAndAfterTheFinish() throws IOException {
    Servers.writeLog(data, "100", "-1", "13");

    assertThat(rehearse().notes())
        .anyMatch(note -> note.contains("would take back entry 2") && note.contains("-1"))
        .anyMatch(note -> note.contains("would fail entry 3") && note.contains("the field sum"))
        .anyMatch(note -> note.contains("would fail 1, and take back the changes of 1"));

    try (var node = start(new Sum())) {
      node.propose("-5").join();
      node.propose("0").join();
    }
    RehearsalReport report = rehearse();

    assertThat(report.commands()).isEqualTo(5);
    assertThat(report.notes()).noneMatch(note -> note.contains("rules") || note.contains("fail"));
  }
}
