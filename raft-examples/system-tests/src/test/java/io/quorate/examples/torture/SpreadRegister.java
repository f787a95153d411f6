// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.structures.MapTransaction;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Versioned;
import java.util.List;
import java.util.Map;

/**
 * A register whose value is in two of three keys. Each write puts two keys and removes the third.
 * Half of a write reads as a value that nobody has written, which the checker refuses.
 */
record SpreadRegister(ReplicatedMap<Long> map, String name) {
  private static final int KEYS = 3;
  private static final long ABSENT = 0;
  private static final long TORN = 1;

  /** Returns the value as JSON. */
  String get() {
    long value = valueOf(map.getByPrefix(name + "/"));
    return value == ABSENT ? "null" : "" + value;
  }

  long set(long value) {
    var _ = write(value).commit();
    return value;
  }

  boolean replace(long expected, long value) {
    Map<String, Versioned<Long>> seen = map.getByPrefix(name + "/");
    MapTransaction<Long> write = write(value);
    for (int i = 0; i < KEYS; i++) {
      write.ifUnchanged(key(i), seen.getOrDefault(key(i), new Versioned<>(null, 0)));
    }
    // No value is written twice, so another version means another value.
    return valueOf(seen) == expected && write.commit();
  }

  private MapTransaction<Long> write(long value) {
    return map.transaction()
        .put(key(value), value)
        .remove(key(value + 1))
        .put(key(value + 2), value);
  }

  private String key(long number) {
    return name + "/" + (number % KEYS);
  }

  private static long valueOf(Map<String, Versioned<Long>> entries) {
    List<Long> values = entries.values().stream().map(Versioned::value).toList();
    if (values.isEmpty()) {
      return ABSENT;
    }
    return values.size() == 2 && values.get(0).equals(values.get(1)) ? values.get(0) : TORN;
  }
}
