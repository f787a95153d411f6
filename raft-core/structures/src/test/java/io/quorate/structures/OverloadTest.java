// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.OverloadedException;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.structures.request.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A release on a server at its limit, with real threads and sockets. */
@Tag("slow")
class OverloadTest {
  @ParameterizedTest
  @EnumSource(Site.Place.class)
  void aReleaseIsNotRefusedAndOvertakesNoWrite(Site.Place place) throws Exception {
    try (Site site = new Site(
        place,
        Steady.ALONE.toBuilder().maxCommandBytes(1024).maxPendingBytes(1 << 15).build())) {
      FencedLock lock = site.subject.lock("a");
      AtomicCounter counter = site.subject.counter("c").withFence(lock.lockAndGetFence());
      List<CompletableFuture<Boolean>> writes = new ArrayList<>();
      for (int i = 0; i < 600; i++) {
        writes.add(counter
            .incrementAndGetAsync()
            .handle((sum, e) -> e == null || Failures.unwrap(e) instanceof OverloadedException));
      }
      lock.unlock();
      Await.until(() -> writes.stream().allMatch(CompletableFuture::isDone));
      assertThat(writes).allMatch(CompletableFuture::join);
    }
  }
}
