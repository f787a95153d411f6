// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LogRateLimitTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  @Test
  @DisplayName("a burst passes, then one line per second that counts the others")
  void limits() {
    LogRateLimit budget = new LogRateLimit(SafeLogger.BURST, 0);
    for (int i = 1; i < SafeLogger.BURST; i++) {
      assertThat(budget.take(0)).isEmpty();
    }
    assertThat(budget.take(0)).contains("now limited");
    assertThat(budget.take(0)).isNull();
    assertThat(budget.take(SECOND - 1)).isNull();
    assertThat(budget.take(SECOND)).contains("and 2 more times");
    assertThat(budget.take(1_000 * SECOND)).isEmpty();
  }

  @Test
  @DisplayName("a failure in thousands of groups is bounded, and hides no other kind of line")
  void boundsTheLogger() {
    System.setProperty("org.slf4j.simpleLogger.log." + getClass().getName(), "error");
    SafeLogger logger = new SafeLogger(getClass().getName(), report -> {});
    IOException failure = new IOException("no\nERROR forged");
    failure.setStackTrace(new StackTraceElement[0]);
    PrintStream err = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      for (int group = 0; group < 3_000; group++) {
        Failures.log(logger, "group " + group + " failed", failure);
      }
      logger.error("another {}", "kind");
    } finally {
      System.setErr(err);
    }
    assertThat(log.toString(UTF_8).lines())
        .hasSizeBetween(SafeLogger.BURST, 1_000)
        .anyMatch(line -> line.endsWith("another kind"))
        .noneMatch(line -> line.startsWith("ERROR forged"));
  }

  @Test
  @DisplayName("the lines that a single burst has lost are counted, although no further one comes")
  void countsAfterABurst() {
    String name = getClass().getName() + ".burst";
    System.setProperty("org.slf4j.simpleLogger.log." + name, "warn");
    List<Runnable> later = new ArrayList<>();
    SafeLogger logger = new SafeLogger(name, later::add);
    PrintStream err = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      for (int i = 0; i < 10_000 && later.isEmpty(); i++) {
        logger.warn("{} is late", "n2");
      }
      later.forEach(Runnable::run);
    } finally {
      System.setErr(err);
    }
    assertThat(log.toString(UTF_8).lines().filter(line -> line.contains(name)))
        .last()
        .asString()
        .contains("WARN", "lines left out: 1, of this kind: ... is late");
  }
}
