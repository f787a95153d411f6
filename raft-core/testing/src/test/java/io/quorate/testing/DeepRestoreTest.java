// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

/** The test tools restore what a server restores, although the test's thread has a small stack. */
class DeepRestoreTest {
  private static final class Depth implements StateMachine<Long, Long> {
    long frames;

    @Override
    public Long apply(Entry<Long> entry) {
      frames += entry.command();
      return frames;
    }

    @Override
    public Capture snapshot() {
      long captured = frames;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      frames = descend(new DataInputStream(in).readLong());
    }

    private static long descend(long left) {
      return left == 0 ? 0 : 1 + descend(left - 1);
    }
  }

  @Test
  void aRestartAndTheCheckPass() {
    try (var cluster = TestCluster.start(3, 1, Depth::new, Codec.int64())) {
      cluster.propose(200_000L);
      NodeId id = cluster.leader();
      cluster.await(cluster.node(id).snapshot());
      cluster.crash(id);
      cluster.restart(id);
      cluster.propose(1L);
      cluster.settle();

      assertThat(cluster.stateMachine(id).frames).isEqualTo(200_001);
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }
}
