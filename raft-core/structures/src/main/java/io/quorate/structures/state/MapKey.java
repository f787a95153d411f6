// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

/** A key, with the name of its map. */
public record MapKey(String map, String key) implements Comparable<MapKey> {
  public MapKey {
    Bounds.name(map);
    Bounds.key(key);
  }

  static MapKey read(Decoder in) {
    return new MapKey(in.text(), in.text());
  }

  Encoder write(Encoder out) {
    return out.text(map).text(key);
  }

  /** Returns a hash that is the same in every JVM, which {@code hashCode} does not promise. */
  long hash() {
    return Hashes.of(map.hashCode(), key.hashCode());
  }

  @Override
  public int compareTo(MapKey other) {
    int order = map.compareTo(other.map);
    return order != 0 ? order : key.compareTo(other.key);
  }
}
