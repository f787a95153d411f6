// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.log.EntryFetch;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A request for entries that are no longer in memory. */
class FetchTest {
  private static final LogEntry FIFTH = new LogEntry(5, 1, EntryKind.NO_OP, Bytes.EMPTY);

  private final EntryFetch fetch = new EntryFetch();

  @Test
  @DisplayName("R18: a new request is possible after the entries were missing")
  void missing() {
    fetch.begin(1, 5);
    assertThat(fetch.isUnderWay()).isTrue();
    assertThat(fetch.fail()).isEqualTo(5);
    assertThat(fetch.isUnderWay()).isFalse();
    assertThat(fetch.isAnsweredBy(1)).isFalse();
  }

  @Test
  @DisplayName("the entries are there until somebody takes them")
  void taken() {
    fetch.begin(1, 5);
    fetch.complete(List.of(FIFTH));
    assertThat(fetch.isUnderWay()).isFalse();
    assertThat(fetch.beginsAt(5)).isTrue();
    assertThat(fetch.beginsAt(6)).isFalse();
    assertThat(fetch.take()).containsExactly(FIFTH);
    assertThat(fetch.beginsAt(5)).isFalse();
  }
}
