// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.FailureReason;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.session.KeyedCommand;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A command with a key meets keys that are off, and commands with tight timeouts follow it. */
class DistantClientTest {
  private static final long MILLI = 1_000_000;
  private static final int PLAIN = 30;
  private static final long NEVER = Long.MAX_VALUE;

  @Test
  @DisplayName("no command without a key fails whose timeout has room for two round trips")
  void distantServer() {
    for (int timeout : List.of(1_000, 3_000, 4_000, 10_000)) {
      for (int percent = 1; percent <= 45; percent++) {
        Run run = new Run(timeout, timeout * percent / 100, 5, NEVER);
        assertThat(run.late).as("%d %% of %d ms", percent, timeout).isEmpty();
      }
    }
  }

  @Test
  @DisplayName("the same holds if a result takes much longer than a refusal")
  void slowCommit() {
    for (int roundTrip : List.of(2, 150, 300, 600)) {
      for (int latency = roundTrip; latency <= 1_350; latency += 50) {
        Run run = new Run(3_000, roundTrip, latency - roundTrip, NEVER);
        assertThat(run.late).as("%d and %d ms", roundTrip, latency).isEmpty();
      }
    }
  }

  @Test
  @DisplayName("no command passes the key while it has the time to wait for the next answer")
  void keysComeInTime() {
    // A round trip, and the time at which the keys come on.
    Map.of(2, 1_200, 150, 1_000, 300, 1_000, 600, 800, 800, 800).forEach((roundTrip, keysAt) -> {
      Run run = new Run(3_000, roundTrip, 5, keysAt);
      assertThat(run.late).isEmpty();
      assertThat(run.applied).as("%d ms", roundTrip).hasSize(PLAIN + 3).isSorted();
    });
  }

  private record Call(RetriedCommand command, long deadline) implements ClientSession.Call {
    @Override
    public boolean isAbandoned() {
      return false;
    }
  }

  /** Two commands that show the latency, the key at time 0, and the others over one timeout. */
  private static final class Run implements ClientSession.Owner<Call> {
    /** The numbers of the commands, which rise with their arrivals. */
    final List<Long> applied = new ArrayList<>();

    final List<Long> late = new ArrayList<>();

    private final ClientSession<Call> session = new ClientSession<>(SessionLimits.CLIENTS, this);
    private final Map<Long, List<Runnable>> events = new HashMap<>();
    private final int roundTrip;
    private final int commit;
    private final long keysAt;
    private long millis;
    private int plainResults;

    Run(int timeout, int roundTrip, int commit, long keysAt) {
      this.roundTrip = roundTrip;
      this.commit = commit;
      this.keysAt = keysAt;
      millis = -2L * timeout;
      session.onOpened(new SessionId(1, 1));
      RetriedCommand keyed = CompletableFuture.supplyAsync(
              () -> new RetriedCommand(KeyedCommand.of("k", Bytes.EMPTY), new RetryState()),
              task -> new Thread(task).start())
          .join();
      after(2 * timeout, () -> session.add(new Call(keyed, now() + 100_000 * MILLI)));
      IntStream.concat(
              IntStream.of(0, timeout),
              IntStream.range(0, PLAIN).map(i -> 2 * timeout + i * timeout / PLAIN))
          .forEach(time -> after(time, () -> addPlain(timeout)));
      for (; millis < 3L * timeout; millis++) {
        events.getOrDefault(millis, List.of()).forEach(Runnable::run);
        if (millis % 25 == 0) {
          session.tick();
        }
      }
      assertThat(plainResults).isEqualTo(PLAIN + 2);
    }

    private void addPlain(int timeout) {
      RetriedCommand command = new RetriedCommand(Bytes.EMPTY, new RetryState());
      session.add(new Call(command, now() + timeout * MILLI));
    }

    private void after(int delay, Runnable action) {
      events.computeIfAbsent(millis + delay, any -> new ArrayList<>()).add(action);
    }

    @Override
    public void send(Call call) {
      if (!session.begin(call, "a")) {
        return;
      }
      call.command.retries.onSent();
      if (call.command.hasKey() && millis + roundTrip / 2 < keysAt) {
        after(roundTrip, () -> onRefused(call));
      } else {
        applied.add(call.command.arrival);
        after(roundTrip + commit, () -> onResult(call));
      }
      session.sendWaiting();
    }

    private void onRefused(Call call) {
      call.command.retries.onAnswer(Outcome.TRY_AGAIN);
      ClientResponse refusal = ReasonField.refusal(Outcome.TRY_AGAIN, FailureReason.KEYS_OFF, "");
      assertThat(session.onRetry(call, refusal)).isFalse();
    }

    private void onResult(Call call) {
      call.command.retries.onAnswer(Outcome.DONE);
      plainResults += call.command.hasKey() ? 0 : 1;
      if (now() > call.deadline) {
        late.add(call.command.arrival);
      }
      session.onResult(call);
      session.end(call);
      session.sendWaiting();
    }

    @Override
    public void open() {
      throw new AssertionError("the session is open");
    }

    @Override
    public void giveUp(Call call) {
      throw new AssertionError("command " + call.command.arrival + " fails unsent");
    }

    @Override
    public long now() {
      return millis * MILLI;
    }
  }
}
