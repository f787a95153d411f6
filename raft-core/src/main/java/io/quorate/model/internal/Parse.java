// SPDX-License-Identifier: Apache-2.0
package io.quorate.model.internal;

import static io.quorate.text.UserInput.exact;
import static io.quorate.text.UserInput.lowerCase;
import static io.quorate.text.UserInput.mistake;
import static io.quorate.text.UserInput.notA;
import static io.quorate.text.UserInput.number;
import static io.quorate.text.UserInput.strip;

import io.quorate.model.NodeId;
import io.quorate.text.Printable;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parser for values that people type, or save in files. White space, line ends and byte order
 * marks around a value change nothing, and neither does the locale. A mistake causes an
 * {@link IllegalArgumentException} whose message is one printable line with the cause.
 *
 * <p>Each transport has its own form of addresses. {@code NodeAddress} parses those of TCP.
 */
public final class Parse {
  private static final String DECIMAL = "[0-9]{1,30}(?:\\.[0-9]{1,30})?";
  private static final Pattern TIME = Pattern.compile("\\G ?(" + DECIMAL + ") ?([a-z]+)");
  private static final Pattern SIZE =
      Pattern.compile("([0-9][0-9,_]{0,30}|" + DECIMAL + ") ?(?:([kmgt])i?)?(?:b|bytes?)?");

  private Parse() {}

  /**
   * Parses a duration such as {@code 30s}, {@code 500 ms}, {@code 1.5h}, {@code 1m30s} or
   * {@code PT30S}. The units are ns, us, ms, s, m, h and d. Only 0 needs no unit.
   */
  public static Duration duration(String text) {
    String value = lowerCase(text);
    if (value.equals("0")) {
      return Duration.ZERO;
    }
    if (value.matches(DECIMAL)) {
      throw mistake(text, "has no unit: write " + value + "ms or " + value + "s, for example");
    }
    if (value.startsWith("p")) {
      return isoDuration(value);
    }
    BigDecimal nanos = BigDecimal.ZERO;
    int end = 0;
    for (Matcher part = TIME.matcher(value); part.find(); end = part.end()) {
      long unit = unit(part.group(2), text).getDuration().toNanos();
      nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
    }
    if (end == 0 || end < value.length()) {
      throw notA("duration such as 500ms, 30s or 1.5h", text);
    }
    return Duration.ofNanos(exact(nanos, text, "nanoseconds"));
  }

  /**
   * Parses a duration in which a number alone has the given unit; see {@link #duration(String)}.
   */
  public static Duration duration(String text, ChronoUnit unit) {
    String value = strip(text);
    if (!value.matches(DECIMAL)) {
      return duration(text);
    }
    BigDecimal nanos = BigDecimal.valueOf(unit.getDuration().toNanos());
    return Duration.ofNanos(exact(new BigDecimal(value).multiply(nanos), text, "nanoseconds"));
  }

  private static Duration isoDuration(String text) {
    Duration duration;
    try {
      duration = Duration.ofNanos(Duration.parse(text).toNanos());
    } catch (DateTimeParseException _) {
      throw notA("duration such as 30s or PT30S", text);
    } catch (ArithmeticException _) {
      throw mistake(text, "is too large");
    }
    if (duration.isNegative()) {
      throw mistake(text, "is negative");
    }
    return duration;
  }

  private static ChronoUnit unit(String name, String text) {
    return switch (name) {
      case "ns" -> ChronoUnit.NANOS;
      case "us" -> ChronoUnit.MICROS;
      case "ms", "millis", "millisecond", "milliseconds" -> ChronoUnit.MILLIS;
      case "s", "sec", "secs", "second", "seconds" -> ChronoUnit.SECONDS;
      case "m", "min", "mins", "minute", "minutes" -> ChronoUnit.MINUTES;
      case "h", "hour", "hours" -> ChronoUnit.HOURS;
      case "d", "day", "days" -> ChronoUnit.DAYS;
      default -> throw mistake(text, "has an unknown unit: use ms, s, m, h or d");
    };
  }

  /**
   * Parses a number of bytes such as {@code 4096}, {@code 64MiB} or {@code 1.5 GiB}. As in the
   * options of the JVM, {@code 64M} and {@code 64MB} also mean 64 MiB.
   */
  public static long bytes(String text) {
    Matcher size = SIZE.matcher(lowerCase(text));
    // With a unit, the comma in 1,500 GiB could be a decimal comma.
    if (!size.matches() || (size.group(2) != null && size.group(1).contains(","))) {
      throw notA("size such as 4096, 512KiB or 1.5GiB", text);
    }
    if (size.group(2) == null) {
      return number(size.group(1));
    }
    long unit = 1L << (10 * ("kmgt".indexOf(size.group(2)) + 1));
    BigDecimal amount = new BigDecimal(size.group(1).replace("_", ""));
    return exact(amount.multiply(BigDecimal.valueOf(unit)), text, "bytes");
  }

  /** Parses the id of a server. Its letter case matters. */
  public static NodeId nodeId(String text) {
    return NodeId.of(Printable.of(strip(text)));
  }
}
