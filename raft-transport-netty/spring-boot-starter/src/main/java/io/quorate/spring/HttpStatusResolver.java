// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.OverloadedException;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/**
 * Answers a failure of Quorate with the status and the problem details (RFC 9457) of its
 * {@link Problem}. Spring MVC asks this resolver last, because it has no order, so it only replaces
 * a status 500. The details also have the members of the application's {@link ErrorPage}, unless
 * RFC 9457 needs their names.
 */
final class HttpStatusResolver implements HandlerExceptionResolver {
  private static final Logger LOG = LoggerFactory.getLogger(HttpStatusResolver.class);

  /** The application's mapper might rename the members. ASCII fits every encoding of a writer. */
  private static final ObjectMapper JSON = JsonMapper.builder()
      .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
      .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
      .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
      .build();

  private final ErrorPage page;

  HttpStatusResolver(ErrorPage page) {
    this.page = page;
  }

  @Override
  public @Nullable ModelAndView resolveException(
      HttpServletRequest request,
      HttpServletResponse response,
      @Nullable Object handler,
      Exception exception) {
    Throwable failure = exception;
    while ((failure instanceof CompletionException || failure instanceof ExecutionException)
        && failure.getCause() != null) {
      failure = failure.getCause();
    }
    Problem problem = Problem.of(failure).orElse(null);
    if (problem == null || response.isCommitted()) {
      return null;
    }
    if (problem.status == HttpServletResponse.SC_INTERNAL_SERVER_ERROR) {
      LOG.error("Answering with {}", problem.status, exception);
    } else {
      LOG.debug("Answering with {}", problem.status, exception);
    }
    if (problem == Problem.UNAVAILABLE) {
      response.setHeader("Retry-After", String.valueOf(secondsUntilRetry(failure)));
    }
    try {
      answer(request, response, problem, failure);
      return new ModelAndView();
    } catch (IOException _) {
      return null;
    }
  }

  private static long secondsUntilRetry(Throwable failure) {
    return failure instanceof OverloadedException overloaded
        ? overloaded.retryAfter().map(time -> time.plusMillis(999).toSeconds()).orElse(1L)
        : 1;
  }

  private ObjectNode membersOfThePage(
      HttpServletRequest request, HttpServletResponse response, int status, Throwable failure) {
    try {
      if (JSON.readTree(page.render(request, response, status, failure))
          instanceof ObjectNode members) {
        return members;
      }
    } catch (IOException | ServletException | RuntimeException e) {
      LOG.debug("The error page adds nothing to the problem details", e);
    }
    return JSON.createObjectNode();
  }

  private void answer(
      HttpServletRequest request, HttpServletResponse response, Problem problem, Throwable failure)
      throws IOException {
    String detail = problem.detail(failure);
    if (String.valueOf(request.getHeader("Accept")).startsWith("text/html")) {
      response.sendError(problem.status, detail); // A browser gets the application's error page.
      return;
    }
    String body =
        JSON.writeValueAsString(membersOfThePage(request, response, problem.status, failure)
            .put("type", problem.type())
            .put("title", problem.title)
            .put("status", problem.status)
            .put("detail", detail)
            .put("instance", request.getRequestURI()));
    response.resetBuffer();
    response.setStatus(problem.status);
    response.setContentType("application/problem+json");
    response.setContentLength(body.length());
    try {
      response.getOutputStream().print(body);
    } catch (IllegalStateException writerIsInUse) {
      response.getWriter().print(body);
    }
  }
}
