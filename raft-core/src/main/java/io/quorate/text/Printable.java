// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Makes text from applications, clients and other servers safe for logs, terminals and JSON.
 * Otherwise the author of a command could forge a log line, or clear the screen of an operator.
 */
public final class Printable {
  /** Control, format and unassigned characters, and the two Unicode line separators. */
  private static final String CLASSES = "\\p{C}\\p{Zl}\\p{Zp}";

  private static final Pattern UNPRINTABLE = Pattern.compile("[" + CLASSES + "]");
  private static final Pattern UNPRINTABLE_IN_LINES =
      Pattern.compile("(?!\\r?\\n|\\t)[" + CLASSES + "]");

  private static final int MAX_CHARS = 500;

  private Printable() {}

  /** Returns whether the text contains only printable characters. */
  public static boolean isPrintable(String text) {
    return !UNPRINTABLE.matcher(text).find();
  }

  /** Returns at most 500 characters, with a question mark for each unprintable one. */
  public static String of(String text) {
    return line(text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS) + "...");
  }

  /** Returns the whole text, with a question mark for each unprintable character or line break. */
  public static String line(String text) {
    return UNPRINTABLE.matcher(text).replaceAll("?");
  }

  /** Returns the same as {@link #line}, but keeps line breaks and tabs. */
  public static String lines(String text) {
    return UNPRINTABLE_IN_LINES.matcher(text).replaceAll("?");
  }

  /** Returns the name of a thread, or its id if it has no name, as is usual for virtual threads. */
  public static String nameOf(Thread thread) {
    return thread.getName().isEmpty() ? "#" + thread.threadId() : line(thread.getName());
  }

  /** Returns a printable JSON string, from which a parser gets exactly this text. */
  public static String json(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        json.append('\\').append(c);
      } else if ((c >= ' ' && c <= '~') || isPrintable(String.valueOf(c))) {
        json.append(c);
      } else {
        json.append("\\u").append(HexFormat.of().toHexDigits(c));
      }
    }
    return json.append('"').toString();
  }
}
