// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.web.filter.ServerHttpObservationFilter;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.support.RequestContextUtils;
import org.springframework.web.util.WebUtils;

/**
 * The JSON with which the application's {@code ErrorController} would answer a failure. The page is
 * included, and not reached by {@code sendError}, so that the problem details do not depend on it:
 * MockMvc has no error dispatch, and a security filter may refuse one. {@code ErrorAttributes}
 * alone would lack the members of an application's own controller.
 */
final class ErrorPage {
  private static final String CONTROLLER = "org.springframework.boot.webmvc.error.ErrorController";
  private static final String JSON = "application/json";

  /** Null if the application has no error page. */
  private final @Nullable String path;

  ErrorPage(ApplicationContext context) {
    Environment properties = context.getEnvironment();
    String prefix = properties.getProperty("spring.mvc.servlet.path", "").replaceFirst("/$", "");
    String page = properties.getProperty(
        "spring.web.error.path", properties.getProperty("error.path", "/error"));
    path = hasBean(context, CONTROLLER) ? prefix + page.replaceFirst("^/?", "/") : null;
  }

  private static boolean hasBean(ApplicationContext context, String type) {
    ClassLoader loader = context.getClassLoader();
    return ClassUtils.isPresent(type, loader)
        && context.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false)
                .length
            > 0;
  }

  /** Returns the body of the page, which is empty if there is none. */
  byte[] render(
      HttpServletRequest request, HttpServletResponse response, int status, Throwable failure)
      throws IOException, ServletException {
    // The page itself may have failed.
    RequestDispatcher page = path == null || request.getDispatcherType() == DispatcherType.ERROR
        ? null
        : request.getRequestDispatcher(path);
    Capture capture = new Capture(response, status);
    if (page != null) {
      // The mapping of the page writes its route into the observation of the failed request.
      var observation = ServerHttpObservationFilter.findObservationContext(request);
      String route = observation.map(each -> each.getPathPattern()).orElse(null);
      try {
        page.include(new ErrorRequest(request, status, failure), capture);
      } finally {
        observation.ifPresent(each -> each.setPathPattern(route));
      }
    }
    return capture.body();
  }

  /** Returns whether {@link #render} has made this request. */
  static boolean isIncludedBy(HttpServletRequest request) {
    return WebUtils.getNativeRequest(request, ErrorRequest.class) != null;
  }

  /** The request as an error dispatch shows it, from a caller that asks for JSON. */
  private static final class ErrorRequest extends HttpServletRequestWrapper {
    private final Map<String, Object> attributes;

    ErrorRequest(HttpServletRequest request, int status, Throwable failure) {
      super(request);
      attributes = Map.of(
          RequestDispatcher.ERROR_STATUS_CODE, status,
          RequestDispatcher.ERROR_REQUEST_URI, request.getRequestURI(),
          RequestDispatcher.ERROR_MESSAGE, Objects.toString(failure.getMessage(), ""));
    }

    @Override
    public DispatcherType getDispatcherType() {
      return DispatcherType.ERROR;
    }

    @Override
    public @Nullable Object getAttribute(String name) {
      return attributes.containsKey(name) ? attributes.get(name) : super.getAttribute(name);
    }

    @Override
    public @Nullable String getHeader(String name) {
      return name.equalsIgnoreCase("Accept") ? JSON : super.getHeader(name);
    }

    @Override
    public Enumeration<String> getHeaders(String name) {
      return name.equalsIgnoreCase("Accept")
          ? Collections.enumeration(List.of(JSON))
          : super.getHeaders(name);
    }
  }

  /** Keeps the body in memory. The container ignores the status and the headers of an include. */
  private static final class Capture extends HttpServletResponseWrapper {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintWriter writer =
        new PrintWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8));
    private final int status;

    Capture(HttpServletResponse response, int status) {
      super(response);
      this.status = status;
    }

    byte[] body() {
      writer.flush();
      return bytes.toByteArray();
    }

    @Override
    public int getStatus() {
      return status;
    }

    @Override
    public void flushBuffer() {}

    @Override
    public PrintWriter getWriter() {
      return writer;
    }

    @Override
    public ServletOutputStream getOutputStream() {
      return new ServletOutputStream() {
        @Override
        public void write(int value) {
          bytes.write(value);
        }

        @Override
        public boolean isReady() {
          return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
          throw new IllegalStateException("an error page is written synchronously");
        }
      };
    }
  }

  /**
   * Maps an included {@link ErrorPage} to its handler without the interceptors, which have already
   * seen the request. It maps no other request.
   */
  static final class Mapping implements HandlerMapping, Ordered {
    /** Marks a running search, because this mapping is among those that the search asks. */
    private static final String SEARCHING = Mapping.class.getName();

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
      if (!isIncludedBy(request) || request.getAttribute(SEARCHING) != null) {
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
}
