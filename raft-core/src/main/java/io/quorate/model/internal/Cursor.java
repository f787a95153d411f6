// SPDX-License-Identifier: Apache-2.0
package io.quorate.model.internal;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place in the history of a group, for reads, the change feed and events. An index alone would
 * not do, because a forced configuration, a restore and a new cluster use indexes again. Users
 * store the text, so every later release must read it.
 *
 * @param ring identity of the ring of events that has made this cursor, or 0
 * @param index last entry that the holder has seen, which is committed
 * @param history identity of the group and number of its fork, or empty for a bare index
 * @param term term of that entry, or 0 if it is not known
 */
public record Cursor(long ring, long index, String history, long term) {
  private static final Pattern TEXT = Pattern.compile(
      "([0-9a-f]{1,16}):(\\d{1,18}):(?:([0-9a-f]{32}/[0-9a-f]{1,16})/(\\d{1,19}))?");

  /** Returns the cursor that names no history. */
  public static Cursor bare(long index) {
    return new Cursor(0, index, "", 0);
  }

  /**
   * Returns the cursor that has this text.
   *
   * @throws IllegalArgumentException if the text is no cursor
   */
  public static Cursor parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("the text is no cursor: pass what cursor() has returned");
    }
    boolean isBare = parts.group(3) == null;
    return new Cursor(
        Long.parseUnsignedLong(parts.group(1), 16),
        Long.parseLong(parts.group(2)),
        isBare ? "" : parts.group(3),
        isBare ? 0 : Long.parseLong(parts.group(4)));
  }

  @Override
  public String toString() {
    String place = HexFormat.of().toHexDigits(ring) + ":" + index + ":";
    return history.isEmpty() ? place : place + history + "/" + term;
  }
}
