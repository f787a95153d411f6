// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.Codec;
import io.quorate.model.Bytes;

/**
 * A codec of results that also tells a client how to recognize its state machine. The client then
 * sends no command to another one, whose codec might accept the bytes.
 *
 * @param probe a cheap query that only this state machine serves
 * @param advice what follows the name of a group that runs another state machine
 */
public record ExpectedMachine<R>(Codec<R> results, ClientRequest.Ask probe, String advice)
    implements Codec<R> {
  @Override
  public Bytes encode(R result) {
    return results.encode(result);
  }

  @Override
  public R decode(Bytes bytes) {
    return results.decode(bytes);
  }

  /**
   * A codec of answers that marks a watch which its caller repeats for ever, and whose condition
   * depends on the state alone. A client parks such a watch at its server, and fails it early in an
   * outage. Other watches keep asking every 2 s, because their conditions may read a clock.
   *
   * @param isReserved whether it takes one of a few places beside those of the other watches
   */
  public record StandingWatch<A>(Codec<A> answers, boolean isReserved) implements Codec<A> {
    @Override
    public Bytes encode(A answer) {
      return answers.encode(answer);
    }

    @Override
    public A decode(Bytes bytes) {
      return answers.decode(bytes);
    }
  }
}
