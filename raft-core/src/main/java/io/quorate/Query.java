// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;

import io.quorate.model.Bytes;
import io.quorate.runtime.hook.ExactCodec;
import io.quorate.text.FailureReason;
import io.quorate.text.Failures;
import io.quorate.text.QueryException;

/**
 * A named read-only query that remote clients can run on a state machine. The servers and the
 * clients use the same constant:
 *
 * <pre>{@code
 * static final Query<Long, Boolean> IS_FREE = new Query<>("is-free", Codec.int64(), FLAG);
 * static final Query<Void, Long> VALUE = Query.of("value", Codec.int64());
 * }</pre>
 *
 * @param name name of the query, unique for this type of state machine
 * @param question codec of the query's argument
 * @param answer codec of the result
 * @param <Q> type of the argument, or {@link Void} if the query has none
 * @param <A> type of the result
 */
public record Query<Q, A>(String name, Codec<Q> question, Codec<A> answer) {
  public Query {
    requireNonNull(question, "question");
    requireNonNull(answer, "answer");
    if (name.isBlank() || name.length() > 100) {
      throw new IllegalArgumentException("the name of a query needs 1 to 100 characters");
    }
  }

  /** Returns a query without an argument. */
  @SuppressWarnings("NullAway") // Void has no other value.
  public static <A> Query<Void, A> of(String name, Codec<A> answer) {
    return new Query<>(name, Codec.of(_ -> Bytes.EMPTY, bytes -> null), answer);
  }

  /** Decodes the question of a remote client, and marks a failure as one of the question. */
  Q decode(Bytes bytes) {
    try {
      return question.decode(ExactCodec.check(question, bytes));
    } catch (RuntimeException e) {
      // Jackson, on which this module does not depend, blames the service's classes with this type.
      Throwable cause = e.getCause();
      if (cause != null && cause.getClass().getSimpleName().equals("InvalidDefinitionException")) {
        throw e;
      }
      throw new QueryException(FailureReason.UNREADABLE, Failures.describe(e));
    }
  }
}
