// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

class DevelopmentInTestsTest {
  @ContextConfiguration(classes = Applications.Plain.class)
  @TestPropertySource(properties = "spring.main.cloud-platform=kubernetes")
  static class UsersTest {}

  @Test
  void aContextOfTheTestFrameworkNeedsNoProperty() {
    TestContext test = new TestContextManager(UsersTest.class).getTestContext();
    try {
      ApplicationContext context = test.getApplicationContext();
      assertThat(context.getBean(StarterSettings.class).runsForDevelopment()).isTrue();
    } finally {
      test.markApplicationContextDirty(DirtiesContext.HierarchyMode.EXHAUSTIVE);
    }
  }

  @Test
  void anApplicationWithoutSettingsDoesNotStartEvenBesideTheTestFramework() {
    var application = new SpringApplicationBuilder(Applications.Plain.class)
        .web(WebApplicationType.NONE)
        .environment(Applications.environment(Map.of()))
        .bannerMode(Banner.Mode.OFF)
        .properties("logging.level.root=off");
    assertThatThrownBy(() -> application.run().close())
        .hasStackTraceContaining("--quorate.development=true");
  }
}
