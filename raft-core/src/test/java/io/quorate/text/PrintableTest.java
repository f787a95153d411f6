// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PrintableTest {
  @Test
  @DisplayName("letters of all scripts stay, and everything that steers a terminal goes")
  void line() {
    assertThat(Printable.line("Grüße 日本 😀")).isEqualTo("Grüße 日本 😀");
    assertThat(Printable.line("\033\007\u009b\u202e\u2028\ud800 \r\n")).isEqualTo("?????? ??");
  }

  @Test
  @DisplayName("text for a terminal keeps its lines, but cannot overwrite one")
  void lines() {
    assertThat(Printable.lines("a\tb\nc\r\nd\re\033")).isEqualTo("a\tb\nc\r\nd?e?");
  }

  @Test
  @DisplayName("JSON escapes what is unprintable, and loses nothing")
  void json() {
    assertThat(Printable.json("ü\"\\\n\177\u009b\u202e\ud800"))
        .isEqualTo("\"ü\\\"\\\\\\u000a\\u007f\\u009b\\u202e\\ud800\"");
  }

  @Test
  void aThreadWithoutANameIsNamedByItsId() {
    Thread thread = Thread.ofVirtual().unstarted(() -> {});
    assertThat(Printable.nameOf(thread)).isEqualTo("#" + thread.threadId());
    thread.setName("orders\n1");
    assertThat(Printable.nameOf(thread)).isEqualTo("orders?1");
  }
}
