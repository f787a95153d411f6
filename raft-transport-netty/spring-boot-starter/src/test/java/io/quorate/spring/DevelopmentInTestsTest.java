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
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

class DevelopmentInTestsTest {
  /** The build sets system properties and variables whose names begin with "quorate". */
  static class WithoutTheBuild
      implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    @Override
    public void initialize(ConfigurableApplicationContext context) {
      var sources = context.getEnvironment().getPropertySources();
      sources.remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
      sources.remove(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
    }
  }

  @ContextConfiguration(classes = Applications.Plain.class, initializers = WithoutTheBuild.class)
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
