// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import java.util.regex.Pattern;

/** Makes text from other servers and clients safe for a log line. */
public final class Printable {
  /** Control, format and unassigned characters, and the two Unicode line separators. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  private static final int MAX_CHARS = 500;

  private Printable() {}

  /** Returns whether the text contains only printable characters. */
  public static boolean isPrintable(String text) {
    return !UNPRINTABLE.matcher(text).find();
  }

  /** Returns at most 500 characters, with a question mark for each unprintable one. */
  public static String of(String text) {
    String start = text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS) + "...";
    return UNPRINTABLE.matcher(start).replaceAll("?");
  }
}
