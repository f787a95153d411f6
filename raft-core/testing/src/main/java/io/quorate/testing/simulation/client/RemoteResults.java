// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.client;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.client.ClientResponse;
import io.quorate.model.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The results of commands with a session or a key. A workload has no codec for its results. So the
 * servers send the index at which the command was applied, and the remote client finds the result
 * here.
 */
public final class RemoteResults<R> {
  private static final Codec<Long> INDEXES = Codec.int64();

  private final Map<Long, R> byIndex = new HashMap<>();

  /**
   * Returns a codec for the results of one state machine.
   *
   * @param applied returns the index of the last applied command
   */
  public Codec<R> codec(LongSupplier applied) {
    return new Codec<>() {
      // Index of the result that was decoded last, and the last command at that time.
      private long repeated;

      private long repeatedAfter = -1;

      @Override
      public Bytes encode(R result) {
        long index = applied.getAsLong();
        if (index == repeatedAfter) {
          return INDEXES.encode(repeated); // The server passes on the result of a key.
        }
        byIndex.put(index, result);
        return INDEXES.encode(index);
      }

      @Override
      public R decode(Bytes bytes) {
        repeated = INDEXES.decode(bytes);
        repeatedAfter = applied.getAsLong();
        return requireNonNull(byIndex.get(repeated));
      }
    };
  }

  /** Returns the result in a successful answer. The answer may be about a repeated command. */
  Applied<R> in(ClientResponse response) {
    long index = INDEXES.decode(response.content());
    return new Applied<>(requireNonNull(byIndex.get(index)), index, response.term());
  }
}
