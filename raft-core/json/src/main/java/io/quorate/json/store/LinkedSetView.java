// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** The behaviour of a {@code LinkedHashSet}. */
@SuppressWarnings("NullAway") // A set has no values.
final class LinkedSetView<E> extends KeyView<E> {
  private final LinkedMapView<E, ?> map;

  LinkedSetView(LinkedMapView<E, ?> map) {
    super(map);
    this.map = map;
  }

  @Override
  public SequencedSet<E> reversed() {
    return new LinkedSetView<>(map.reversed());
  }

  @Override
  public void addFirst(E key) {
    map.putFirst(key, null);
  }

  @Override
  public void addLast(E key) {
    map.putLast(key, null);
  }

  @Override
  public Object clone() {
    return new LinkedHashSet<>(this);
  }
}
