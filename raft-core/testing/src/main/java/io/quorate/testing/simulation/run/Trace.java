// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.run;

import io.quorate.RaftException;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the course of a run, on request as text or as a hash. The hash covers each step of a
 * core, the content of all messages and writes, the entries that are applied, and what callers get.
 * A repeated run has the same hash on every JVM.
 */
public final class Trace {
  /** Number of lines of the servers' log that a failure shows. */
  private static final int LAST_LOGGED = 20;

  private final @Nullable Consumer<String> lines;
  private final Deque<String> lastLogged = new ArrayDeque<>();
  private final @Nullable TraceHash hash;

  /** Creates a trace that keeps only the last lines of the servers' log. */
  public Trace() {
    this(null, null);
  }

  /** Creates a trace that also passes its lines to this consumer. */
  public Trace(Consumer<String> lines) {
    this(lines, null);
  }

  private Trace(@Nullable Consumer<String> lines, @Nullable TraceHash hash) {
    this.lines = lines;
    this.hash = hash;
  }

  /** Creates a trace that computes the hash, and passes its lines to a consumer if there is one. */
  public static Trace hashed(@Nullable Consumer<String> lines) {
    return new Trace(lines, new TraceHash());
  }

  /** Returns the hash of the run so far, or 0 if this trace computes none. */
  public long hash() {
    return hash == null ? 0 : hash.value();
  }

  /** Returns whether anybody reads the lines. */
  public boolean isRead() {
    return lines != null;
  }

  public void stepped(long now, GroupId group, NodeId server, Input input) {
    if (hash != null) {
      hash.mix(List.of(now, group, server));
      hash.mix(input instanceof Input.Received received ? received.message() : null);
    }
    if (isRead()) {
      Object shown = input instanceof Input.Received received ? received.message() : input;
      say(now, group, server + " <- " + shown);
    }
  }

  public void flushed(long now, GroupId group, CoreStatus status, List<Effect> effects) {
    if (hash != null) {
      hash.mix(status);
      effects.forEach(effect -> hash.mix(contentOf(effect)));
    }
    if (isRead()) {
      for (Effect effect : effects) {
        say(now, group, status.self() + " -> " + effect);
      }
      say(now, group, status.toString());
    }
  }

  /**
   * Returns what an effect sends, writes, applies or lets read. Any other effect shows in its
   * consequences, so its form may change.
   */
  private static @Nullable Object contentOf(Effect effect) {
    if (effect instanceof Effect.ReadsReady ready) {
      return List.of(ready.reads().size(), ready.index(), ready.validUntil());
    }
    return effect instanceof Effect.Send
            || effect instanceof Effect.SendSnapshot
            || effect instanceof Effect.Persist
            || effect instanceof Effect.Apply
            || effect instanceof Effect.Restore
        ? effect
        : null;
  }

  /** Takes a message that enters the network. Not all of them come from a core. */
  public void sent(Message message) {
    if (hash != null) {
      hash.mix(message);
    }
  }

  /** Takes the end of a request. The type of a {@link RaftException} is a part of the API. */
  public void answered(long now, @Nullable Object answer, @Nullable Throwable failure) {
    if (hash != null) {
      hash.mix(now);
      hash.mix(answer);
      hash.mix(
          failure instanceof RaftException refusal
              ? List.of(refusal.getClass().getSimpleName(), refusal.mayHaveApplied())
              : failure);
    }
  }

  /** Takes a line that a server has logged. */
  public void logged(long now, String line) {
    if (lastLogged.size() == LAST_LOGGED) {
      lastLogged.remove();
    }
    lastLogged.add(line(now, line));
    say(now, line);
  }

  /** Returns the last lines that the servers have logged. */
  public Iterable<String> lastLogged() {
    return lastLogged;
  }

  private void say(long now, GroupId group, String what) {
    say(now, group.equals(GroupId.FIRST) ? what : group + ": " + what);
  }

  public void say(long now, String what) {
    if (lines != null) {
      lines.accept(line(now, what));
    }
  }

  private static String line(long now, String what) {
    return String.format(Locale.ROOT, "%12.3f ms  %s", now / 1e6, what);
  }
}
