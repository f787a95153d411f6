// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static io.quorate.spring.Applications.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.CommandFailedException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.web.error.ErrorAttributeOptions;
import org.springframework.boot.webmvc.error.DefaultErrorAttributes;
import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.context.request.WebRequest;

/** An answer has the problem details and the members of the application's error page. */
@Tag("slow")
class ErrorPageTest {
  private static final String[] DETAILS = {"type", "title", "status", "detail", "instance"};

  @RegisterExtension
  final Applications applications = new Applications();

  @RestController
  static class Failing {
    @GetMapping("/503")
    void overloaded() {
      throw new OverloadedException("full");
    }

    @GetMapping("/504")
    CompletableFuture<String> unknown() {
      return CompletableFuture.failedFuture(new OutcomeUnknownException("timeout"));
    }

    @GetMapping("/500")
    void failed() {
      throw new CommandFailedException("a bug", null);
    }
  }

  /** Adds a member to Boot's error attributes. */
  static class HouseStyle extends DefaultErrorAttributes {
    @Override
    public Map<String, Object> getErrorAttributes(
        WebRequest request, ErrorAttributeOptions options) {
      Map<String, Object> all = super.getErrorAttributes(request, options);
      all.put("code", "É" + all.get("status"));
      return all;
    }
  }

  private static JsonNode body(HttpResponse<String> answer, int status) throws Exception {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(answer.headers().allValues("Content-Type"))
        .containsExactly("application/problem+json");
    JsonNode body = new ObjectMapper().readTree(answer.body());
    assertThat(body.fieldNames()).toIterable().contains(DETAILS);
    assertThat(body.get("status").asInt()).isEqualTo(status);
    return body;
  }

  @Test
  void keepsTheMembersOfBootAndOfTheApplication() throws Exception {
    var application = applications.start(
        List.of(Applications.Web.class, Failing.class, HouseStyle.class),
        "server.servlet.context-path=/shop",
        "spring.mvc.servlet.path=/api",
        "spring.web.error.path=/oops",
        "spring.web.error.include-message=always");
    Map<Integer, String> messages = Map.of(500, "a bug", 503, "full", 504, "timeout");
    for (String accept :
        List.of("*/*", "application/json", "application/problem+json", "text/csv")) {
      for (int status : messages.keySet()) {
        JsonNode body = body(get(application, "/shop/api/" + status, accept), status);
        assertThat(body.path("code").asText()).as("%s", body).isEqualTo("É" + status);
        assertThat(body.get("path").asText()).isEqualTo("/shop/api/" + status);
        assertThat(body.get("error").asText())
            .isEqualTo(HttpStatus.valueOf(status).getReasonPhrase());
        assertThat(body.get("message").asText()).contains(messages.get(status));
        assertThat(body.get("timestamp").asText()).matches("\\d{4}-.*");
      }
    }

    var mocked = MockMvcBuilders.webAppContextSetup((WebApplicationContext) application)
        .build()
        .perform(MockMvcRequestBuilders.get("/503"))
        .andReturn()
        .getResponse();
    assertThat(mocked.getStatus()).isEqualTo(503);
    assertThat(mocked.getContentAsString()).contains("urn:quorate:unavailable");
  }

  record Fault(Object fault, String title) {}

  @RestController
  static class OwnPage implements ErrorController {
    @RequestMapping("/error")
    Object error(HttpServletRequest request) {
      return switch (String.valueOf(request.getParameter("page"))) {
        case "text" -> "no JSON";
        case "fails" -> throw new OverloadedException("the page needs the cluster too");
        default -> new Fault(request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE), "Sorry");
      };
    }
  }

  @Test
  void keepsTheMembersOfAnOwnPageAndOutlastsItsFailure() throws Exception {
    var application =
        applications.start(List.of(Applications.Web.class, Failing.class, OwnPage.class));
    JsonNode body = body(get(application, "/503"), 503);
    assertThat(body.path("fault").asInt()).as("%s", body).isEqualTo(503);
    assertThat(body.get("title").asText()).isEqualTo(Problem.UNAVAILABLE.title);
    for (String page : List.of("text", "fails")) {
      assertThat(body(get(application, "/503?page=" + page), 503).fieldNames())
          .toIterable()
          .containsExactly(DETAILS);
    }
  }
}
