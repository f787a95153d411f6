// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import io.quorate.model.Bytes;
import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the test tools need of a {@code TypedStateMachine}. {@code raft-json} implements it, because
 * this module cannot depend on that one.
 */
public interface TypedProbe {
  /**
   * A result or a refusal. Two are equal whatever the order of their sets and maps.
   *
   * @param content a hash of the values that also ignores the order of lists
   */
  record Reply(String json, long digest, long content) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Reply reply && reply.digest == digest;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(digest);
    }
  }

  /** Returns the object that the commands change. */
  Object state();

  /** Switches on the check of each call. */
  void reportMistakes(Consumer<String> mistakes);

  /** Shows each query with the index of the last command before it. */
  void reportQueries(BiConsumer<Long, Object> queries);

  /** Returns the reply to a command from its bytes. */
  Reply decode(Object command, Bytes reply);

  /** Returns the reply to a query, or null if it is one of another release. */
  @Nullable
  Reply answer(Object query);

  /** Restores the JSON of another replica, whatever a snapshot would say against it. */
  void restoreFrom(TypedProbe source) throws IOException;

  /**
   * Returns a command as a client of an earlier version sends it, or null if none could.
   *
   * @throws AssertionError if this release cannot read that form
   */
  @Nullable
  Object atVersion(Object command, int version) throws IOException;

  /** Throws an {@code AssertionError} if the state has something that this version lacks. */
  void requireVersion(int version, String when);
}
