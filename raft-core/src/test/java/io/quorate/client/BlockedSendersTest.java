// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.session.KeyedCommand;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionLimits;
import io.quorate.text.FailureReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three threads share a session, and the network reorders attempts and loses answers. */
@Tag("slow")
class BlockedSendersTest {
  private static final long MILLI = 1_000_000;
  private static final int COMMANDS = 20;
  private static final int SEEDS = Boolean.getBoolean("quorate.thorough") ? 1_000 : 200;

  @Test
  @DisplayName("commands are applied once and in order, whatever blocks some of them")
  void randomRuns() {
    List<Iterator<RetriedCommand>> threads = List.of(thread(1), thread(2), thread(3));
    for (int seed = 0; seed < SEEDS; seed++) {
      new Run(seed, new SessionLimits(false, 1, 4096), 6_000).play(threads);
      new Run(seed, new SessionLimits(false, 1, 4096), 1).play(threads);
    }
  }

  /** Returns commands of a new thread. One with a single byte counts as large. */
  private static Iterator<RetriedCommand> thread(long seed) {
    List<Bytes> special = List.of(KeyedCommand.of("k", Bytes.EMPTY), Bytes.utf8("L"));
    return CompletableFuture.supplyAsync(
            () -> new SplittableRandom(seed)
                .ints(2L * SEEDS * COMMANDS, 0, 6)
                .mapToObj(kind -> new RetriedCommand(
                    kind < 2 ? special.get(kind) : Bytes.EMPTY, new RetryState()))
                .toList(),
            task -> new Thread(task).start())
        .join()
        .iterator();
  }

  private record Call(RetriedCommand command, long deadline) implements ClientSession.Call {
    @Override
    public boolean isAbandoned() {
      return false;
    }
  }

  private static final class Run implements ClientSession.Owner<Call> {
    private final ClientSession<Call> session;
    private final Map<Long, List<Runnable>> events = new HashMap<>();
    private final Map<Call, SessionCommand> applied = new LinkedHashMap<>();
    private final Set<Call> succeeded = new HashSet<>();
    private final int seed;
    private final SplittableRandom random;

    /** Until then the server refuses keys, as a leader without that setting does. */
    private final long keysAt;

    private final long roomAt;
    private final int lossPercent;

    private long millis;
    private long sessions;
    private long highest;
    private int ended;

    Run(int seed, SessionLimits limits, int latestRoom) {
      this.seed = seed;
      session = new ClientSession<>(limits, this);
      random = new SplittableRandom(seed);
      keysAt = random.nextInt(6_000);
      roomAt = random.nextInt(latestRoom);
      lossPercent = random.nextInt(3) * 5;
    }

    void play(List<Iterator<RetriedCommand>> threads) {
      int span = 1 << random.nextInt(1, 14);
      for (int i = 0; i < 3 * COMMANDS; i++) {
        Call call = new Call(threads.get(i % 3).next(), 1_000_000 * MILLI);
        within(span, () -> session.add(call));
      }
      if (seed % 3 == 0) {
        within(6_000, () -> sessions++);
      }
      for (; ended < 3 * COMMANDS && millis < 100_000; millis++) {
        events.getOrDefault(millis, List.of()).forEach(Runnable::run);
        if (millis % 25 == 0) {
          session.tick();
        }
      }
      assertThat(ended).as("seed %d", seed).isEqualTo(3 * COMMANDS);
      List<RetriedCommand> ahead = new ArrayList<>();
      for (Call call : applied.keySet()) {
        if (succeeded.contains(call)) {
          assertThat(ahead).as("seed %d", seed).noneMatch(each -> mustFollow(each, call.command));
        }
        ahead.add(call.command);
      }
    }

    private boolean mustFollow(RetriedCommand later, RetriedCommand earlier) {
      boolean isOrdered = roomAt == 0 || later.sender.equals(earlier.sender);
      return isOrdered && later.arrival > earlier.arrival;
    }

    private void within(int longest, Runnable action) {
      events
          .computeIfAbsent(millis + 1 + random.nextInt(longest), _ -> new ArrayList<>())
          .add(action);
    }

    @Override
    public void send(Call call) {
      if (!session.begin(call, "a")) {
        return;
      }
      assertThat(call.command.retries.isUnderWay()).as("seed %d", seed).isFalse();
      call.command.retries.onSent();
      ClientRequest.Propose attempt = call.command.action();
      int distance = PredecessorField.distanceIn(
          new ClientRequest(GroupId.FIRST, 1, attempt, call.command.fields()));
      if (random.nextInt(100) < lossPercent) {
        within(300, () -> serve(call, attempt.command(), distance));
        within(20, () -> {
          call.command.retries.onLost();
          retry(call, null);
        });
      } else {
        within(random.nextInt(8) == 0 ? 30 : 1, () -> {
          ClientResponse answer = serve(call, attempt.command(), distance);
          within(5, () -> onAnswer(call, answer));
        });
      }
      session.sendWaiting();
    }

    private ClientResponse serve(Call call, SessionCommand attempt, int distance) {
      if (KeyedCommand.isAt(call.command.bytes, 0) && millis < keysAt) {
        return ReasonField.refusal(Outcome.TRY_AGAIN, FailureReason.KEYS_OFF, "");
      } else if (call.command.size() == 1 && millis < roomAt) {
        return ReasonField.refusal(Outcome.OVERLOADED, FailureReason.NO_ROOM_FOR_SIZE, "");
      } else if (attempt.session().index() != sessions) {
        return ClientResponse.of(Outcome.SESSION_ENDED, "");
      } else if (distance > 0 && highest < attempt.sequence() - distance) {
        return PredecessorField.missing(Outcome.OVERLOADED);
      }
      highest = Math.max(highest, attempt.sequence());
      assertThat(applied.computeIfAbsent(call, _ -> attempt))
          .as("seed %d", seed)
          .isEqualTo(attempt);
      return ClientResponse.of(Outcome.DONE, "");
    }

    private void onAnswer(Call call, ClientResponse answer) {
      switch (call.command.retries.onAnswer(answer.outcome())) {
        case SUCCEED -> {
          succeeded.add(call);
          session.onResult(call);
          giveUp(call);
        }
        case LEAVE_SESSION -> session.onExpired(call);
        default -> retry(call, answer);
      }
    }

    private void retry(Call call, @Nullable ClientResponse answer) {
      if (session.onRetry(call, answer)) {
        within(50, () -> send(call));
      }
    }

    @Override
    public void open() {
      highest = 0;
      ClientResponse opened = new ClientResponse(Outcome.DONE, ++sessions, 1, Bytes.EMPTY);
      within(10, () -> session.onOpened(opened, 1));
    }

    @Override
    public void giveUp(Call call) {
      ended++;
      session.end(call);
      session.sendWaiting();
    }

    @Override
    public long now() {
      return millis * MILLI;
    }
  }
}
