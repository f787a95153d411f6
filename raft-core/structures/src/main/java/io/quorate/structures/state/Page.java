// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.model.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The states of some keys of a map in one {@link Result}, with a bounded size. */
public final class Page {
  static final int MAX_KEYS = 1000;

  /**
   * The state of one key.
   *
   * @param value the value, or null if the key is absent
   */
  public record Key(String key, long version, @Nullable Bytes value) {}

  private final List<Key> keys = new ArrayList<>();
  private final int maxKeys;
  private long bytes;

  Page() {
    this(MAX_KEYS);
  }

  Page(int maxKeys) {
    this.maxKeys = maxKeys;
  }

  /** Returns the keys in the result of a {@link Question.Entries} or {@link Question.Changes}. */
  public static List<Key> keysIn(Bytes page) {
    return Decoder.whole(
        page, all -> all.list(in -> new Key(in.text(), in.number(), in.optionalBytes())));
  }

  /** Adds the result of a lookup, unless the page is full. An empty page takes any. */
  boolean add(String key, Result state) {
    long size =
        Bounds.utf8Size(key) + (state.value() == null ? 0 : state.value().size());
    if (!keys.isEmpty() && (keys.size() == maxKeys || bytes + size > Bounds.MAX_VALUE_BYTES)) {
      return false;
    }
    bytes += size;
    return keys.add(new Key(key, state.number(), state.value()));
  }

  Result toResult(Result.Status status, long number) {
    Encoder out = new Encoder()
        .list(keys, (to, key) -> to.text(key.key).number(key.version).optionalBytes(key.value));
    return new Result(status, number, out.toBytes());
  }
}
