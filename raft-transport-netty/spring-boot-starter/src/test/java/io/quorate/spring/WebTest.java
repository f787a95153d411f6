// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static io.quorate.spring.Applications.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.Entry;
import io.quorate.NotLeaderException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.spring.Applications.Add;
import io.quorate.spring.Applications.Adder;
import io.quorate.spring.Applications.Command;
import io.quorate.spring.Applications.Sum;
import io.quorate.spring.Applications.Web;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@Tag("slow")
class WebTest {
  @RegisterExtension
  final Applications applications = new Applications();

  @RestController
  static class Controller {
    private final RaftNode<Command, Sum> node;
    private final CompletableFuture<Boolean> hasEntered = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();

    Controller(RaftNode<Command, Sum> node) {
      this.node = node;
    }

    @GetMapping("/add")
    Sum add(@RequestParam String key, @RequestParam long amount) {
      return node.proposeOnce(key, new Add(amount)).join().result();
    }

    /**
     * Sends the whole response itself. Spring Boot stops Tomcat as soon as no servlet runs, which
     * can be before Tomcat has sent what a servlet left in the buffer.
     */
    @GetMapping("/slow")
    void slow(HttpServletResponse response) throws IOException {
      hasEntered.complete(true);
      mayGoOn.join();
      String sum = String.valueOf(node.propose(new Add(1)).join().result().value());
      response.setContentLength(sum.length());
      response.getOutputStream().print(sum);
      response.flushBuffer();
    }

    @GetMapping("/fail")
    CompletableFuture<Sum> fail(@RequestParam int how) {
      return CompletableFuture.failedFuture(List.of(
              new NotLeaderException(null),
              new OutcomeUnknownException("timeout"),
              new OverloadedException("full"),
              new IllegalStateException())
          .get(how));
    }

    @ExceptionHandler(OverloadedException.class)
    ResponseEntity<Void> tooMany() {
      return ResponseEntity.status(429).build();
    }
  }

  /** Stops the node with a command of 0, as a broken disk would. */
  static class Fragile extends Adder {
    @Override
    public Sum apply(Entry<Command> entry) {
      if (entry.command().equals(new Add(0))) {
        throw new UncheckedIOException(new IOException("broken disk"));
      }
      return super.apply(entry);
    }
  }

  private ConfigurableApplicationContext start() {
    return applications.start(
        List.of(Web.class, Fragile.class, Controller.class),
        "quorate.keys.keep=1h",
        "spring.jackson.property-naming-strategy=UPPER_CAMEL_CASE",
        "management.endpoint.health.probes.enabled=true",
        "management.endpoint.health.show-details=always");
  }

  @Test
  void servesKeysStatusCodesMetersAndHealth() throws Exception {
    var application = start();
    assertThat(get(application, "/add?key=a&amount=5").body()).isEqualTo("{\"Value\":5}");
    assertThat(get(application, "/add?key=a&amount=5").body()).isEqualTo("{\"Value\":5}");
    assertThat(get(application, "/add?key=a&amount=6").statusCode()).isEqualTo(422);
    List<Integer> statuses = List.of(503, 504, 429, 500);
    for (int how = 0; how < statuses.size(); how++) {
      var answer = get(application, "/fail?how=" + how);
      assertThat(answer.statusCode()).isEqualTo(statuses.get(how));
      assertThat(answer.headers().firstValue("Retry-After").isPresent())
          .isEqualTo(answer.statusCode() == 503);
    }
    assertThat(application.getBean(MeterRegistry.class).getMeters())
        .anyMatch(meter -> meter.getId().getName().startsWith("raft."));

    Await.until(() -> get(application, "/actuator/health/readiness").statusCode() == 200);
    assertThat(get(application, "/actuator/health/liveness").statusCode()).isEqualTo(200);
    assertThat(get(application, "/actuator/health/quorate").body()).contains("UP", "local");

    var _ = Applications.node(application).propose(new Add(0));
    Await.until(() -> get(application, "/actuator/health/liveness").statusCode() == 503);
    assertThat(get(application, "/actuator/health/readiness").statusCode()).isEqualTo(503);
    assertThat(get(application, "/actuator/health/quorate").body()).contains("DOWN", "broken disk");
  }

  @Test
  void aHealthGroupGetsTheIndicatorAlsoIfIndicatorsAreOffByDefault() throws Exception {
    var application = applications.start(
        List.of(Web.class),
        "management.health.defaults.enabled=false",
        "management.endpoint.health.group.cluster.include=quorate",
        "management.endpoint.health.group.cluster.show-details=always");
    assertThat(get(application, "/actuator/health/cluster").body()).contains("\"quorate\"");
  }

  @Test
  void theNodeServesUntilTheWebServerHasDrained() throws Exception {
    var application = start();
    Controller controller = application.getBean(Controller.class);
    var answer = new FutureTask<>(() -> get(application, "/slow"));
    new Thread(answer).start();
    controller.hasEntered.join();

    Thread closer = new Thread(application::close);
    closer.start();
    Await.until(() -> Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().equals("tomcat-shutdown")));
    controller.mayGoOn.complete(true);
    closer.join();
    assertThat(answer.get().statusCode()).isEqualTo(200);
    assertThat(answer.get().body()).isEqualTo("1");
    assertThat(controller.node.status().stopReason()).isNotNull();
  }
}
