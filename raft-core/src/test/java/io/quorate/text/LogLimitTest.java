// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LogLimitTest {
  @Test
  @DisplayName("other servers cause one line per second, with the number of lines left out")
  void countsLines() {
    AtomicLong now = new AtomicLong(Long.MAX_VALUE - 10);
    LogLimit limit = new LogLimit(now::get);
    List<String> ends = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      limit.log(ends::add);
    }
    now.addAndGet(TimeUnit.SECONDS.toNanos(1));
    limit.log(ends::add);
    now.addAndGet(TimeUnit.SECONDS.toNanos(1));
    limit.log(ends::add);

    assertThat(ends).containsExactly("", " (and 999 more times since the last such line)", "");
  }
}
