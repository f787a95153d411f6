// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.Query;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The values of a {@link Catalog} as bytes, with commands that need no codec. */
final class BinaryCatalog implements StateMachine<Bytes, Long> {
  static final Query<Long, Bytes> GET = new Query<>("get", Codec.int64(), Codec.bytes());

  private final TreeMap<Integer, Bytes> values = new TreeMap<>();

  /** Returns the command that stores a value under so many keys. */
  static Bytes put(int key, int count, byte[] value) {
    return Bytes.wrap(ByteBuffer.allocate(2 * Integer.BYTES + value.length)
        .putInt(key)
        .putInt(count)
        .put(value)
        .array());
  }

  @Override
  public Long apply(Entry<Bytes> entry) {
    ByteBuffer command = entry.command().asByteBuffer();
    int key = command.getInt();
    for (int count = command.getInt(); count > 0; count--) {
      values.put(key++, entry.command().from(2 * Integer.BYTES));
    }
    return (long) values.size();
  }

  Bytes get(long key) {
    return Objects.requireNonNull(values.get(Math.toIntExact(key)));
  }

  @Override
  public Capture snapshot() {
    Map<Integer, Bytes> copy = new TreeMap<>(values);
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeInt(copy.size());
      for (var value : copy.entrySet()) {
        data.writeInt(value.getKey());
        data.writeInt(value.getValue().size());
        data.write(value.getValue().toByteArray());
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    values.clear();
    for (int left = data.readInt(); left > 0; left--) {
      values.put(data.readInt(), Bytes.wrap(data.readNBytes(data.readInt())));
    }
  }
}
