// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.model.Member;
import java.io.InputStream;

/**
 * Takes the place of the state machine on a witness, which stores the log but applies nothing. The
 * core never passes entries to it. It accepts snapshots, so that the library verifies them at each
 * start.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
public final class NoStateMachine<C, R> implements StateMachine<C, R>, Codec<C> {
  @Override
  public R apply(Entry<C> entry) {
    throw new IllegalStateException("a witness applies no commands");
  }

  @Override
  public void restore(InputStream in) {}

  @Override
  public int version() {
    return Member.EVERY_VERSION;
  }

  @Override
  public Bytes encode(C command) {
    throw new IllegalStateException("a witness has no commands");
  }

  @Override
  public C decode(Bytes bytes) {
    throw new IllegalStateException("a witness has no commands");
  }
}
