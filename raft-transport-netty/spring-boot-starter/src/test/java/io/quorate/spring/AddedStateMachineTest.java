// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.spring.Applications.Add;
import io.quorate.spring.Applications.Adder;
import io.quorate.spring.Applications.Sum;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;

/** A release adds the first state machine to applications that have used only the structures. */
@Tag("slow")
class AddedStateMachineTest {
  @RegisterExtension
  final Applications applications = new Applications();

  private final List<String> addresses =
      Stream.generate(LoopbackPorts::reserveAddress).limit(3).toList();

  @Test
  void aRolloutThatWaitsForReadinessEnds(@TempDir Path directory) {
    List<ConfigurableApplicationContext> all = new ArrayList<>();
    for (int n = 0; n < 3; n++) {
      all.add(start(directory, n, List.of()));
    }
    all.forEach(AddedStateMachineTest::awaitReady);
    for (int n = 2; n >= 0; n--) {
      all.get(n).close();
      all.set(n, start(directory, n, List.of(Adder.class)));
      all.forEach(AddedStateMachineTest::awaitReady);
    }
    assertThat(Applications.node(all.get(2)).propose(new Add(1)).join().result())
        .isEqualTo(new Sum(1));
  }

  private ConfigurableApplicationContext start(Path directory, int n, List<Class<?>> beans) {
    return applications.start(
        beans,
        "quorate.id=n" + n,
        "quorate.cluster=test",
        "quorate.seeds=n0=%s,n1=%s,n2=%s".formatted(addresses.toArray()),
        "quorate.data-directory=" + directory.resolve("n" + n));
  }

  private static void awaitReady(ConfigurableApplicationContext application) {
    ApplicationAvailability availability = application.getBean(ApplicationAvailability.class);
    Await.until(() -> availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC);
  }
}
