// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.json.JsonCodec;
import io.quorate.json.JsonStateMachine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.ResolvableType;

/** What the starter adds to the format, whose own tests are in {@code raft-json}. */
class JsonWithSpringTest {
  private static final String CAUSE = "a restore would change state.names: a java.util.HashSet";

  @RegisterExtension
  final Applications applications = new Applications();

  static class Payment {
    long cents;
  }

  static class Refund extends Payment {
    String reason;
  }

  private static Payment proxyOf(Payment target) {
    ProxyFactory factory = new ProxyFactory(target);
    factory.setProxyTargetClass(true);
    return (Payment) factory.getProxy();
  }

  @Test
  void refusesAProxyBecauseItsDataIsInItsTarget() {
    Payment target = new Payment();
    target.cents = 5;
    assertThatThrownBy(() -> JsonCodec.of(Payment.class).encode(proxyOf(target)))
        .hasMessageStartingWith("JSON would change");
  }

  record Both(
      int id,
      @OmitIfUnused int a,
      @io.quorate.json.OmitIfUnused int b) {}

  @Test
  void eitherAnnotationOmitsAField() {
    Codec<Both> codec = JsonCodec.of(Both.class);
    assertThat(codec.encode(new Both(0, 0, 0)).toUtf8()).isEqualTo("{\"id\":0}");
    assertThat(codec.encode(new Both(0, 1, 2)).toUtf8()).isEqualTo("{\"id\":0,\"a\":1,\"b\":2}");
  }

  sealed interface Command {}

  record Clear() implements Command {}

  @Test
  void followsTypeArguments() {
    Codec<List<Command>> codec =
        DefaultCodec.of(ResolvableType.forClassWithGenerics(List.class, Command.class));
    assertThat(codec.decode(codec.encode(List.of(new Clear())))).containsExactly(new Clear());
  }

  static final class State {
    Collection<String> names = new ArrayList<>();
  }

  static class Names extends JsonStateMachine<State, String, Integer> {
    Names() {
      super(new State());
    }

    @Override
    public Integer apply(Entry<String> entry) {
      if (entry.command().equals("spoil")) {
        state().names = new HashSet<>(state().names);
      } else {
        state().names.add(entry.command());
      }
      return state().names.size();
    }

    @Override
    public long digest() {
      return digestOfState();
    }
  }

  private static boolean hasFinding(RaftNode<?, ?> node) {
    return node.health().findings().toString().contains(CAUSE);
  }

  @Test
  @Tag("slow")
  @SuppressWarnings("unchecked")
  void theServerForDevelopmentHasAFindingAtOnce() {
    RaftNode<String, Integer> node =
        applications.start(List.of(Names.class)).getBean(RaftNode.class);
    node.propose("ann").join();
    assertThat(hasFinding(node)).isFalse();
    node.propose("spoil").join();
    Await.until(node, () -> hasFinding(node));
    assertThat(node.propose("ann").join().result()).isEqualTo(1);
  }
}
