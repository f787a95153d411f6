// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.session.OverflowResponses;
import io.quorate.session.SessionDecision.Duplicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ResultCacheTest {
  private static final Bytes RESULT = Bytes.wrap(new byte[1000]);

  private final ResultCache cache = new ResultCache(3 * (1000 + ResultCache.BYTES_PER_RESPONSE));
  private final OverflowResponses idle = cache.newShare();
  private final OverflowResponses busy = cache.newShare();

  @Test
  @DisplayName("confirmed results make room, and then those of an idle session do")
  void room() {
    idle.put(1, RESULT, 7);
    for (long sequence = 1; sequence <= 10; sequence++) {
      busy.removeBefore(sequence - 1);
      busy.put(sequence, RESULT, 7);
    }
    assertThat(idle.get(1)).isEqualTo(new Duplicate(RESULT, 7));

    busy.put(11, RESULT, 7);
    assertThat(idle.get(1)).isNull();
    assertThat(busy.get(9)).isEqualTo(new Duplicate(RESULT, 7));
    busy.put(12, RESULT, 7);
    assertThat(busy.get(9)).isNull();
  }

  @Test
  @DisplayName("a result that is larger than the cache displaces nothing")
  void tooLarge() {
    idle.put(1, RESULT, 7);
    busy.put(1, Bytes.wrap(new byte[4000]), 7);
    assertThat(busy.get(1)).isNull();
    assertThat(idle.get(1)).isEqualTo(new Duplicate(RESULT, 7));
  }
}
