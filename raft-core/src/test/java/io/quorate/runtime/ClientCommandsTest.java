// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.remote.ClientRequestRouter;
import io.quorate.runtime.remote.ServedNode;
import io.quorate.runtime.start.StartMode;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.spi.ClientRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Commands of remote clients on their way from the checks to the log. Nothing is committed. */
class ClientCommandsTest {
  private final SteppedNode leader = new SteppedNode(
          SteppedNode.CONFIG,
          FaultyStorage.inMemory(),
          new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A, B, C))),
          new SlowChecks())
      .leading();
  private final ClientRequestRouter router = leader.newRouter();
  private final long firstIndex = leader.node.status().lastIndex();
  private final List<Outcome> outcomes = new ArrayList<>();

  /** Number of commands in the log at the start of each slow check. */
  private final List<Long> appendedBeforeChecks = new ArrayList<>();

  private long sequence;

  private final class SlowChecks implements StateMachine<String, String> {
    @Override
    public void validate(String command) {
      if (command.equals("slow")) {
        appendedBeforeChecks.add(appended());
        leader.workers.stall(TimeUnit.MILLISECONDS.toNanos(2));
      }
    }

    @Override
    public String apply(Entry<String> entry) {
      return entry.command();
    }
  }

  ClientCommandsTest() {
    ServedNode<String, String> node = leader.served();
    router.serve(new ServedNode<>(
        node.api(),
        node.core(),
        node.admission(),
        node.backups(),
        node.watches(),
        node.stateIndex(),
        node.hasOldRules(),
        new ClientAccess<>(Codec.utf8(), Map.of(), Map.of(), false, Map.of())));
  }

  private void send(String... commands) {
    for (String text : commands) {
      SessionCommand command =
          new SessionCommand(new SessionId(1, 7), ++sequence, 1, Bytes.utf8(text));
      router.onRequest(
          new ClientRequest(GroupId.FIRST, 1_000, new ClientRequest.Propose(command)).toBytes(),
          ClientRole.CLIENT,
          answer -> outcomes.add(ClientResponse.fromBytes(answer).outcome()));
    }
  }

  /** Runs the workers that are not busy, and returns the number of commands in the log. */
  private long appended() {
    leader.workers.runAll();
    return leader.node.status().lastIndex() - firstIndex;
  }

  @Test
  @DisplayName("a checked command does not wait for a second slow check")
  void slowChecks() {
    send("fast", "slow", "slow");

    assertThat(appended()).isEqualTo(3);
    assertThat(appendedBeforeChecks).containsExactly(0L, 2L);
  }

  @Test
  @DisplayName("a failed hand-over neither refuses a command nor submits another one twice")
  void failedHandOver() {
    send("fast", "slow", "slow");
    leader.workers.exhaustMemoryAfter(1);
    leader.workers.run("clients");

    assertThat(outcomes).containsExactly(Outcome.UNKNOWN);
    assertThat(appended()).isEqualTo(2);
  }

  @Test
  @DisplayName("the server takes further commands after the last hand-over of a batch has failed")
  void goesOn() {
    send("fast");
    leader.workers.exhaustMemoryAfter(0);
    leader.workers.run("clients");
    send("fast");

    assertThat(appended()).isEqualTo(1);
    assertThat(outcomes).containsExactly(Outcome.UNKNOWN);
  }
}
