// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.schedule;

import io.quorate.model.Internal;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster remembers of a job. Its text is a stored format: {@code START END ID}, followed
 * by {@code waits DUE NOTED} while a cron run waits. A reader ignores words that it does not know.
 *
 * @param end equal to the start while the run goes on, and after it has crashed
 * @param id tells a server that a write with an unknown outcome was its own
 */
@Internal
public record LastRun(
    Instant start, Instant end, String id, @Nullable Waiting waiting) {
  private static final String NO_RUN = "-";
  private static final String WAITS = "waits";

  /**
   * The next run, which is late although servers have led since it was due.
   *
   * @param notedAt time at which a leader has last confirmed that
   */
  public record Waiting(Instant due, Instant notedAt) {}

  LastRun(Instant start, Instant end, String id) {
    this(start, end, id, null);
  }

  /** Returns the record of a job that has been known since this time, and has not run yet. */
  static LastRun none(Instant since) {
    return new LastRun(since, since, NO_RUN);
  }

  static Optional<LastRun> parse(@Nullable String text) {
    String[] words = text == null ? new String[0] : text.split(" ", -1);
    try {
      return words.length < 3
          ? Optional.empty()
          : Optional.of(new LastRun(
              Instant.parse(words[0]), Instant.parse(words[1]), words[2], waitingIn(words)));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  private static @Nullable Waiting waitingIn(String[] words) {
    try {
      return words.length < 6 || !words[3].equals(WAITS)
          ? null
          : new Waiting(Instant.parse(words[4]), Instant.parse(words[5]));
    } catch (DateTimeParseException _) {
      return null;
    }
  }

  boolean hasStarted() {
    return !id.equals(NO_RUN);
  }

  LastRun with(@Nullable Waiting next) {
    return new LastRun(start, end, id, next);
  }

  String text() {
    return start + " " + end + " " + id
        + (waiting == null ? "" : " " + WAITS + " " + waiting.due + " " + waiting.notedAt);
  }
}
