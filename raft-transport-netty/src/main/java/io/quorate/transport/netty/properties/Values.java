// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.properties;

import io.quorate.model.NodeId;
import io.quorate.model.internal.Parse;
import io.quorate.text.UserInput;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The parsers for the kinds of values that only properties have. */
public final class Values {
  private Values() {}

  public static boolean truth(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "on", "yes" -> true;
      case "false", "off", "no" -> false;
      default -> throw UserInput.mistake(text, "is neither true nor false");
    };
  }

  public static double fraction(String text) {
    if (!text.matches("[0-9]*\\.?[0-9]+([eE]-?[0-9]+)?")) {
      throw UserInput.mistake(text, "is not a fraction such as 0.1");
    }
    return Double.parseDouble(text);
  }

  public static Duration durationOrForever(String text) {
    return text.equalsIgnoreCase("forever")
        ? ChronoUnit.FOREVER.getDuration()
        : Parse.duration(text);
  }

  public static int intNumber(String text) {
    return small(UserInput.number(text), text);
  }

  public static int intBytes(String text) {
    return small(Parse.bytes(text), text);
  }

  private static int small(long value, String text) {
    if (value > Integer.MAX_VALUE) {
      throw UserInput.mistake(text, "is too large");
    }
    return (int) value;
  }

  public static List<Integer> watermarks(String text) {
    String[] marks = text.split("[,;]", -1);
    if (marks.length != 2) {
      throw UserInput.mistake(text, "is not a low and a high size, such as 2MiB, 8MiB");
    }
    return Stream.of(marks).map(Values::intBytes).toList();
  }

  public static List<NodeId> nodeIds(String text) {
    return UserInput.list(text).stream().map(Parse::nodeId).toList();
  }
}
