// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.client.ClientRequest.OpenSession;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ClientSession;
import io.quorate.client.RetriedCommand;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.client.RequestSender.Kind;
import io.quorate.transport.netty.threads.LoopTimer;
import io.quorate.transport.netty.threads.LoopTimer.Backoff;
import io.quorate.wire.Fields;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Asks one server after the other for a session. Confined to the event loop. */
final class SessionOpener {
  /** Time beyond its limit after which an attempt or a pause counts as lost. */
  private static final long MARGIN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final RequestSender sender;
  private final LoopTimer timer;
  private int failures;
  private long attempts;
  private long lostAt = System.nanoTime();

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
    long attempt = ++attempts;
    long mark = ThreadLocalRandom.current().nextLong();
    NodeAddress server = sender.servers().current();
    long now = System.nanoTime();
    // The only server that the client knows may be unable to open a session, like a witness.
    sender.askForMembersIfDue(now);
    long limit = now + sender.attemptNanos;
    lostAt = limit + MARGIN_NANOS;
    sender.ask(
        server, new OpenSession(mark), Fields.NONE, Kind.MOVABLE, limit, (response, failure) -> {
          if (attempt != attempts) {
            return;
          }
          if (response != null && response.outcome() == Outcome.DONE) {
            failures = 0;
            session.onOpened(response, mark);
            return;
          }
          for (CommandCall<?> call : session.waiting()) {
            if (response == null) {
              call.repeatBecause(server, failure);
            } else {
              call.repeatBecause(server, response);
            }
          }
          session.onNotOpened(response);
          boolean hasUntried = ++failures < sender.servers().all().size();
          Backoff backoff = response == null && hasUntried ? Backoff.SHORT : Backoff.LONG;
          boolean isOverloaded = response != null && response.outcome() == Outcome.OVERLOADED;
          int limitMillis = isOverloaded ? RetriedCommand.MAX_PAUSE_MILLIS : Integer.MAX_VALUE;
          long pause = TimeUnit.MILLISECONDS.toNanos(backoff.millisAfter(failures, limitMillis));
          lostAt = System.nanoTime() + pause + MARGIN_NANOS;
          timer.afterNanos(pause, () -> {
            if (attempt == attempts) {
              session.openAgain();
            }
          });
        });
  }
}
