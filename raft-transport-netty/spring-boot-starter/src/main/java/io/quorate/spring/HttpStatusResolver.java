// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.CommandFailedException;
import io.quorate.LeadershipEndedException;
import io.quorate.NodeStoppedException;
import io.quorate.NotLeaderException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.ReadTimeoutException;
import io.quorate.UnavailableException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/**
 * Answers a failure of Quorate with a status that tells a caller whether to retry. Spring MVC asks
 * this resolver last, because it has no order, so it only replaces a status 500.
 */
final class HttpStatusResolver implements HandlerExceptionResolver {
  private static final Logger LOG = LoggerFactory.getLogger(HttpStatusResolver.class);
  private static final int UNPROCESSABLE_CONTENT = 422;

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
    OptionalInt status = status(failure);
    if (status.isEmpty() || response.isCommitted()) {
      return null;
    }
    LOG.debug("Answering with {}", status.getAsInt(), failure);
    if (status.getAsInt() == HttpServletResponse.SC_SERVICE_UNAVAILABLE) {
      response.setHeader("Retry-After", "1");
    }
    try {
      response.sendError(status.getAsInt(), failure.getMessage());
      return new ModelAndView();
    } catch (IOException e) {
      return null;
    }
  }

  private static OptionalInt status(Throwable failure) {
    if (failure instanceof CommandFailedException failed && failed.isKeyReused()) {
      return OptionalInt.of(UNPROCESSABLE_CONTENT);
    }
    if (failure instanceof OutcomeUnknownException unknown && !unknown.isHandled()) {
      return OptionalInt.of(HttpServletResponse.SC_GATEWAY_TIMEOUT);
    }
    boolean hadNoEffect = failure instanceof NotLeaderException
        || failure instanceof OverloadedException
        || failure instanceof NodeStoppedException
        || failure instanceof ReadTimeoutException
        || failure instanceof LeadershipEndedException
        || failure instanceof UnavailableException;
    return hadNoEffect
        ? OptionalInt.of(HttpServletResponse.SC_SERVICE_UNAVAILABLE)
        : OptionalInt.empty();
  }
}
