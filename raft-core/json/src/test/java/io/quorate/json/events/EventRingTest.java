// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.model.internal.Cursor;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Readers at one place share a page, but only until the ring changes. */
class EventRingTest {
  private final EventRing ring = new EventRing();
  private final String start = Page.of(ring.pageOf(Bytes.EMPTY)).cursor();

  private void emit(String event) {
    ring.add(Bytes.utf8(event));
    ring.end(/* isKept= */ true);
  }

  private Bytes page(String cursor) {
    return ring.after(cursor).orElseThrow();
  }

  private List<String> eventsAfter(String cursor) {
    return Page.of(page(cursor)).parts().stream().map(Bytes::toUtf8).toList();
  }

  @Test
  void readersAtOnePlaceShareTheirPage() {
    ring.moveTo(1);
    emit("a");
    Bytes first = page(start);

    assertThat(page(start)).isSameAs(first);
    assertThat(ring.after(Page.of(first).cursor())).isEmpty();
  }

  @Test
  void aLaterReaderSeesEachChange() {
    ring.moveTo(1);
    emit("timer");
    assertThat(eventsAfter(start)).containsExactly("timer");
    emit("command");
    assertThat(eventsAfter(start)).containsExactly("timer", "command");

    ring.moveTo(2);
    assertThat(Cursor.parse(Page.of(page(start)).cursor()).index()).isEqualTo(2);

    ring.restart(2);
    assertThat(page(start)).isEqualTo(Page.GAP);
  }
}
