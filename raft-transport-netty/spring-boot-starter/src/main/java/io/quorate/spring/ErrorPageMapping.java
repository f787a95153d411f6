// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.support.RequestContextUtils;

/**
 * Maps an included {@link ErrorPage} to its handler without the interceptors, which have already
 * seen the request. It maps no other request.
 */
final class ErrorPageMapping implements HandlerMapping, Ordered {
  /** Marks a running search, because this mapping is among those that the search asks. */
  private static final String SEARCHING = ErrorPageMapping.class.getName();

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  /** Spring's introspection of the mappings would otherwise conclude that not all use them. */
  @Override
  public boolean usesPathPatterns() {
    return true;
  }

  @Override
  public @Nullable HandlerExecutionChain getHandler(HttpServletRequest request) throws Exception {
    if (!ErrorPage.isIncludedBy(request) || request.getAttribute(SEARCHING) != null) {
      return null;
    }
    ApplicationContext context = RequestContextUtils.findWebApplicationContext(request);
    if (context == null) {
      return null;
    }
    request.setAttribute(SEARCHING, true);
    try {
      for (HandlerMapping mapping :
          context.getBeanProvider(HandlerMapping.class).orderedStream().toList()) {
        HandlerExecutionChain chain = mapping.getHandler(request);
        if (chain != null) {
          return new HandlerExecutionChain(chain.getHandler());
        }
      }
      return null;
    } finally {
      request.removeAttribute(SEARCHING);
    }
  }
}
