// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Jvm;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Limits;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Names often come from the users of an application, and must not forge lines in its log. */
@SuppressWarnings("LockNotBeforeTry") // No test leaves anything behind.
@Tag("slow")
class NamesTest {
  private static final String NAME = "ann\nFORGED \u001b[2J";
  private static final String PRINTED = "ann?FORGED ?[2J";

  @Test
  void exceptionsShowNamesAsText() {
    VirtualProcess process = new VirtualProcess();
    FencedLock lock = process.structures.lock(NAME);
    assertThatThrownBy(lock::unlock).hasMessageContaining(PRINTED);
    lock.lock();
    process.pause(LEASE);
    assertThatThrownBy(lock::unlock).hasMessageContaining(PRINTED);
    lock.lock();
    process.apply(new Command.SetLimits(new Limits(9, 0, 9, 9, 9)));
    assertThatThrownBy(new Structures(process.session, null).lock(NAME)::lock)
        .isInstanceOf(LimitExceededException.class)
        .hasMessageContaining(PRINTED);
    process.isDelayed = command -> true;
    assertThatThrownBy(lock::unlock).hasMessageContaining(PRINTED);
  }

  @Test
  void theLogShowsNamesAsText() throws Exception {
    assertThat(Jvm.run(getClass(), "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"))
        .contains("LeaseKeeper", "ListenerLifecycle", "Candidate", "Session", PRINTED)
        .doesNotContain("\nFORGED", "\u001b");
  }

  public static void main(String[] args) {
    VirtualProcess process = new VirtualProcess();
    process.structures.lock(NAME).lock();
    process.structures.map(NAME).addListener(NAME, state -> {
      throw new AssertionError(NAME);
    });
    process.structures.election(NAME).campaign(NAME, fence -> {
      throw new IOException(NAME);
    });
    process.advance(LEASE);
    process.isDelayed = command -> true;
    process.advance(LEASE.multipliedBy(3));
  }
}
