// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster remembers of a job. Its text is a stored format: {@code START END ID}, and a
 * reader ignores further words.
 *
 * @param end equal to the start while the run goes on, and after it has crashed
 * @param id tells a server that a write with an unknown outcome was its own
 */
record LastRun(Instant start, Instant end, String id) {
  private static final String NO_RUN = "-";

  /** Returns the record of a job that has been known since this time, and has not run yet. */
  static LastRun none(Instant since) {
    return new LastRun(since, since, NO_RUN);
  }

  static Optional<LastRun> parse(@Nullable String text) {
    String[] words = text == null ? new String[0] : text.split(" ", -1);
    try {
      return words.length < 3
          ? Optional.empty()
          : Optional.of(new LastRun(Instant.parse(words[0]), Instant.parse(words[1]), words[2]));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  boolean hasStarted() {
    return !id.equals(NO_RUN);
  }

  String text() {
    return start + " " + end + " " + id;
  }
}
