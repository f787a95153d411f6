// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.ServerHeartbeat;
import io.quorate.model.GroupId;
import io.quorate.runtime.SteppedServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections of a healthy group beside many groups that cannot elect a leader. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class HopelessGroupsTest {
  private static final int HOPELESS = 4 * ElectionLimiter.MAX_ELECTIONS;
  private static final long STEP_MILLIS = 100;

  private final SteppedServer server = new SteppedServer(1 << 20);

  /** Groups that server b says it runs. It never answers a request for a vote. */
  private final List<ServerHeartbeat.Change> onB = new ArrayList<>();

  HopelessGroupsTest() throws IOException {}

  private void start(long group, boolean runsOnB) throws IOException {
    server.start(group, Entry::command, A, B, C);
    if (runsOnB) {
      onB.add(new ServerHeartbeat.Change(new GroupId(group), true));
    }
  }

  /** Lets time pass, and returns the group of each request for a pre-vote to b. */
  private List<Long> askedWithin(long millis) {
    server.transport.takeSent();
    for (long passed = 0; passed < millis; passed += STEP_MILLIS) {
      server.transport.deliver(
          new ServerHeartbeat(B, A, 1, List.copyOf(onB), onB.size(), 0, 0, 0, false));
      // All deadlines of a step pass together, which is much faster.
      server.workers.stall(Duration.ofMillis(STEP_MILLIS).toNanos());
      server.workers.runAll();
    }
    return server.transport.takeSent().stream()
        .filter(message -> message instanceof PreVote && message.to().equals(B))
        .map(message -> message.group().value())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("groups whose majority is down, or never answers, do not delay a healthy group")
  void healthyGroupGoesFirst(boolean majorityRuns) throws IOException {
    for (long group = 1; group <= HOPELESS; group++) {
      start(group, majorityRuns);
    }
    askedWithin(majorityRuns ? 1000 * (ElectionPermit.TIMEOUTS_UNTIL_POOR + 3) : 100);
    start(0, true);
    askedWithin(2000);

    List<Long> asked = askedWithin(1000);
    // A candidate asks again after two heartbeat intervals.
    assertThat(asked).filteredOn(group -> group == 0).hasSizeGreaterThanOrEqualTo(5);
    assertThat(Set.copyOf(asked)).as("all groups still get turns").hasSize(HOPELESS + 1);
  }

  @Test
  @DisplayName("a group that waits among the hopeless ones asks at once when its majority returns")
  void majorityReturns() throws IOException {
    for (long group = 1; group <= HOPELESS; group++) {
      start(group, false);
    }
    askedWithin(2000);
    // This group has just had its turn, so it will be the last one in the queue.
    long returning = askedWithin(200).get(0);
    askedWithin(200);
    onB.add(new ServerHeartbeat.Change(new GroupId(returning), true));

    assertThat(askedWithin(100)).contains(returning);
  }
}
