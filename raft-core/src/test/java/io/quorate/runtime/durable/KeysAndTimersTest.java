// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.TimedStateMachine;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import io.quorate.runtime.context.KeySettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Idempotency keys and timers across the restarts of a server. */
class KeysAndTimersTest {
  private final JournalServer server = new JournalServer(SteppedNode.CONFIG, 1);

  KeysAndTimersTest() {
    server.keys = KeySettings.of(Codec.utf8(), Duration.ofHours(1), 10);
  }

  /** The command "set" starts a timer, which appends "!" five seconds later. */
  private static class TimedJournal extends Journal implements TimedStateMachine<String, String> {
    @Nullable
    Instant deadline;

    @Override
    public String apply(Entry<String> entry) {
      String result = super.apply(entry);
      if (entry.command().equals("set")) {
        deadline = entry.time().plusSeconds(5);
      }
      return result;
    }

    @Override
    public @Nullable Instant nextDeadline() {
      return deadline;
    }

    @Override
    public void onTime(Instant now) {
      deadline = null;
      super.apply(new Entry<>(1, 1, "!"));
    }

    @Override
    public long digest() {
      return 1L + committed.length();
    }
  }

  private TrackedRequest<Applied<String>> once(String key, String command) {
    var request = SteppedNode.track(command, server.node.proposeOnce(key, command));
    server.workers.pass(SECONDS.toNanos(1));
    return request;
  }

  @Test
  @DisplayName(
      "without a last snapshot, a database keeps its keys, and the results of the one before")
  void keysOfDatabase() throws IOException {
    Journal journal = new Journal();
    server.start(journal);
    assertThat(once("first", "a").result().result()).isEqualTo("a");
    var snapshot = server.node.snapshot();
    server.workers.pass(SECONDS.toNanos(1));
    assertThat(snapshot).isCompleted();
    assertThat(once("second", "b").result().result()).isEqualTo("ab");
    server.close();

    server.start(journal);
    assertThat(once("first", "a").result().result()).isEqualTo("a");
    assertThat(once("second", "b").failure())
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class, e -> assertThat(e.isHandled()).isTrue());
    assertThat(journal.committed).isEqualTo("ab");
  }

  @Test
  @DisplayName("a timer that a restart interrupts fires once, in a batch")
  void timerAfterRestart() throws IOException {
    TimedJournal journal = new TimedJournal();
    server.start(journal).propose("set");
    server.close();
    server.workers.stall(SECONDS.toNanos(60));
    server.start(journal).close();
    server.start(journal);
    assertThat(journal.committed).isEqualTo("set!");
  }

  @Test
  @DisplayName("a timer that is committed before a failing command does not fail the next replay")
  void timerBeforeFailure() throws IOException {
    TimedJournal journal = new TimedJournal();
    server.start(journal).propose("set");
    server.workers.pass(SECONDS.toNanos(2));
    journal.onCall = call -> {
      if (call.equals("bad")) {
        throw new IllegalArgumentException("bad");
      }
      if (call.startsWith("end") && journal.committed.endsWith("!")) {
        throw new IllegalStateException("the database is gone");
      }
    };
    server.workers.stall(SECONDS.toNanos(5));
    server.propose("bad");
    assertThat(journal.committed).isEqualTo("set!");
    journal.onCall = call -> {};
    server.close();

    server.start(journal).propose("a");
    assertThat(server.node.status().stopReason()).isNull();
    assertThat(journal.committed).startsWith("set!").containsOnlyOnce("!").endsWith("a");
  }

  @Test
  @DisplayName("a database that does the due work in parts does all of it before the next command")
  void workInParts() throws IOException {
    TimedJournal journal = new TimedJournal() {
      private int parts;

      @Override
      public void onTime(Instant now) {
        Instant due = deadline;
        super.onTime(now);
        // The second part makes earlier work due.
        deadline = ++parts == 4 ? null : parts == 2 ? due.minusSeconds(1) : due;
      }
    };
    server.start(journal).propose("set");
    server.workers.stall(SECONDS.toNanos(5));
    server.propose("a");
    assertThat(server.node.status().stopReason()).isNull();
    assertThat(journal.committed).isEqualTo("set!!!!a");
  }

  @Test
  @DisplayName("a close ends the calls of onTime, and the database commits nothing of that batch")
  void closeBetweenParts() throws IOException {
    server.keys = null;
    var journal = new TimedJournal() {
      int parts;

      @Override
      public void onTime(Instant now) {
        Instant due = deadline;
        super.onTime(now);
        deadline = ++parts == 4 ? null : due;
        if (parts == 2) {
          server.node.close();
        }
      }
    };
    server.start(journal).propose("set");
    var position = journal.position();
    server.workers.stall(SECONDS.toNanos(5));
    server.propose("a");
    server.workers.runAll();

    assertThat(journal.parts).isEqualTo(2);
    assertThat(journal.committed).isEqualTo("set");
    assertThat(journal.position()).isEqualTo(position);
  }

  @Test
  @DisplayName("a deadline that moves back and forth counts as one that stays")
  void swingingDeadline() throws IOException {
    server
        .start(new TimedJournal() {
          @Override
          public void onTime(Instant now) {
            deadline = now.equals(deadline) ? now.minusMillis(1) : now;
          }
        })
        .propose("set");
    server.workers.pass(SECONDS.toNanos(6));
    assertThat(server.node.status().stopReason()).contains("after 100000 calls");
  }

  @Test
  @DisplayName("a finding comes before the table is full, and ends by itself in an idle group")
  void shortage() throws IOException {
    server.start(new Journal());
    for (int key = 0; key < 8; key++) {
      assertThat(server.node.health().findings()).isEmpty();
      once("key " + key, "a");
    }
    assertThat(server.node.health().findings()).singleElement().satisfies(finding -> {
      assertThat(finding.kind()).isEqualTo("keys-low");
      assertThat(finding.toString()).contains("80% of the 10", "0.00277 new keys a second");
    });
    once("ninth", "a");
    once("tenth", "a");
    assertThat(server.node.health().findings().toString()).contains("All 10 idempotency keys");
    assertThat(server.node.health().ready()).isTrue();

    server.workers.pass(SECONDS.toNanos(3591));
    assertThat(server.node.health().findings().toString()).contains("80% of the 10");
    server.workers.pass(SECONDS.toNanos(2));
    assertThat(server.node.health().findings()).isEmpty();
  }

  @Test
  @DisplayName("a full table tells when its next key ends")
  void retryAfter() throws IOException {
    server.start(new Journal());
    for (int key = 0; key < 10; key++) {
      once("key " + key, "a");
    }
    assertThat(once("more", "a").failure())
        .isInstanceOfSatisfying(
            OverloadedException.class,
            e -> assertThat(e.retryAfter()).contains(Duration.ofHours(1).minusSeconds(10)));
  }

  @Test
  @DisplayName(
      "a database whose timer never does its work stops, because a restart would repeat it")
  void undoneWork() throws IOException {
    server
        .start(new TimedJournal() {
          @Override
          public void onTime(Instant now) {}
        })
        .propose("set");
    server.workers.pass(SECONDS.toNanos(6));
    assertThat(server.node.status().stopReason()).contains("must do all that is due");
  }
}
