// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.OutcomeUnknownException;
import io.quorate.Query;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A server that takes a new command")
class NewCommandsTest {
  private static final NodeId SELF = NodeId.of("n1");

  /** Sums numbers. A negative one needs version 2. */
  private static final class Sum extends StateMachineHooks implements StateMachine<Long, Long> {
    private long sum;

    @Override
    protected void requireVersion(Object command, int version) {
      if ((Long) command < 0 && version < 2) {
        throw new IllegalArgumentException("the sign needs version 2");
      }
    }

    @Override
    public int version() {
      return 2;
    }

    @Override
    public Long apply(Entry<Long> entry) {
      sum += entry.command();
      return sum;
    }
  }

  private static final Codec<Long> RESULTS = Codec.of(
      sum -> {
        if (sum == 13) {
          throw new IllegalArgumentException("the field sum is unlucky");
        }
        return Codec.int64().encode(sum);
      },
      Codec.int64()::decode);

  private static final Query<Long, Long> ECHO = new Query<>("echo", Codec.int64(), Codec.int64());

  private final String address = LoopbackPorts.reserveAddress();
  private final Sum machine = new Sum();

  private RaftNode.Builder<Long, Long> builder() {
    return RaftNode.builder(machine, Codec.int64())
        .transport(NettyTransport.builder("sums", SELF).listen(address).build())
        .storage(MemoryLogStorage.create())
        .config(Steady.ALONE)
        .clients(RESULTS)
        .query(ECHO, question -> question);
  }

  private RaftNode<Long, Long> startAtVersion1() throws IOException {
    RaftNode<Long, Long> node = builder().bootstrap(Map.of(SELF, address)).start();
    node.campaign();
    node.propose(1L).join();
    return node;
  }

  private <C> RaftClient<C, Long> client(Codec<C> commands) {
    return RaftClient.builder("sums", commands, Codec.int64()).servers(address).build();
  }

  @Test
  @DisplayName("logs none that needs a later version, and takes it directly after the raise")
  void version() throws IOException {
    try (var node = startAtVersion1();
        var client = client(Codec.int64())) {
      for (var early : List.of(node.propose(-5L), client.propose(-5L))) {
        assertThatThrownBy(early::join)
            .cause()
            .isInstanceOf(CommandFailedException.class)
            .hasMessageContainingAll("refused", "the sign needs version 2");
      }
      assertThat(client.propose(1L).join().result()).isEqualTo(2);

      node.change(change -> change.version(2)).join();

      assertThat(node.propose(-5L).join().result()).isEqualTo(-3);
      assertThat(client.propose(-5L).join().result()).isEqualTo(-8);
    }
  }

  @Test
  @DisplayName("waits for the version of a cluster that it does not know yet")
  void unknownVersion() throws IOException {
    try (var node = builder().seeds(Map.of(SELF, address)).start()) {
      var first = node.propose(-5L);
      node.campaign();

      assertThat(first.join().result()).isEqualTo(-5);
    }
  }

  @Test
  @DisplayName("refuses a number with surplus bytes, in a command and in a question")
  void surplusBytes() throws IOException {
    try (var node = startAtVersion1();
        var client = client(Codec.utf8())) {
      var asText = new Query<>("echo", Codec.utf8(), Codec.int64());
      for (var call :
          List.of(client.propose("{\"cents\":9800}"), client.query(asText, "{\"cents\":9800}"))) {
        assertThatThrownBy(call::join).hasMessageContaining("14 bytes instead of 8");
      }
      assertThat(node.propose(0L).join().result()).isEqualTo(1);
    }
  }

  @Test
  @DisplayName("tells a client that it was applied, and why its result cannot be sent")
  void refusedResult() throws IOException {
    try (var node = startAtVersion1();
        var client = client(Codec.int64())) {
      assertThatThrownBy(client.propose(12L)::join)
          .cause()
          .isInstanceOfSatisfying(
              OutcomeUnknownException.class,
              unknown -> assertThat(unknown.isHandled()).isTrue())
          .hasMessageStartingWith("the command was applied")
          .hasMessageContaining("the field sum is unlucky");
      assertThat(node.propose(0L).join().result()).isEqualTo(13);
    }
  }
}
