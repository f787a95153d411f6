// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static io.quorate.spring.Applications.get;
import static io.quorate.transport.netty.loopback.LoopbackPorts.reserveAddress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.LeadershipEndedException;
import io.quorate.NodeStoppedException;
import io.quorate.NotLeaderException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.ReadTimeoutException;
import io.quorate.StateMachine;
import io.quorate.UnavailableException;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.DocumentedNames;
import io.quorate.fixtures.Frozen;
import io.quorate.micrometer.RaftMeters;
import io.quorate.structures.LimitExceededException;
import io.quorate.structures.LockOwnershipLostException;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The promise of the starter, which configurations, probes and callers over HTTP rely on. */
@Timeout(120)
class StarterPromiseTest {
  private static final Map<String, RuntimeException> FAILURES = Map.of(
      "no-leader", new NotLeaderException(null),
      "overloaded", new OverloadedException("full"),
      "stopped", new NodeStoppedException("closed"),
      "read-timeout", new ReadTimeoutException(1),
      "leadership-ended", new LeadershipEndedException(1),
      "unavailable", new UnavailableException("later"),
      "unknown-outcome", new OutcomeUnknownException("timeout"),
      "lost-result", OutcomeUnknownException.ofLostResult(null),
      "failed-command", new CommandFailedException("a bug", null));

  /** The failures with an answer of their own since preview 4. */
  private static final Map<String, RuntimeException> LATER_FAILURES = Map.of(
      "invalid", CommandFailedException.ofInvalid("why", new IllegalArgumentException("why")),
      "lock-lost", new LockOwnershipLostException("stale"),
      "repeat", OutcomeUnknownException.ofRepeat(),
      "limit", new LimitExceededException("full"),
      "no-room", new OverloadedException("full", Duration.ofMillis(6_500)));

  @RegisterExtension
  final Applications applications = new Applications();

  private final ObjectMapper json = new ObjectMapper();
  private final Set<String> facts = new TreeSet<>();

  /** Stops the node with a command of 0, as a broken disk would. */
  static class Fragile implements StateMachine<Long, Long> {
    @Override
    public Long apply(Entry<Long> entry) {
      if (entry.command() == 0) {
        throw new UncheckedIOException(new IOException("broken disk"));
      }
      return entry.command();
    }
  }

  @RestController
  record Controller(RaftNode<Long, Long> node) {
    @GetMapping("/propose")
    Long propose(@RequestParam long command) {
      return node.proposeOnce("key", command).join().result();
    }

    @GetMapping("/fail")
    CompletableFuture<Long> fail(@RequestParam String with) {
      return CompletableFuture.failedFuture(FAILURES.getOrDefault(with, LATER_FAILURES.get(with)));
    }
  }

  /** {@code SettingsTest} shows that the metadata have the names and defaults that count. */
  @Test
  @DisplayName("the properties keep their names, types and defaults")
  void keepsTheProperties() throws IOException {
    Path metadata = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
    for (JsonNode property : json.readTree(metadata.toFile()).get("properties")) {
      String name = property.get("name").asText();
      facts.add(name + " has the type " + property.get("type").asText());
      if (property.has("defaultValue")) {
        facts.add(name + " defaults to " + property.get("defaultValue").asText());
      }
    }

    // The metadata shows each property to users, also one that the manual does not spell out.
    new Frozen(FrozenShop.MODULE, "properties.txt")
        .assertKept(facts, DocumentedNames.ofLastRelease()::hasUpgradeStep);
  }

  @Test
  @Tag("slow")
  @DisplayName("an application keeps its beans, status codes, problem details and health keys")
  void keepsTheRoutes(@TempDir Path data) throws Exception {
    var application = start("quorate.keys.keep=1h");
    for (Class<?> type :
        List.of(RaftServer.class, RaftNode.class, Structures.class, RaftMeters.class)) {
      for (String bean : application.getBeanNamesForType(type)) {
        facts.add("the bean " + bean + " has the type " + type.getName());
      }
    }
    Await.until(() -> get(application, "/propose?command=1").statusCode() == 200);
    noteProblem(application, "/propose?command=2", "reused key");
    for (var failures : List.of(FAILURES, LATER_FAILURES)) {
      for (String failure : failures.keySet()) {
        noteProblem(application, "/fail?with=" + failure, "failure");
      }
    }
    Await.until(() -> application.getBean(RaftServer.class).health().ready());
    noteHealth(application, "ready");
    var _ = application.getBean(Controller.class).node().propose(0L);
    Await.until(() -> !application.getBean(RaftServer.class).health().live());
    noteHealth(application, "stopped");
    noteHealth(
        start(
            "quorate.id=n1",
            "quorate.cluster=shop",
            "quorate.seeds=n1=" + reserveAddress() + ",n2=" + reserveAddress(),
            "quorate.data-directory=" + data.toString().replace('\\', '/')),
        "without a quorum");

    new Frozen(FrozenShop.MODULE, "routes.txt").assertNamesKept(facts);
  }

  private ConfigurableApplicationContext start(String... properties) {
    Stream<String> actuator = Stream.of(
        "management.endpoint.health.probes.enabled=true",
        "management.endpoint.health.show-details=always");
    return applications.start(
        List.of(Applications.Web.class, Fragile.class, Controller.class),
        Stream.concat(actuator, Stream.of(properties)).toArray(String[]::new));
  }

  private void noteHealth(ConfigurableApplicationContext application, String state)
      throws Exception {
    note(application, "/actuator/health/liveness", state);
    note(application, "/actuator/health/readiness", state);
    String path = "/actuator/health/quorate";
    JsonNode health = json.readTree(note(application, path, state).body());
    String subject = "GET " + path + ", " + state + ": ";
    facts.add(subject + "$.status is " + health.get("status"));
    for (var detail : health.get("details").properties()) {
      facts.add(subject + "$.details." + detail.getKey() + " has the type "
          + detail.getValue().getNodeType());
    }
    if (state.equals("stopped")) { // Other servers have findings only by chance.
      facts.add(
          subject + "a finding has the type " + health.at("/details/findings/0").getNodeType());
    }
  }

  private void noteProblem(ConfigurableApplicationContext application, String path, String state)
      throws Exception {
    var answer = note(application, path, state);
    String subject = "GET " + path + ", " + state + ": ";
    String type = answer.headers().firstValue("Content-Type").orElseThrow();
    facts.add(subject + "the body is " + type.split(";", -1)[0]);
    JsonNode problem = json.readTree(answer.body());
    for (var member : problem.properties()) {
      boolean mayDiffer =
          List.of("title", "detail", "error", "timestamp").contains(member.getKey());
      JsonNode value = member.getValue();
      facts.add(subject + "$." + member.getKey()
          + (mayDiffer ? " has the type " + value.getNodeType() : " is " + value));
    }
  }

  private HttpResponse<String> note(
      ConfigurableApplicationContext application, String path, String state) throws Exception {
    var answer = get(application, path);
    String retry = answer
        .headers()
        .firstValue("Retry-After")
        .map(" with Retry-After: "::concat)
        .orElse("");
    facts.add("GET " + path + ", " + state + ": answers " + answer.statusCode() + retry);
    return answer;
  }
}
