// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.HashMultimap;
import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftNode;
import io.quorate.json.JsonCodec;
import io.quorate.json.JsonStateMachine;
import io.quorate.model.NodeId;
import io.quorate.spring.JsonWithSpringTest.Payment;
import io.quorate.spring.JsonWithSpringTest.Refund;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the callers of a real node see if the JSON refuses a value. */
@Tag("slow")
@Timeout(120)
class JsonOnNodeTest {
  private static final Codec<Payment> CODEC = JsonCodec.of(Payment.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final String address = LoopbackPorts.reserveAddress();

  @TempDir
  Path data;

  static final class State {
    HashMultimap<String, Long> payments;
  }

  /** Has a state and results that JSON refuses. */
  static final class Ledger extends JsonStateMachine<State, Payment, Payment> {
    Ledger() {
      super(new State());
    }

    @Override
    public Payment apply(Entry<Payment> entry) {
      if (state().payments == null) {
        state().payments = HashMultimap.create();
      }
      state().payments.put("ann", entry.index());
      return new Refund();
    }

    int size() {
      return state().payments.size();
    }
  }

  private RaftNode<Payment, Payment> start(Ledger ledger) throws IOException {
    NodeId id = NodeId.of("n1");
    return RaftNode.builder(ledger, CODEC)
        .transport(NettyTransport.builder("ledger", id).listen(address).build())
        .dataDirectory(data)
        .seeds(Map.of(id, address))
        .clients(CODEC)
        .keys(CODEC, Duration.ofHours(1))
        .start();
  }

  private static void assertHandled(CompletableFuture<?> answer) {
    assertThatThrownBy(answer::join)
        .cause()
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class, e -> assertThat(e.isHandled()).isTrue());
  }

  @Test
  void aRefusalLosesNoCommand() throws IOException {
    Ledger ledger = new Ledger();
    try (var node = start(ledger);
        var client = RaftClient.builder("ledger", CODEC, CODEC).servers(address).build()) {
      assertThat(node.propose(new Payment(), TIMEOUT).join().result()).isInstanceOf(Refund.class);
      assertThatThrownBy(node.propose(new Refund())::join)
          .hasCauseInstanceOf(CommandFailedException.class)
          .hasMessageContaining("Refund comes back as");
      assertThat(node.read(ledger::size).join()).isEqualTo(1);

      assertHandled(client.propose(new Payment(), TIMEOUT));
      assertThat(node.read(ledger::size).join()).isEqualTo(2);

      assertThat(node.proposeOnce("key", new Payment()).join().result()).isInstanceOf(Refund.class);
      assertHandled(node.proposeOnce("key", new Payment()));
      assertHandled(client.proposeOnce("key", new Payment()));
      assertThat(node.read(ledger::size).join()).isEqualTo(3);

      assertThatThrownBy(node.snapshot()::join).hasStackTraceContaining("state.payments");
      assertThat(node.read(ledger::size).join()).isEqualTo(3);
    }
    Ledger restarted = new Ledger();
    try (var node = start(restarted)) {
      assertThat(node.read(restarted::size, TIMEOUT).join()).isEqualTo(3);
    }
  }
}
