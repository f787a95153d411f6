// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The commands in the log that the state machine has refused, so that they have had no effect. They
 * can be every other entry, so each entry takes one bit, and a snapshot contains all of them.
 *
 * <p>Only one thread adds commands, and does so in place. Another thread may ask for an entry that
 * it knows to be applied, if it has got this object after it learned that.
 */
public final class RefusedCommands {
  static final RefusedCommands NONE = new RefusedCommands(0, 0, new byte[0]);

  private final long forgottenUntil;

  /** Index of the entry that the lowest bit of the first byte stands for. */
  private final long first;

  private final byte[] bits;

  private RefusedCommands(long forgottenUntil, long first, byte[] bits) {
    this.forgottenUntil = forgottenUntil;
    this.first = first;
    this.bits = bits;
  }

  /** Returns the index up to which refusals may be forgotten. */
  public long forgottenUntil() {
    return forgottenUntil;
  }

  /** Returns whether the state machine has refused the command at this index. */
  public boolean contains(long index) {
    long bit = index - first;
    return bit >= 0 && bit >> 3 < bits.length && (bits[(int) (bit >> 3)] >> (bit & 7) & 1) != 0;
  }

  /** Returns these commands and a later one. */
  RefusedCommands with(long index) {
    long start = bits.length == 0 ? index : first;
    int place = Math.toIntExact((index - start) >> 3);
    RefusedCommands more = place < bits.length
        ? this
        : new RefusedCommands(forgottenUntil, start, Arrays.copyOf(bits, place + place / 2 + 8));
    more.bits[place] |= (byte) (1 << ((index - start) & 7));
    return more;
  }

  /** Returns at least the commands after this index. */
  RefusedCommands after(long index) {
    int used = usedBytes();
    int older = (int) Math.min(used, (index + 1 - first) >> 3);
    long next = first + 8L * older;
    return older <= 0
        ? this
        : new RefusedCommands(next - 1, next, Arrays.copyOfRange(bits, older, used));
  }

  private int usedBytes() {
    int used = bits.length;
    while (used > 0 && bits[used - 1] == 0) {
      used--;
    }
    return used;
  }

  /** Returns the number of bytes that {@link #writeTo} writes. */
  int bytes() {
    return 2 * Long.BYTES + Integer.BYTES + usedBytes();
  }

  void writeTo(ByteBuffer target) {
    int used = usedBytes();
    target.putLong(forgottenUntil).putLong(first).putInt(used).put(bits, 0, used);
  }

  /** Reads what {@link #writeTo} wrote. */
  static RefusedCommands readFrom(ByteBuffer source) {
    return new RefusedCommands(
        source.getLong(), source.getLong(), LogRules.readSized(source).toByteArray());
  }
}
