// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.Frozen;
import io.quorate.structures.LeasedLock;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.scheduling.TaskScheduler;

/** Today's starter continues with the {@link FrozenJobs} of each release. */
@Timeout(60)
@Tag("slow")
class FrozenJobsTest {
  /** A minute after the first nightly run was due. */
  private static final Instant NOW = Instant.parse("2026-01-01T02:01:00Z");

  @RegisterExtension
  final Applications applications = new Applications();

  static List<Path> archives() throws IOException {
    return FrozenJobs.ARCHIVE.files();
  }

  @ParameterizedTest
  @MethodSource("archives")
  @DisplayName("jobs keep their recorded schedules, and a handle keeps its lock")
  void continues(Path archive, @TempDir Path data) throws Exception {
    Frozen.unzip(archive, data);
    try (var application = FrozenJobs.start(applications, data, NOW)) {
      // Without its record, the nightly job would not run, and the daily job would.
      List<String> runs = application.getBean(FrozenJobs.Reports.class).runs();
      Await.until(() -> runs, () -> runs.containsAll(List.of("nightly", "hourly")));
      awaitPolls(application.getBean(TaskScheduler.class));
      assertThat(runs).containsExactlyInAnyOrder("nightly", "hourly");

      Structures structures = application.getBean(Structures.class);
      var records = structures.map(FrozenJobs.RECORDS);
      assertThat(records.keys("", 10)).containsAll(FrozenJobs.KEYS);
      // Earlier releases read the start, the end and an id, and ignore further words.
      String[] words = requireNonNull(records.get("reports.hourly")).split(" ", -1);
      assertThat(words).startsWith(NOW.toString(), NOW.toString());
      assertThat(words[2]).isNotIn("", "-");

      LeasedLock lock = structures.leasedLock(FrozenJobs.LOCK);
      assertThat(lock.tryAcquire()).isEmpty();
      assertThat(lock.release(structures.counter(FrozenJobs.LOCK).get())).isTrue();
      assertThat(lock.tryAcquire()).isPresent();
    }
  }

  /** Returns when the only thread of the scheduler has looked at each job once more. */
  private static void awaitPolls(TaskScheduler scheduler) throws InterruptedException {
    CountDownLatch passed = new CountDownLatch(1);
    var _ = scheduler.schedule(passed::countDown, NOW.plusMillis(500));
    passed.await();
  }
}
