// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.connection.Connection;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The time limit of a handshake, in virtual time. */
class PausedHandshakeTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();

  @BeforeEach
  void beginHandshake() {
    channel.freezeTime();
    channel
        .pipeline()
        .addLast(new HandshakeHandler(new Connection(channel), Duration.ofSeconds(2)) {
          @Override
          public void onFrame(Frame frame) {}
        });
    channel.pipeline().fireChannelActive();
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  private void runAfter(long millis) {
    channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
    channel.runPendingTasks();
  }

  @Test
  @DisplayName("a handshake ends at its limit")
  void endsAtLimit() {
    for (int millis = 0; millis < 2000; millis += 100) {
      assertThat(channel.isOpen()).isTrue();
      runAfter(100);
    }

    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  @DisplayName("a pause of the own process does not end a handshake")
  void survivesPause() {
    runAfter(60_000);

    assertThat(channel.isOpen()).isTrue();
  }
}
