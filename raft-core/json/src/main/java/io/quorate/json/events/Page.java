// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.events;

import io.quorate.model.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A server's answer to a reader. Its bytes are those of the cursor and of each part, each after its
 * length. No bytes at all stand for a gap.
 *
 * @param parts the events, or the one reply to a query
 */
public record Page(String cursor, List<Bytes> parts) {
  /** The answer of a server that lacks some of the events. */
  public static final Bytes GAP = Bytes.EMPTY;

  /** Returns the page that has these bytes. */
  public static Page of(Bytes bytes) {
    List<Bytes> all = new ArrayList<>();
    for (ByteBuffer in = bytes.asByteBuffer(); in.hasRemaining(); ) {
      byte[] part = new byte[in.getInt()];
      in.get(part);
      all.add(Bytes.wrap(part));
    }
    return new Page(all.get(0).toUtf8(), all.subList(1, all.size()));
  }

  Bytes toBytes() {
    List<Bytes> all =
        Stream.concat(Stream.of(Bytes.utf8(cursor)), parts.stream()).toList();
    ByteBuffer out = ByteBuffer.allocate(
        all.stream().mapToInt(part -> Integer.BYTES + part.size()).sum());
    all.forEach(part -> out.putInt(part.size()).put(part.asByteBuffer()));
    return Bytes.wrap(out.array());
  }
}
