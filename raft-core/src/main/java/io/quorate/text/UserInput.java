// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The steps that all parsers of values that people type have in common. */
public final class UserInput {
  /** White space, including no-break spaces, the zero-width space and the byte order mark. */
  private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}\\u200B\\uFEFF]+");

  private static final Pattern WHOLE =
      Pattern.compile("[0-9]{1,30}|[1-9][0-9]{0,2}([,_][0-9]{3}){1,9}");

  private UserInput() {}

  /** Parses a whole number that is not negative, such as 100000, 100,000 or 100_000. */
  public static long number(String text) {
    String value = strip(text);
    if (!WHOLE.matcher(value).matches()) {
      throw notA("whole number such as 10000", text);
    }
    return exact(new BigDecimal(value.replaceAll("[,_]", "")), text, "units");
  }

  /** Returns the whole part of a value, unless it is too large or only a fraction of the unit. */
  public static long exact(BigDecimal value, String text, String unit) {
    if (value.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      throw mistake(text, "is too large");
    }
    if (value.signum() > 0 && value.longValue() == 0) {
      throw mistake(text, "is too small: the value counts whole " + unit);
    }
    return value.longValue();
  }

  /** Splits a list at commas, semicolons and white space. It must have at least one item. */
  public static List<String> list(String text) {
    String joined = BLANKS.matcher(text).replaceAll(" ").replaceAll(" ?= ?", "=");
    List<String> items = new ArrayList<>(List.of(joined.split("[,; ]", -1)));
    items.removeIf(String::isEmpty);
    if (items.isEmpty()) {
      throw new IllegalArgumentException("the list is empty: name at least one server");
    }
    return items;
  }

  /** Removes the invisible characters around a value. */
  public static String strip(String text) {
    int start = 0;
    int end = text.length();
    for (Matcher blanks = BLANKS.matcher(text); blanks.find(); ) {
      if (blanks.start() == 0) {
        start = blanks.end();
      } else if (blanks.end() == text.length()) {
        end = blanks.start();
      }
    }
    return text.substring(start, end);
  }

  /**
   * Returns the exception for a wrong value.
   *
   * @param cause rest of the sentence that begins with the quoted value
   */
  public static IllegalArgumentException mistake(String text, String cause) {
    return new IllegalArgumentException("\"" + Printable.of(strip(text)) + "\" " + cause);
  }

  /** Returns the exception for a value that is not of this kind. */
  public static IllegalArgumentException notA(String kind, String text) {
    return mistake(text, strip(text).startsWith("-") ? "is negative" : "is not a " + kind);
  }

  /** Returns the stripped value in lower case, with single spaces. */
  public static String lowerCase(String text) {
    return BLANKS.matcher(strip(text)).replaceAll(" ").toLowerCase(Locale.ROOT);
  }
}
