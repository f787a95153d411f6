// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrong arguments fail at once with a clear message, and the server continues to work. */
@Tag("slow")
class ArgumentsTest {
  private static final NodeId A = NodeId.of("a");

  private RaftNode.Builder<String, Integer> running;
  private RaftNode<String, Integer> node;

  @BeforeEach
  void start() throws Exception {
    CountDownLatch leads = new CountDownLatch(1);
    StateMachine<String, Integer> lengths = entry -> entry.command().length();
    running = RaftNode.builder(lengths, Codec.utf8())
        .transport(new MemoryNetwork().transport(A))
        .storage(MemoryLogStorage.create())
        .config(RaftConfig.builder().electionTimeout(Duration.ofMillis(200)).build())
        .listener(new RaftListener() {
          @Override
          public void onRole(RaftRole role, long term, @Nullable NodeId leader) {
            if (role == RaftRole.LEADER) {
              leads.countDown();
            }
          }
        })
        .bootstrap(List.of(A));
    node = running.start();
    assertThat(leads.await(30, TimeUnit.SECONDS)).as("the server leads").isTrue();
  }

  @AfterEach
  void servesAndCloses() throws Exception {
    assertThat(node.propose("still here").get(30, TimeUnit.SECONDS).result()).isEqualTo(10);
    node.close();
  }

  @Test
  @DisplayName("the leader refuses a change to 2,000 members, and still leads")
  void refusesManyMembers() throws Exception {
    node.propose("x").get(30, TimeUnit.SECONDS);
    assertThatThrownBy(() -> node.change(change -> {
              MembershipChange many = change;
              for (int i = 0; i < 2_000; i++) {
                many = many.addLearner(NodeId.of("n" + i));
              }
              return many;
            })
            .get(30, TimeUnit.SECONDS))
        .isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(MembershipChangeException.class)
        .hasMessageContaining("2001 members during the change, but the limit is 1000");
  }

  @Test
  @DisplayName("a second start() fails, and the running node keeps its log")
  void refusesSecondStart() {
    assertThatThrownBy(() -> running.start())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("once");
  }

  @ParameterizedTest(name = "[{index}]") // the arguments are not printable
  @ValueSource(
      strings = {"a:1\nERROR forged", "a\r:1", "\u001b[31m:1", "a\u2028:1", "a\u0085:1", "\u202ea:1"
      })
  @DisplayName("an address must not contain characters that could forge a line in a log")
  void refusesUnprintableAddresses(String address) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Member.at(address))
        .withMessageMatching("character [1-4] of an address is not printable");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> node.change(change -> change.addLearner(NodeId.of("b"), address)));
  }

  @Test
  @DisplayName("a timeout must be positive")
  void refusesTimeouts() {
    for (Duration timeout : List.of(Duration.ZERO, Duration.ofNanos(-1))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> node.propose("x", timeout))
          .withMessage("timeout is " + timeout + ", must be positive");
      assertThatIllegalArgumentException().isThrownBy(() -> node.read(() -> 1, timeout));
    }
  }

  @Test
  @DisplayName("the exception for a null argument names the argument")
  @SuppressWarnings("NullAway") // on purpose
  void namesNullArguments() {
    refusesNull("write", () -> ReadConsistency.after((Applied<?>) null));
    refusesNull("cursor", () -> ReadConsistency.after((String) null));
    refusesNull("command", () -> node.propose(null));
    refusesNull("timeout", () -> node.propose("x", null));
    refusesNull("query", () -> node.read(null));
    refusesNull("consistency", () -> node.read(() -> 1, (ReadConsistency) null));
    refusesNull("service", () -> node.whileLeader(null));
    refusesNull("description", () -> node.change(null));
    refusesNull("target", () -> node.transferLeadership(null));
    refusesNull("node", () -> node.change(change -> change.remove(null)));
    refusesNull("address", () -> node.change(change -> change.address(A, null)));
    refusesNull("node id", () -> NodeId.of(null));
    refusesNull("codec", () -> RaftNode.builder(entry -> 1, null));
    refusesNull("transport", () -> builder().transport(null));
    refusesNull("storage", () -> builder().storage(null));
    refusesNull("config", () -> builder().config(null));
    refusesNull(
        "requestTimeout", () -> RaftConfig.builder().requestTimeout(null).build());
    refusesNull("snapshots", () -> RaftConfig.builder().snapshots(null).build());
  }

  private static RaftNode.Builder<String, Integer> builder() {
    return RaftNode.builder(entry -> 1, Codec.utf8());
  }

  private static void refusesNull(String name, ThrowingCallable call) {
    assertThatNullPointerException().isThrownBy(call).withMessage(name);
  }

  @Test
  @DisplayName("a configuration has at most 1000 members, including outgoing voters")
  void limitsConfigurations() {
    List<NodeId> most = nodes(0, ClusterConfiguration.MAX_MEMBERS);
    assertThat(
            ClusterConfiguration.fromBytes(ClusterConfiguration.ofVoters(most).toBytes())
                .members())
        .hasSize(1000);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClusterConfiguration.ofVoters(nodes(0, 1001)))
        .withMessage("a configuration with 1001 members, but 1000 is the limit");
    assertThat(new ClusterConfiguration(nodes(0, 900), nodes(100, 1000), List.of(), List.of())
            .members())
        .hasSize(1000);
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new ClusterConfiguration(nodes(0, 900), nodes(101, 1001), List.of(), List.of()));
  }

  private static List<NodeId> nodes(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> NodeId.of("n" + i)).toList();
  }
}
