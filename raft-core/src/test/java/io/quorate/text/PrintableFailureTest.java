// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PrintableFailureTest {
  private static String trace(Throwable failure) {
    StringWriter text = new StringWriter();
    PrintableFailure.of(failure).printStackTrace(new PrintWriter(text));
    return text.toString();
  }

  @Test
  @DisplayName("a printable exception is logged itself")
  void keepsPrintable() {
    Exception failure = new IllegalStateException("fine", new IOException());
    assertThat(PrintableFailure.of(failure)).isSameAs(failure);
  }

  @Test
  @DisplayName("causes and suppressed exceptions keep type and place, but forge no line")
  void copiesAll() {
    Exception cause = new IOException("a\nERROR forged");
    Exception failure = new IllegalStateException("fine", cause);
    failure.addSuppressed(new ArithmeticException("\033[2J"));
    cause.initCause(failure);

    assertThat(trace(failure))
        .startsWith("java.lang.IllegalStateException: fine")
        .contains("Caused by: java.io.IOException: a?ERROR forged")
        .contains("Suppressed: java.lang.ArithmeticException: ?[2J")
        .contains("PrintableFailureTest.copiesAll")
        .doesNotContain("PrintableFailure.copy");
  }

  @Test
  @DisplayName("an exception whose message throws keeps its stack trace")
  void survivesBrokenMessage() {
    assertThat(trace(new Broken()))
        .contains("Broken, whose message cannot be read", "survivesBrokenMessage");
  }

  private static final class Broken extends Exception {
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage() {
      throw new IllegalStateException();
    }
  }

  @Test
  void theLogGetsOnlyTheTopOfAnOverflowedStack() {
    var frames = new StackTraceElement[1024];
    Arrays.setAll(frames, line -> new StackTraceElement("Deep", "call", "Deep.java", line));
    Throwable overflow = new StackOverflowError();
    overflow.setStackTrace(frames);
    Throwable wrapper = new IllegalStateException(overflow);
    wrapper.setStackTrace(frames);

    Throwable logged = PrintableFailure.of(wrapper);

    assertThat(logged.getStackTrace()).isEqualTo(frames);
    assertThat(logged.getCause()).hasToString("java.lang.StackOverflowError");
    assertThat(logged.getCause().getStackTrace()).isEqualTo(Arrays.copyOf(frames, 64));
  }
}
