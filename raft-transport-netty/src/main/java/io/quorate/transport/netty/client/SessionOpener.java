// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.OpenSession;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ClientSession;
import io.quorate.client.RetriedCommand;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.client.RequestSender.Kind;
import io.quorate.transport.netty.threads.LoopTimer;
import io.quorate.transport.netty.threads.LoopTimer.Backoff;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.wire.Fields;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks one server after the other for a session. Every command needs one, so this is also where
 * commands wait until the {@code MachineGuard} has recognized the state machine. Confined to the
 * event loop.
 */
final class SessionOpener {
  /** Time beyond its limit after which an attempt or a pause counts as lost. */
  private static final long MARGIN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Opened(ClientResponse response, long mark) {}

  private final RequestSender sender;
  private final LoopTimer timer;
  private int failures;
  private long attempts;
  private long lostAt = System.nanoTime();

  /** A session that waits for the probe. A new one for each attempt would evict those of others. */
  private @Nullable Opened opened;

  SessionOpener(RequestSender sender, LoopTimer timer) {
    this.sender = sender;
    this.timer = timer;
  }

  /** Goes on if an error, such as a full heap, has lost the end of an attempt or of a pause. */
  void check(ClientSession<CommandCall<?>> session) {
    if (System.nanoTime() - lostAt >= 0) {
      session.openAgain();
    }
  }

  /** Makes one attempt, and tells the session how it has ended. */
  void open(ClientSession<CommandCall<?>> session) {
    NodeAddress server = sender.servers().current();
    Round round = new Round(session, server, ++attempts);
    long now = System.nanoTime();
    // The only server that the client knows may be unable to open a session, like a witness.
    sender.askForMembersIfDue(now);
    long limit = now + sender.attemptNanos;
    lostAt = limit + MARGIN_NANOS;
    round.begin(limit);
  }

  /** One attempt. Its requests travel together, so that the probe costs no round trip. */
  private final class Round {
    private final ClientSession<CommandCall<?>> session;
    private final NodeAddress server;
    private final long number;
    private int unanswered = 1;
    private @Nullable ClientResponse refusal;
    private @Nullable Throwable failure;

    Round(ClientSession<CommandCall<?>> session, NodeAddress server, long number) {
      this.session = session;
      this.server = server;
      this.number = number;
    }

    void begin(long limit) {
      if (opened == null) {
        long mark = ThreadLocalRandom.current().nextLong();
        ask(new OpenSession(mark), limit, response -> {
          opened = response.outcome() == Outcome.DONE ? new Opened(response, mark) : null;
        });
      }
      ClientRequest.Ask probe = sender.guard().machine().openProbe();
      if (probe != null) {
        ask(probe, limit, response -> {}); // The guard sees each answer.
      }
      countDown();
    }

    private void ask(ClientRequest.Action action, long limit, Consumer<ClientResponse> receiver) {
      unanswered++;
      sender.ask(server, action, Fields.NONE, Kind.MOVABLE, limit, (response, thrown) -> {
        if (number != attempts) {
          return;
        }
        if (response == null) {
          failure = thrown;
        } else {
          receiver.accept(response);
          if (response.outcome() == Outcome.REFUSED
              || (refusal == null && response.outcome() != Outcome.DONE)) {
            refusal = response;
          }
        }
        countDown();
      });
    }

    private void countDown() {
      if (--unanswered > 0) {
        return;
      }
      Opened ready = opened;
      if (ready != null && sender.guard().machine().openProbe() == null) {
        opened = null;
        failures = 0;
        session.onOpened(ready.response, ready.mark);
      } else {
        tellWaitingCalls();
        repeatLater();
      }
    }

    private void tellWaitingCalls() {
      for (CommandCall<?> call : session.waiting()) {
        if (refusal != null && sender.guard().machine().isMismatch(refusal)) {
          NetworkThread.clearInterrupt();
          call.future.completeExceptionally(
              new IllegalArgumentException(refusal.content().toUtf8()));
        } else if (refusal != null) {
          call.repeatBecause(server, refusal);
        } else if (failure != null) {
          call.repeatBecause(server, failure);
        }
      }
      session.onNotOpened(refusal);
    }

    private void repeatLater() {
      boolean hasUntried = ++failures < sender.servers().all().size();
      Backoff backoff = refusal == null && hasUntried ? Backoff.SHORT : Backoff.LONG;
      boolean isOverloaded = refusal != null && refusal.outcome() == Outcome.OVERLOADED;
      int limitMillis = isOverloaded ? RetriedCommand.MAX_PAUSE_MILLIS : Integer.MAX_VALUE;
      long pause = TimeUnit.MILLISECONDS.toNanos(backoff.millisAfter(failures, limitMillis));
      lostAt = System.nanoTime() + pause + MARGIN_NANOS;
      timer.afterNanos(pause, () -> {
        if (number == attempts) {
          session.openAgain();
        }
      });
    }
  }
}
