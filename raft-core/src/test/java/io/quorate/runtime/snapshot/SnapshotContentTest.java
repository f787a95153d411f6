// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.GroupId;
import io.quorate.runtime.SteppedNode;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * State machines that do not notice a failed stream, because {@link PrintStream} and
 * {@link Scanner} hide exceptions. The library must notice it for them.
 */
class SnapshotContentTest {
  private @Nullable SteppedNode node;

  /** Writes a snapshot with a PrintStream, and closes the node in the middle of it. */
  private final class Printing implements StateMachine<String, String> {
    @Override
    public String apply(Entry<String> entry) {
      return entry.command();
    }

    @Override
    public Capture snapshot() {
      return this::write;
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException("no test restores this state");
    }

    private void write(OutputStream out) {
      PrintStream text = new PrintStream(out, false, StandardCharsets.UTF_8);
      text.println("first half");
      text.flush();
      if (node != null) {
        node.node.close();
      }
      text.println("second half");
      text.flush();
    }
  }

  @Test
  @DisplayName("a snapshot is not published if close() interrupts its writing")
  void truncatedWrite() throws IOException {
    MemorySnapshotDisk disk = new MemorySnapshotDisk();
    SteppedNode writing = new SteppedNode(CONFIG, MemorySnapshotStore.open(disk), new Printing());
    node = writing;
    writing.leading();
    var _ = writing.node.snapshot();
    writing.workers.runAll();

    assertThat(MemorySnapshotStore.open(disk).list(GroupId.FIRST)).isEmpty();
  }

  @Test
  @DisplayName("a node does not use a state if a part of the snapshot could not be read")
  void truncatedRead() {
    byte[] content = "12 34 56 78".getBytes(StandardCharsets.UTF_8);
    InputStream failsOnce = new FilterInputStream(new ByteArrayInputStream(content)) {
      private int reads;

      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        reads++;
        if (reads == 2) {
          throw new IOException("bad sector");
        }
        return super.read(target, offset, Math.min(3, length));
      }

      @Override
      public int available() {
        return 0;
      }
    };
    SnapshotInput in = new SnapshotInput(failsOnce);
    Scanner numbers = new Scanner(in, StandardCharsets.UTF_8);
    int sum = 0;
    while (numbers.hasNextInt()) {
      sum += numbers.nextInt();
    }
    assertThat(sum).as("sum of the numbers that the state machine has read").isEqualTo(12);
    assertThatIOException().isThrownBy(in::finish).withMessageContaining("bad sector");
  }
}
