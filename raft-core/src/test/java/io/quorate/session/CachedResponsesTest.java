// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.session.SessionDecision.Duplicate;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CachedResponsesTest {
  @Test
  @DisplayName("behaves like a sorted map while it grows and shrinks")
  void likeSortedMap() {
    Random random = new Random(1);
    CachedResponses kept = new CachedResponses();
    TreeMap<Long, Duplicate> twin = new TreeMap<>();
    for (int step = 0; step < 3000; step++) {
      long number = (long) step + random.nextInt(20);
      assertThat(kept.get(number)).isEqualTo(twin.get(number));
      boolean grows = random.nextInt(10) < (step / 200 % 2 == 0 ? 7 : 3);
      if (grows && !twin.containsKey(number)) {
        kept.add(number, Bytes.utf8("r" + number), step);
        twin.put(number, new Duplicate(Bytes.utf8("r" + number), step));
      } else if (!grows && !twin.isEmpty()) {
        assertThat(kept.removeFirst())
            .isEqualTo(twin.pollFirstEntry().getValue().response());
      }
      assertThat(IntStream.range(0, kept.count()).mapToObj(kept::numberAt))
          .containsExactlyElementsOf(twin.keySet());
    }
  }
}
