// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.model.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The owners of entries in a snapshot. */
class OwnersTest {
  private static final MapKey KEY = new MapKey("m", "k");

  private final LeaseObserver observer = new LeaseObserver() {};
  private final State state = new State(Limits.DEFAULT, 0, 0, observer);

  @Test
  void aRestoredOwnershipNeedsAnEntryAndSharesItsKey() throws IOException {
    state.version = 3;
    state.owners.insert(new Owners.Ownership(KEY, 7));
    assertThatIOException().isThrownBy(this::restore).withMessageContaining("no entry");

    state.maps.insert(Maps.Item.of(KEY, Bytes.EMPTY, 1, 0));
    State restored = restore();
    assertThat(restored.digest()).isEqualTo(state.digest());
    assertThat(restored.owners.firstOrphan())
        .isSameAs(restored.maps.table.get(KEY).key());
  }

  private State restore() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    state.capture().writeTo(out);
    return State.read(new ByteArrayInputStream(out.toByteArray()), observer, new HeapCheck());
  }
}
