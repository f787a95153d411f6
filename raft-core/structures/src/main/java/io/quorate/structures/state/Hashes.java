// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.model.Bytes;
import java.util.zip.CRC32C;

/**
 * The hashes of the digest. Servers store digests, so a later release must compute the same.
 * {@link Maps#slotOf} uses them too, and snapshots store those slots.
 */
final class Hashes {
  private Hashes() {}

  /** Returns a hash that depends on all parts and on their order. */
  static long of(long... parts) {
    long hash = 0;
    for (long part : parts) {
      hash = (hash + part + 1) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 29;
    }
    return hash;
  }

  static long checksum(Bytes bytes) {
    CRC32C checksum = new CRC32C();
    bytes.update(checksum);
    return checksum.getValue();
  }
}
