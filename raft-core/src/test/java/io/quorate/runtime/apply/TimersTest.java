// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.TimedStateMachine;
import io.quorate.runtime.SteppedNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TimersTest {
  /** A command is the number of milliseconds until its alarm. */
  private static class Alarms implements TimedStateMachine<String, String> {
    final TreeSet<Instant> alarms = new TreeSet<>();
    final List<String> calls = new ArrayList<>();
    final List<Instant> times = new ArrayList<>();

    @Override
    public String apply(Entry<String> entry) {
      calls.add(entry.command());
      alarms.add(entry.time().plusMillis(Long.parseLong(entry.command())));
      return "";
    }

    @Override
    public @Nullable Instant nextDeadline() {
      return alarms.isEmpty() ? null : alarms.first();
    }

    @Override
    public void onTime(Instant now) {
      calls.add("time");
      times.add(now);
      alarms.pollFirst();
    }
  }

  private static SteppedNode start(Alarms alarms, String... commands) {
    SteppedNode node = new SteppedNode(Codec.utf8(), alarms).leading();
    List.of(commands).forEach(node::propose);
    node.workers.pass(MILLISECONDS.toNanos(1));
    return node;
  }

  @Test
  @DisplayName("the leader appends one entry at the deadline, and none before or after it")
  void firesAtDeadline() {
    Alarms alarms = new Alarms();
    SteppedNode node = start(alarms, "200000");
    Instant deadline = alarms.alarms.first();
    long last = node.node.status().lastIndex();
    node.workers.pass(MILLISECONDS.toNanos(199_990));
    assertThat(node.node.status().lastIndex()).isEqualTo(last);
    node.workers.pass(SECONDS.toNanos(100));
    assertThat(alarms.times).containsExactly(deadline);
    assertThat(node.node.status().lastIndex()).isEqualTo(last + 1);
  }

  @Test
  @DisplayName("all that is due happens before a command, also if the command fails")
  void firesBeforeCommands() {
    Alarms alarms = new Alarms();
    SteppedNode node = start(alarms, "100", "101");
    node.workers.stall(SECONDS.toNanos(1));
    node.propose("no number");
    node.workers.pass(MILLISECONDS.toNanos(50));
    assertThat(alarms.calls).containsExactly("100", "101", "time", "time", "no number");
  }

  @Test
  @DisplayName("a deadline in the past needs no further command")
  void pastDeadline() {
    Alarms alarms = new Alarms();
    start(alarms, "-5").workers.pass(MILLISECONDS.toNanos(50));
    assertThat(alarms.calls).containsExactly("-5", "time");
  }

  @Test
  @DisplayName("many timers share their entries")
  void sharesEntries() {
    Alarms alarms = new Alarms();
    SteppedNode node = start(alarms);
    for (int millis = 1000; millis < 2000; millis++) {
      node.propose("" + millis);
    }
    node.workers.pass(MILLISECONDS.toNanos(1));
    long last = node.node.status().lastIndex();
    node.workers.pass(SECONDS.toNanos(3));
    assertThat(alarms.times).hasSize(1000);
    assertThat(node.node.status().lastIndex() - last).isLessThanOrEqualTo(101);
  }

  @Test
  @DisplayName("a deadline that does not move costs one entry a second, and commands go on")
  void stuckDeadline() {
    SteppedNode node = start(
        new Alarms() {
          @Override
          public void onTime(Instant now) {}
        },
        "5");
    long last = node.node.status().lastIndex();
    node.workers.pass(MILLISECONDS.toNanos(10_500));
    assertThat(node.node.status().lastIndex() - last).isEqualTo(11);
    var command = node.propose("1");
    node.workers.pass(MILLISECONDS.toNanos(1));
    assertThat(command.result().result()).isEmpty();
  }

  @Test
  @DisplayName("a state in memory gets one call for each entry while its deadline stays")
  void oneCallInMemory() {
    Alarms alarms = new Alarms() {
      @Override
      public void onTime(Instant now) {
        times.add(now);
      }
    };
    alarms.alarms.add(Instant.ofEpochMilli(5));
    Timers timers = new Timers(alarms);
    timers.advanceTo(7);
    timers.advanceTo(8);
    assertThat(alarms.times).containsExactly(Instant.ofEpochMilli(7), Instant.ofEpochMilli(8));
  }

  @Test
  @DisplayName("a close ends the calls for a state in memory")
  void closeInMemory() {
    StateMachineGate gate = new StateMachineGate();
    Alarms alarms = new Alarms() {
      @Override
      public void onTime(Instant now) {
        super.onTime(now);
        var _ = gate.close();
      }
    };
    alarms.alarms.addAll(List.of(Instant.ofEpochMilli(1), Instant.ofEpochMilli(2)));
    assertThatThrownBy(() -> new Timers(alarms, gate).advanceTo(7))
        .isInstanceOf(StateMachineGate.ClosedException.class);
    assertThat(alarms.calls).containsExactly("time");
  }

  @Test
  @DisplayName("an exception of a timer stops the server")
  void exceptionStops() {
    SteppedNode node = start(
        new Alarms() {
          @Override
          public void onTime(Instant now) {
            throw new IllegalStateException("broken");
          }
        },
        "5");
    node.workers.pass(SECONDS.toNanos(1));
    assertThat(node.node.status().stopReason()).contains("the timers", "broken");
  }

  @Test
  @DisplayName("a deadline is rounded up to milliseconds, and may be any instant")
  void rounding() {
    Alarms alarms = new Alarms();
    alarms.alarms.addAll(List.of(Instant.MIN, Instant.ofEpochMilli(7).plusNanos(1), Instant.MAX));
    Timers timers = new Timers(alarms);
    timers.advanceTo(7);
    assertThat(alarms.alarms).hasSize(2);
    timers.advanceTo(8);
    timers.publish();
    assertThat(alarms.alarms).containsExactly(Instant.MAX);
    assertThat(timers.wanted()).isEqualTo(Timers.NONE);
  }

  @Test
  @DisplayName("a state on disk that cannot store the position of a timer is refused")
  void needsPosition() {
    Alarms onDisk = new Alarms() {
      @Override
      public long lastApplied() {
        return 0;
      }
    };
    assertThatThrownBy(() -> start(onDisk)).hasMessageContaining("DurableStateMachine");
  }
}
