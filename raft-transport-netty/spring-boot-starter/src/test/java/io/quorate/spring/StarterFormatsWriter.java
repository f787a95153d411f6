// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static io.quorate.spring.FrozenShop.COMMANDS;

import io.quorate.fixtures.Await;
import io.quorate.json.JsonCodec;
import io.quorate.spring.FrozenJson.Sample;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes the files of {@link FrozenJsonTest} and {@link FrozenJobsTest} for
 * {@code .ci/freeze-release}.
 */
@Timeout(60)
class StarterFormatsWriter {
  @RegisterExtension
  final Applications applications = new Applications();

  @Test
  void json() throws IOException {
    List<String> usual = new ArrayList<>();
    List<String> extremes = new ArrayList<>();

    FrozenJson.samples().forEach((name, sample) -> {
      boolean isExtreme = List.of("extremes", "sealed-in-jdk").contains(name);
      (isExtreme ? extremes : usual).add(name + " " + encode(sample));
    });
    Files.write(FrozenJson.FILE.draft(), usual);
    Files.write(FrozenJson.EXTREMES.draft(), extremes);

    Files.write(FrozenJson.DIGESTS.draft(), FrozenJson.digests());
    Files.writeString(FrozenShop.SNAPSHOT.draft(), FrozenShop.filled().json());
  }

  private static <T> String encode(Sample<T> sample) {
    return JsonCodec.of(sample.type()).encode(sample.value()).toUtf8();
  }

  @Test
  void jobs(@TempDir Path data) throws IOException {
    try (var application = FrozenJobs.start(applications, data, FrozenJobs.STORED_AT)) {
      Structures structures = application.getBean(Structures.class);
      var records = structures.map(FrozenJobs.RECORDS);
      Await.until(() -> records.keys("", 10).equals(FrozenJobs.KEYS));
      var lock = structures.leasedLock(FrozenJobs.LOCK).withLease(Duration.ofDays(365));
      structures.counter(FrozenJobs.LOCK).set(lock.tryAcquire().orElseThrow().getFence());
      structures.node().snapshot().join();
    }
    FrozenJobs.ARCHIVE.zip(data);
  }

  @Test
  void application(@TempDir Path data) throws IOException {
    try (var application = FrozenShop.start(applications, data)) {
      var node = FrozenShop.node(application);
      Structures structures = application.getBean(Structures.class);
      for (int i = 0; i < COMMANDS.size(); i++) {
        int number = i;
        // The keys are refused until the leader has switched them on.
        Await.until(
            node,
            () -> node.proposeOnce("key " + number, COMMANDS.get(number))
                .handle((done, failure) -> done != null)
                .join());
        structures.counter("orders").incrementAndGet();
        structures.map("orders").set("order " + i, "number " + i);
        if (i == 1) {
          node.snapshot().join();
          structures.node().snapshot().join();
        }
      }
    }
    FrozenShop.APPLICATION.zip(data);
  }
}
