// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.feature.MemberPings.INTERVAL_NANOS;
import static io.quorate.runtime.feature.PingedMember.ROUNDS_WITHOUT_PING;
import static io.quorate.runtime.feature.PingedMember.VALID_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.message.types.ServerMessage;
import io.quorate.message.types.ServerMessage.Ping;
import io.quorate.message.types.ServerMessage.PingResponse;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Finding;
import io.quorate.model.LogEntry;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.SteppedNode;
import io.quorate.spi.LogStorage;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node beside a member, a transport or a log with which it cannot work. */
@NullMarked
class IncompatibleMemberTest {
  private static final int TOO_OLD = Ping.LAST_PROTOCOL - 1;

  private final SteppedNode node = new SteppedNode(A, B, C);

  @Test
  @DisplayName("a member of preview 9 or earlier gets only pings, and the finding names the way")
  void refused() {
    ping(TOO_OLD);
    assertThat(findings()).singleElement().satisfies(finding -> {
      assertThat(finding.server()).isEqualTo(B);
      assertThat(finding.problem()).isEqualTo("a refuses b, whose release is too old.");
      assertThat(finding.advice()).contains("to preview 10 first");
    });

    append();
    assertThat(node.node.status().lastIndex()).isZero();
    node.transport.takeSent();
    for (int i = 0; i < 5; i++) {
      ping(TOO_OLD);
      node.workers.pass(INTERVAL_NANOS);
    }
    assertThat(node.transport.takeSent())
        .anyMatch(sent -> sent.to().equals(C) && !(sent instanceof ServerMessage))
        .filteredOn(sent -> sent.to().equals(B))
        .isNotEmpty()
        .allMatch(sent -> sent instanceof Ping || sent instanceof PingResponse);
  }

  @Test
  @DisplayName("the answer to a ping names the protocol of this release")
  void ownProtocol() {
    ping(Ping.LAST_PROTOCOL);
    assertThat(node.transport.takeSent()).contains(new PingResponse(A, B, 0, Ping.PROTOCOL));
  }

  @ParameterizedTest
  @ValueSource(ints = {Ping.LAST_PROTOCOL, Ping.PROTOCOL, Ping.PROTOCOL + 1})
  @DisplayName("the refusal ends as soon as the member runs preview 10")
  void upgraded(int protocol) {
    ping(TOO_OLD);
    ping(protocol);
    append();
    assertThat(node.takeAcknowledged()).isNotEmpty();
    assertThat(findings()).isEmpty();
  }

  @Test
  @DisplayName("a member that is silent is not refused, whatever it has said before")
  void silent() {
    ping(TOO_OLD);
    node.workers.pass(VALID_NANOS + INTERVAL_NANOS);
    assertThat(findings()).isEmpty();
    node.workers.pass(2 * ROUNDS_WITHOUT_PING * INTERVAL_NANOS);
    assertThat(findings()).isEmpty();
  }

  @Test
  @DisplayName("a transport that drops the pings is reported, but its member is not refused")
  void droppedPings() {
    followWithoutPings();
    assertThat(findings()).singleElement().satisfies(finding -> {
      assertThat(finding.problem()).contains("no pings");
      assertThat(finding.advice()).contains("to preview 10 first");
    });
    assertThat(node.node.status().lastIndex()).isOne();
    ping(Ping.PROTOCOL);
    assertThat(findings()).isEmpty();
  }

  @Test
  @DisplayName("a link that holds back the later pings is no incompatible transport")
  void congestedLink() {
    ping(Ping.PROTOCOL);
    followWithoutPings();
    assertThat(findings()).isEmpty();
  }

  @Test
  @DisplayName("no node starts on a log that does not keep facts")
  void logWithoutFacts() {
    LogStorage log = MemoryLogStorage.create();
    InvocationHandler withDefaults = (proxy, method, arguments) -> method.isDefault()
        ? InvocationHandler.invokeDefault(proxy, method, arguments)
        : method.invoke(log, arguments);
    StateMachine<Long, Long> echo = entry -> entry.command();
    var builder = RaftNode.builder(echo, Codec.int64())
        .transport(new FakeTransport(A))
        .storage((LogStorage) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {LogStorage.class}, withDefaults))
        .bootstrap(List.of(A));
    assertThatThrownBy(builder::start)
        .hasMessageContaining("must override facts and writeWithFacts");
  }

  private void followWithoutPings() {
    for (int i = 0; i <= 2 * ROUNDS_WITHOUT_PING; i++) {
      append();
      node.workers.pass(INTERVAL_NANOS * 2 / 3);
    }
  }

  private void append() {
    node.append(B, 1, EntryId.NONE, 0, new LogEntry(1, 1, EntryKind.NO_OP, Bytes.EMPTY));
    node.workers.runAll();
  }

  private void ping(int protocol) {
    node.workers.runAll();
    node.transport.deliver(new Ping(B, A, 0, protocol));
    node.workers.runAll();
  }

  private List<Finding> findings() {
    return node.node.health().findings().stream()
        .filter(finding -> finding.kind().equals("incompatible"))
        .toList();
  }
}
