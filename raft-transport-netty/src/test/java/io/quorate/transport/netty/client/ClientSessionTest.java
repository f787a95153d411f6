// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.session.SessionId;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClientSessionTest {
  private static CommandCall<Long> commandEndingIn(long seconds) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    return new CommandCall<>(Bytes.utf8("x"), Codec.int64(), deadline);
  }

  @Test
  @DisplayName("a command that has waited until its deadline is not sent any more")
  void overdue() {
    ClientSession session = new ClientSession();
    CommandCall<Long> inTime = commandEndingIn(3600);
    session.add(commandEndingIn(-1));
    session.add(inTime);
    session.onOpened(new SessionId(1, 1));

    assertThat(session.begin()).isSameAs(inTime);
    assertThat(session.begin()).isNull();
  }
}
