// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReportedProblemsTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeAddress OLD = NodeAddress.of("10.0.0.1:7100");
  private static final NodeAddress NEW = NodeAddress.of("10.0.0.2:7100");

  private final ReportedProblems problems = new ReportedProblems();

  @Test
  @DisplayName("a server that answers at none of its addresses is reported once for each of them")
  void unreachable() {
    assertThat(problems.addUnreachable(N1, OLD)).isTrue();
    assertThat(problems.addUnreachable(N1, NEW)).isTrue();
    assertThat(problems.addUnreachable(N1, OLD)).isFalse();
    assertThat(problems.addUnreachable(N1, NEW)).isFalse();
  }

  @Test
  @DisplayName("after a connection, the problems of this server are reported again")
  void forgotten() {
    NodeId other = NodeId.of("n10");
    problems.add("n1", "refused");
    problems.addUnreachable(N1, OLD);
    problems.addUnreachable(other, OLD);
    problems.forget(N1);
    assertThat(problems.contains("n1", "refused")).isFalse();
    assertThat(problems.addUnreachable(N1, OLD)).isTrue();
    assertThat(problems.addUnreachable(other, OLD)).isFalse();
  }
}
