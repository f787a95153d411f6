// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.fixtures.StoredLogs;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Refusal;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Handshakes about a group that does not run. A seed takes {@code NUMBER_MISSING} for a denial. */
class MissingGroupTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final long STORED = 900;

  private static RefusalReason refusal(long group, int clusterHash) throws IOException {
    Hello.Builder hello = RawEnd.hello("cluster", A, B);
    hello.getIntroductionBuilder().setGroup(group).setClusterHash(clusterHash);
    return refusal(hello);
  }

  private static RefusalReason refusal(Hello.Builder hello) throws IOException {
    try (NettyTransport transport =
        Untimed.transport("cluster", B).listen("127.0.0.1:0").build()) {
      transport.start(new StoredLogs(Set.of(GroupId.FIRST, new GroupId(STORED))));
      try (RawEnd caller = RawEnd.connect(transport.localAddress())) {
        return RefusalFrames.reasonOf(caller.enter(hello).header(Refusal.parser()));
      }
    }
  }

  @Test
  @DisplayName("a stored group is not denied to a caller without a cluster")
  void stored() throws IOException {
    assertThat(refusal(STORED, 0)).isEqualTo(RefusalReason.NOT_SERVED);
  }

  @Test
  @DisplayName("a seed that is starting does not answer a question about its groups as empty")
  void starting() throws IOException {
    for (long group : new long[] {0, STORED}) {
      assertThat(refusal(Handshake.trialHello("cluster", A, B, group).toBuilder()))
          .isEqualTo(RefusalReason.NOT_SERVED);
    }
  }

  @Test
  @DisplayName("a group without a log is denied")
  void missing() throws IOException {
    assertThat(refusal(STORED + 1, 0)).isEqualTo(RefusalReason.NUMBER_MISSING);
  }

  @Test
  @DisplayName("a member that starts a group earlier gets the refusal that causes no warning")
  void member() throws IOException {
    assertThat(refusal(STORED, 1)).isEqualTo(RefusalReason.NUMBER_MISSING);
  }
}
