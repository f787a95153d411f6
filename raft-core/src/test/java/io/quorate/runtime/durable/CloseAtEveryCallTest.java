// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.TimedStateMachine;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.GroupId;
import io.quorate.runtime.SteppedNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repeats one story, and each time closes the node in another call of its state machine. */
@Tag("slow")
class CloseAtEveryCallTest {
  private static final long INDEX_OF_BAD = 5;

  /** A database whose command "set" makes two timers due, and which fails on "bad". */
  private static final class Story extends Journal implements TimedStateMachine<String, String> {
    final JournalServer server = new JournalServer(SteppedNode.CONFIG, 1);
    final List<CompletableFuture<?>> requests = new ArrayList<>();
    final CompletableFuture<?> bad;
    int timers;

    Story(int closingCall) throws IOException {
      server.start(this);
      calls.clear();
      onCall = call -> {
        timers += call.equals("set") ? 2 : 0;
        if (calls.size() == closingCall) {
          server.node.close();
        }
        if (call.equals("bad")) {
          throw new IllegalArgumentException(call);
        }
      };
      requests.addAll(server.propose("set", "a", "bad", "b"));
      bad = requests.remove(2);
      requests.add(server.node.readWhen(this::condition, Duration.ofSeconds(9)));
      requests.add(server.node.readWhen(this::condition, Duration.ofSeconds(9)));
      server.workers.pass(SECONDS.toNanos(2));
      requests.add(server.node.propose("c"));
      List.of("loop", "log-writer", "loop").forEach(server.workers::run);
      requests.add(server.node.read(() -> note("query")));
      requests.add(server.node.read(() -> note("query")));
      requests.add(server.node.snapshot());
      server.workers.run("loop"); // The reads wait behind the batch of "c".
      server.workers.pass(SECONDS.toNanos(2));
      onCall = call -> {};
      server.close();
    }

    private Optional<Integer> condition() {
      return Optional.of(note("condition")).filter(_ -> committed.endsWith("c"));
    }

    private int note(String call) {
      calls.add(call);
      onCall.accept(call);
      return timers;
    }

    @Override
    public @Nullable Instant nextDeadline() {
      return note("deadline") > 0 ? Instant.EPOCH : null;
    }

    @Override
    public void onTime(Instant now) {
      timers = note("time") - 1;
    }

    @Override
    public long digest() {
      note("digest");
      return 1L + committed.length();
    }
  }

  @Test
  @DisplayName("no call follows a close, no command fails by it, and a restart misses none")
  void closesAtEveryCall() throws IOException {
    List<String> all = new Story(0).calls;
    assertThat(all).contains("deadline", "time", "digest", "end 4", "condition", "query", "write");
    for (int closing = 1; closing < all.size(); closing++) {
      Story story = new Story(closing);
      String where = "closed at the end of " + all.subList(0, closing);
      // The writer of a snapshot ends its work on another thread.
      assertThat(story.calls.subList(closing, story.calls.size()))
          .as(where)
          .isSubsetOf("sync", "write", "release", "closed")
          .endsWith("closed");
      assertThat(story.bad).as(where).isDone();
      for (CompletableFuture<?> request : story.requests) {
        assertThat(request.handle((result, e) -> e instanceof CommandFailedException))
            .as(where)
            .isCompletedWithValue(false);
      }
      try (MemoryLogStorage log = MemoryLogStorage.open(story.server.log)) {
        assertThat(log.recover(GroupId.FIRST).orElseThrow().hardState().failedIndex())
            .as(where)
            .isIn(0L, INDEX_OF_BAD);
      }
      story.server.start(story).close();
      assertThat(story.committed).as(where).matches("seta(bad)?bc?");
    }
  }

  /** A state in memory, in which each command makes two timers due. */
  private static final class InMemory implements TimedStateMachine<String, String> {
    final List<String> calls = new ArrayList<>();
    Runnable onCall = () -> {};
    private int timers;

    private int note(String call) {
      calls.add(call);
      onCall.run();
      return timers;
    }

    @Override
    public String apply(Entry<String> entry) {
      timers = note("apply") + 2;
      return "";
    }

    @Override
    public @Nullable Instant nextDeadline() {
      return note("deadline") > 0 ? Instant.ofEpochMilli(9L - timers) : null;
    }

    @Override
    public void onTime(Instant now) {
      timers = note("time") - 1;
    }

    @Override
    public long digest() {
      return 1L + note("digest");
    }
  }

  @Test
  @DisplayName("no call follows a close while a state in memory replays its log")
  void closesAtEveryCallOfReplay() throws IOException {
    List<String> all = replay(0);
    assertThat(all).containsSubsequence("apply", "deadline", "time", "time", "digest", "apply");
    for (int closing = 1; closing < all.size(); closing++) {
      assertThat(replay(closing)).isEqualTo(all.subList(0, closing));
    }
  }

  private static List<String> replay(int closingCall) throws IOException {
    JournalServer server = new JournalServer(SteppedNode.CONFIG, 1).start(new InMemory());
    for (String command : List.of("a", "b")) {
      server.propose(command);
      server.workers.pass(SECONDS.toNanos(2));
    }
    server.close();
    InMemory state = new InMemory();
    state.onCall = () -> {
      if (state.calls.size() == closingCall) {
        server.node.close();
      }
    };
    server.start(state).close();
    return state.calls;
  }
}
