// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.structures.LockHolder;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ApplicationContext;

/**
 * ShedLock's own tests of a provider, on a server and on a client. They sleep, and rely on real
 * time.
 */
@Tag("thorough")
@EnabledIfSystemProperty(named = "quorate.thorough", matches = "true")
class ShedLockKitTest {
  private static final String ON = "quorate.shedlock.enabled=true";

  @RegisterExtension
  final Fleet fleet = new Fleet();

  abstract static class Kit extends AbstractExtensibleLockProviderIntegrationTest {
    ApplicationContext application;

    @Override
    protected ExtensibleLockProvider getLockProvider() {
      return application.getBean(ExtensibleLockProvider.class);
    }

    @Override
    protected void assertLocked(String name) {
      assertThat(holder(name)).isPresent();
    }

    @Override
    protected void assertUnlocked(String name) {
      assertThat(holder(name).map(LockHolder::leaseLeft).orElse(Duration.ZERO)).isZero();
      Await.until(() -> holder(name).isEmpty()); // An expiry needs a commit.
    }

    private Optional<LockHolder> holder(String name) {
      return application.getBean(Structures.class).leasedLock(name).getHolder();
    }
  }

  @Nested
  class OnAServer extends Kit {
    @BeforeEach
    void start() throws IOException {
      application = fleet.server(List.of(), ON);
    }
  }

  @Nested
  class OnAClient extends Kit {
    @BeforeEach
    void start() throws IOException {
      fleet.server(List.of());
      application = fleet.client(List.of(), ON);
    }
  }
}
