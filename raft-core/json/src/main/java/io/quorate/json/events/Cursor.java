// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.events;

import java.util.HexFormat;

/**
 * The place of a reader in the events. An index alone would not do, because a forced configuration
 * uses indexes again, and a server can show a command that later counts as failed.
 *
 * @param ring identity of the ring that has made this cursor
 * @param index last entry whose events the reader has
 * @param history name of the log up to that entry, or empty if only that ring knows the place
 */
public record Cursor(long ring, long index, String history) {
  /**
   * Returns the cursor that has this text.
   *
   * @throws IllegalArgumentException if the text is no cursor
   */
  public static Cursor parse(String text) {
    String[] parts = text.split(":", 3);
    if (parts.length < 3) {
      throw new IllegalArgumentException("a cursor must come from list() or events()");
    }
    return new Cursor(Long.parseUnsignedLong(parts[0], 16), Long.parseLong(parts[1]), parts[2]);
  }

  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(ring) + ":" + index + ":" + history;
  }
}
