// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.runtime.SteppedNode;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RestoreCheckTest {
  private static class WithoutSnapshots implements StateMachine<String, String> {
    @Override
    public String apply(Entry<String> entry) {
      return "";
    }

    @Override
    public @Nullable Capture snapshot() {
      return null;
    }
  }

  private static class WithoutRestore extends WithoutSnapshots {
    @Override
    public Capture snapshot(StatePosition position) {
      return out -> out.write(1);
    }
  }

  private static final class Complete extends WithoutRestore {
    @Override
    public void restore(InputStream in, StatePosition position) {}
  }

  @Test
  @DisplayName("a state machine starts unless it takes snapshots that it cannot restore")
  void start() {
    assertThatThrownBy(() -> new SteppedNode(Codec.utf8(), new WithoutRestore()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("WithoutRestore", "implement restore");
    assertThatNoException().isThrownBy(() -> new SteppedNode(Codec.utf8(), new WithoutSnapshots()));
    assertThatNoException().isThrownBy(() -> new SteppedNode(Codec.utf8(), new Complete()));
  }
}
