// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.spring.Applications.Add;
import io.quorate.spring.Applications.Adder;
import io.quorate.spring.Applications.Command;
import io.quorate.spring.Applications.Sum;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

@Tag("slow")
class BeansTest {
  @RegisterExtension
  final Applications applications = new Applications();

  record User(RaftNode<Command, Sum> node, ObjectProvider<RaftNode<String, Sum>> other) {}

  @Test
  void aStateMachineGivesANodeWithItsTypes() throws IOException {
    var application = applications.start(
        List.of(Adder.class, User.class),
        "quorate.snapshots.every-entries=1000",
        "quorate.election-timeout=150ms",
        "quorate.probes.enabled=off",
        "management.health.defaults.enabled=false");
    assertThat(application.getBeanNamesForType(ServerAvailability.class)).isEmpty();
    assertThat(application.containsBean("quorateHealthIndicator")).isFalse();
    User user = application.getBean(User.class);
    assertThat(user.node().propose(new Add(5)).join().result()).isEqualTo(new Sum(5));
    assertThat(user.other().getIfAvailable()).isNull();
    assertThat(application.getBean(RaftServer.class).groups()).contains(0L);
    assertThat(user.node().status().configuration().toString()).contains("local");

    Path data = application.getBean(TemporaryDirectory.class).path();
    assertThat(data).isNotEmptyDirectory();
    application.close();
    assertThat(data).doesNotExist();
  }

  @EnableScheduling
  static class Ticker {
    private final AtomicInteger ticks = new AtomicInteger();

    @Scheduled(fixedDelay = 5)
    @LeaderOnly
    void tick() {
      ticks.incrementAndGet();
    }

    int ticks() {
      return ticks.get();
    }
  }

  @Test
  void theStructuresNeedNoStateMachineAndKeepTheirGroup() {
    var application =
        applications.start(List.of(Ticker.class), "spring.main.lazy-initialization=true");
    assertThat(application.getBeanFactory().containsSingleton("quorateStructures"))
        .isTrue();
    var lock = application.getBean(Structures.class).lock("report");
    assertThat(lock.lockAndGetFence()).isPositive();
    lock.unlock();
    assertThat(application.getBean(RaftServer.class).groups()).containsExactly(1L);
    assertThat(application.getBeanNamesForType(RaftNode.class)).isEmpty();
    Await.until(() -> application.getBean(Ticker.class).ticks() > 0);
  }

  static class OwnCodec {
    @Bean
    StateMachine<String, Integer> length() {
      return entry -> entry.command().length();
    }

    @Bean
    Codec<String> stripping() {
      return Codec.of(text -> Bytes.utf8(text.strip()), Bytes::toUtf8);
    }

    @Bean
    Codec<Long> unrelated() {
      return Codec.int64();
    }

    @Bean
    NodeCustomizer<String, Integer> customizer() {
      return node -> node.attribute("zone", "a");
    }
  }

  @Test
  @SuppressWarnings("unchecked")
  void beansReplaceTheCodecAndChangeTheBuilder() {
    var application =
        applications.start(List.of(OwnCodec.class), "quorate.structures.enabled=false");
    RaftNode<String, Integer> node = application.getBean(RaftNode.class);
    assertThat(node.propose(" ab ").join().result()).isEqualTo(2);
    Await.until(
        node,
        () -> node.status().configuration().member(node.id()).attributes().containsKey("zone"));
    assertThat(application.getBeanNamesForType(Structures.class)).isEmpty();
  }

  static class Untyped {
    @Bean
    StateMachine<?, ?> machine() {
      return entry -> 1;
    }
  }

  static class Objects {
    @Bean
    StateMachine<Object, Object> machine() {
      return entry -> 1;
    }
  }

  static class Hidden {
    @LeaderOnly
    final void tick() {}
  }

  @Test
  void explainsBeansThatCannotWork() {
    assertRefused("several StateMachine beans", Adder.class, OwnCodec.class);
    assertRefused("does not tell the types", Untyped.class);
    assertRefused("of the type Object", Objects.class);
    assertRefused("@LeaderOnly cannot skip", Hidden.class);
    assertThatThrownBy(
            () -> applications.start(List.of(Ticker.class), "quorate.structures.enabled=false"))
        .hasStackTraceContaining("@LeaderOnly needs");
  }

  private void assertRefused(String message, Class<?>... beans) {
    assertThatThrownBy(() -> applications.start(List.of(beans))).hasStackTraceContaining(message);
  }

  @Test
  void canBeTurnedOff() {
    var application = applications.start(List.of(Adder.class), "quorate.enabled=false");
    assertThat(application.getBeanNamesForType(RaftServer.class)).isEmpty();
  }
}
