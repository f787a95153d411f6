// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.fixtures.Await;
import io.quorate.spring.ErrorPageTest.Failing;
import io.quorate.spring.ErrorPageTest.HouseStyle;
import io.quorate.spring.ErrorPageTest.OwnPage;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Meters and interceptors see a request that Quorate fails as they see one that succeeds. */
@Tag("slow")
class FailedRequestPromiseTest {
  @RegisterExtension
  final Applications applications = new Applications();

  static class Audit implements WebMvcConfigurer, HandlerInterceptor {
    final List<String> seen = new CopyOnWriteArrayList<>();

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
      registry.addInterceptor(this);
    }

    @Override
    public boolean preHandle(
        HttpServletRequest request, HttpServletResponse response, Object handler) {
      return seen.add(request.getDispatcherType() + " " + request.getRequestURI());
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {HouseStyle.class, OwnPage.class})
  void aFailureCountsOnceUnderItsRoute(Class<?> page) throws Exception {
    var application =
        applications.start(List.of(Applications.Web.class, Failing.class, Audit.class, page));
    for (String path : List.of("/503", "/504")) {
      assertThat(Applications.get(application, path).body())
          .contains("urn:quorate:", page == OwnPage.class ? "\"fault\"" : "\"code\"");
    }
    assertThat(Applications.get(application, "/500?page=fails").statusCode()).isEqualTo(500);

    var requests = application.getBean(MeterRegistry.class).find("http.server.requests");
    Await.until(() -> requests.timers().size() == 3);
    assertThat(requests.timers())
        .extracting(timer -> timer.getId().getTag("uri"))
        .containsExactlyInAnyOrder("/500", "/503", "/504");
    assertThat(application.getBean(Audit.class).seen)
        .containsExactly("REQUEST /503", "REQUEST /504", "ASYNC /504", "REQUEST /500");
  }
}
