// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a command, as its session keeps it: a result, which may be null, or a text about a
 * failure.
 */
public final class CachedOutcome {
  private static final byte RESULT = 0;
  private static final byte FAILURE = 1;
  private static final byte NULL = 2;

  /** Outcome of a command whose result is null. */
  public static final Bytes OF_NULL = marked(NULL, Bytes.EMPTY);

  private CachedOutcome() {}

  public static Bytes ofResult(Bytes result) {
    return marked(RESULT, result);
  }

  public static Bytes ofFailure(String reason) {
    return marked(FAILURE, Bytes.utf8(reason));
  }

  private static Bytes marked(byte mark, Bytes content) {
    byte[] bytes = new byte[1 + content.size()];
    bytes[0] = mark;
    content.copyTo(bytes, 1);
    return Bytes.wrap(bytes);
  }

  /** Returns whether the command has failed. */
  public static boolean isFailure(Bytes outcome) {
    return mark(outcome) == FAILURE;
  }

  /** Returns why the key of a command was refused, or null if it has another outcome. */
  public static SessionDecision.@Nullable KeyRefused keyRefusalIn(Bytes outcome) {
    String failure = isFailure(outcome) ? failureIn(outcome) : null;
    return Stream.of(SessionDecision.KeyRefused.values())
        .filter(refused -> refused.reason().equals(failure))
        .findFirst()
        .orElse(null);
  }

  /** Returns the encoded result of a command that has not failed, or null if the result is null. */
  public static @Nullable Bytes resultIn(Bytes outcome) {
    return mark(outcome) == NULL ? null : outcome.from(1);
  }

  private static byte mark(Bytes outcome) {
    return outcome.size() < Long.BYTES
        ? outcome.toByteArray()[0]
        : (byte) (outcome.getLong(0) >>> 56);
  }

  /** Returns the reason of the failure. */
  public static String failureIn(Bytes outcome) {
    return outcome.from(1).toUtf8();
  }
}
