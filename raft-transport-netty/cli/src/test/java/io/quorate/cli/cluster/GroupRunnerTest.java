// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.console.GroupResults;
import io.quorate.cli.console.ProgressBar;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GroupRunnerTest {
  private static final List<GroupId> GROUPS =
      LongStream.range(0, 100).mapToObj(GroupId::new).toList();

  private final GroupResults groupResults = new GroupResults();

  @Test
  void worksOnAsManyGroupsAsAllowedAndShowsItsProgress() throws InterruptedException {
    StringWriter terminal = new StringWriter();
    CyclicBarrier together = new CyclicBarrier(4);
    AtomicInteger open = new AtomicInteger();

    new GroupRunner(4, Duration.ZERO)
        .run(
            GROUPS,
            group -> {
              assertThat(open.incrementAndGet()).isLessThanOrEqualTo(4);
              together.await();
              open.decrementAndGet();
            },
            groupResults,
            new ProgressBar(new PrintWriter(terminal), "Working", GROUPS.size()));

    assertThat(groupResults.isSuccess()).isTrue();
    assertThat(terminal.toString())
        .contains("\rWorking [" + "#".repeat(15) + ".".repeat(15) + "] 50/100")
        .endsWith(" \r");
  }

  @Test
  void beginsNoFurtherGroupIfAllFail() throws InterruptedException {
    AtomicInteger attempts = new AtomicInteger();

    new GroupRunner(4, Duration.ZERO)
        .run(
            GROUPS,
            group -> {
              throw new IOException("attempt " + attempts.incrementAndGet());
            },
            groupResults,
            new ProgressBar(null, "", GROUPS.size()));

    assertThat(groupResults.isSuccess()).isFalse();
    assertThat(attempts).hasValue(7);
  }

  @Test
  void cutsALongListOfGroupsShort() {
    assertThat(GroupFormat.describe(GROUPS)).isEqualTo("100 groups (0-99)");
    assertThat(GroupFormat.describe(
            GROUPS.stream().filter(group -> group.value() % 2 == 0).toList()))
        .endsWith(", 36, 38 and 30 more)");
  }
}
