// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Starts applications, and closes them after each test. */
final class Applications implements AfterEachCallback {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final List<ConfigurableApplicationContext> started = new CopyOnWriteArrayList<>();

  sealed interface Command {}

  record Add(long amount) implements Command {}

  record Sum(long value) {}

  static class Adder implements StateMachine<Command, Sum> {
    private long sum;

    @Override
    public Sum apply(Entry<Command> entry) {
      sum += ((Add) entry.command()).amount();
      return new Sum(sum);
    }
  }

  /** Loads only what the starter needs, which is much faster. */
  @ImportAutoConfiguration({QuorateAutoConfiguration.class, SslAutoConfiguration.class})
  static class Plain {}

  @EnableAutoConfiguration
  static class Web {}

  /** Returns an environment with only these variables, because the build sets its own. */
  static ConfigurableEnvironment environment(Map<String, Object> variables) {
    ConfigurableEnvironment environment = new AbstractEnvironment() {};
    environment
        .getPropertySources()
        .addLast(new SystemEnvironmentPropertySource(
            StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
    return environment;
  }

  /** Starts an application with these beans. It has a web server if {@link Web} is among them. */
  ConfigurableApplicationContext start(List<Class<?>> beans, String... properties) {
    boolean isWeb = beans.contains(Web.class);
    ConfigurableApplicationContext context = new SpringApplicationBuilder(
            beans.toArray(Class<?>[]::new))
        .sources(isWeb ? Web.class : Plain.class)
        .web(isWeb ? WebApplicationType.SERVLET : WebApplicationType.NONE)
        .environment(environment(Map.of()))
        .bannerMode(Banner.Mode.OFF)
        .registerShutdownHook(false)
        .properties("logging.level.root=off", "server.address=127.0.0.1", "server.port=0")
        .properties("quorate.development=true")
        .properties(properties)
        .run();
    started.add(context);
    return context;
  }

  @SuppressWarnings("unchecked")
  static RaftNode<Command, Sum> node(ConfigurableApplicationContext application) {
    return application.getBean(RaftNode.class);
  }

  static HttpResponse<String> get(ConfigurableApplicationContext application, String path)
      throws IOException, InterruptedException {
    return get(application, path, "*/*");
  }

  static HttpResponse<String> get(
      ConfigurableApplicationContext application, String path, String accept)
      throws IOException, InterruptedException {
    String port = application.getEnvironment().getRequiredProperty("local.server.port");
    return HTTP.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("Accept", accept)
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void afterEach(ExtensionContext context) {
    started.forEach(ConfigurableApplicationContext::close);
  }
}
