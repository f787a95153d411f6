// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static io.quorate.spring.Applications.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.json.BlockingCaller;
import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import io.quorate.json.TypedStateMachine;
import io.quorate.model.Bytes;
import io.quorate.structures.Structures;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@Tag("slow")
class ProblemTest {
  @RegisterExtension
  final Applications applications = new Applications();

  static class Echo implements StateMachine<String, String> {
    @Bean
    static Codec<String> codec() {
      return Codec.of(
          text -> {
            if (text.equals("unwritable")) {
              throw new IllegalArgumentException("secret of the codec");
            }
            return Bytes.utf8(text);
          },
          Bytes::toUtf8);
    }

    @Override
    public void validate(String command) {
      if (command.equals("incomplete")) {
        throw new NullPointerException("secret of validate");
      }
      if (command.equals("invalid")) {
        throw new IllegalArgumentException("the \"näme\" is blank");
      }
    }

    @Override
    public String apply(Entry<String> entry) {
      if (entry.command().equals("bug")) {
        throw new IllegalStateException("secret of apply");
      }
      return entry.command().equals("large") ? "x".repeat(70_000) : entry.command();
    }
  }

  @RestController
  record Controller(RaftNode<String, String> node, Structures structures) {
    @GetMapping("/once")
    int once(@RequestParam String key, @RequestParam String command) {
      return node.proposeOnce(key, command).join().result().length();
    }

    @GetMapping("/stale")
    void stale() {
      structures.map("m").withFence(1).set("k", "v");
    }

    @GetMapping("/overloaded")
    CompletableFuture<String> overloaded() {
      return CompletableFuture.failedFuture(new OverloadedException("secret of the server"));
    }
  }

  static final class Shelf {
    long units;

    @Bean
    static TypedStateMachine<Shelf> machine() {
      return TypedService.of(Shelf::new, Command.class, Question.class).newStateMachine();
    }
  }

  sealed interface Command extends TypedCommand<Shelf, Long> {}

  sealed interface Question extends TypedQuery<Shelf, Long> {}

  record Sell(String reason) implements Command {
    @Override
    public Long apply(Shelf shelf, CommandContext context) {
      throw new RefusedException(reason);
    }
  }

  record Units() implements Question {
    @Override
    public Long answer(Shelf shelf) {
      return shelf.units;
    }
  }

  @RestController
  record Shop(BlockingCaller<Shelf> shelf) {
    @GetMapping("/sell")
    long sell(@RequestParam String reason) {
      return shelf.call(new Sell(reason));
    }
  }

  @Test
  void aTypedRefusalIsAConflictWithItsReason() throws Exception {
    var app = applications.start(List.of(Applications.Web.class, Shelf.class, Shop.class));
    var answer = get(app, "/sell?reason=sold%20%22out%22");
    assertThat(detail(answer, 409, "declined")).isEqualTo("sold \"out\"");
    assertThat(answer.body()).doesNotContain("no effect");
    assertThat(detail(get(app, "/sell?reason="), 409, "declined")).contains("no reason");
  }

  private static String detail(HttpResponse<String> answer, int status, String type)
      throws Exception {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/problem+json");
    assertThat(answer.body()).doesNotContain("secret");
    JsonNode problem = new ObjectMapper().readTree(answer.body());
    assertThat(problem.get("type").asText()).isEqualTo("urn:quorate:" + type);
    assertThat(problem.get("status").asInt()).isEqualTo(status);
    assertThat(problem.get("instance").asText()).isEqualTo(answer.uri().getPath());
    return problem.get("detail").asText();
  }

  @Test
  void eachAnswerTellsTheCallerWhatToDo() throws Exception {
    var app = applications.start(
        List.of(Applications.Web.class, Echo.class, Controller.class),
        "quorate.keys.keep=1h",
        "quorate.keys.max=2",
        "management.endpoint.health.show-details=always");
    assertThat(detail(get(app, "/once?key=a&command=invalid"), 400, "refused"))
        .isEqualTo("the \"näme\" is blank");
    detail(get(app, "/once?key=a&command=incomplete"), 400, "refused");
    assertThat(Problem.of(CommandFailedException.ofRefusal("of a remote client", null)))
        .contains(Problem.FAILED);
    detail(get(app, "/once?key=a&command=unwritable"), 500, "failed");
    assertThat(detail(get(app, "/once?key=a&command=bug"), 500, "failed")).contains("no effect");

    assertThat(get(app, "/once?key=a&command=large").body()).isEqualTo("70000");
    assertThat(detail(get(app, "/once?key=a&command=large"), 410, "applied"))
        .contains("was applied", "Do not repeat");
    assertThat(Problem.of(RaftException.forCaller(OutcomeUnknownException.ofRepeat())))
        .contains(Problem.APPLIED);
    detail(get(app, "/once?key=a&command=other"), 422, "key-reused");
    assertThat(get(app, "/once?key=%22a%22&command=other").body()).isEqualTo("5");

    var full = get(app, "/once?key=b&command=other");
    detail(full, 503, "unavailable");
    assertThat(full.headers().firstValueAsLong("Retry-After").orElse(0)).isBetween(1800L, 3660L);

    detail(get(app, "/stale"), 409, "lock-lost");
    var overloaded = get(app, "/overloaded");
    detail(overloaded, 503, "unavailable");
    assertThat(overloaded.headers().firstValue("Retry-After")).hasValue("1");
    var page = get(app, "/overloaded", "text/html,*/*");
    assertThat(page.statusCode()).isEqualTo(503);
    assertThat(page.body()).contains("<html>");

    assertThat(get(app, "/actuator/health/quorate").body())
        .contains("\"development\":\"This is a single server for development");
  }
}
