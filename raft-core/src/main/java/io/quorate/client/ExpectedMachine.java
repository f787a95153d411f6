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
}
