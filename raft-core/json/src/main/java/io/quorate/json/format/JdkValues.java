// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.json.store.Store;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.regex.Pattern;

/** What is known about the values of the JDK, whose fields reflection cannot read. */
public final class JdkValues {
  private static final Set<Class<?>> IMMUTABLE = Set.of(
      Boolean.class,
      Byte.class,
      Character.class,
      Short.class,
      Integer.class,
      Long.class,
      Float.class,
      Double.class,
      String.class,
      BigDecimal.class,
      BigInteger.class,
      UUID.class,
      URI.class,
      Locale.class,
      Currency.class);

  private JdkValues() {}

  /** Returns whether a class is one of the JDK, or stands in for one in a tracked state. */
  public static boolean isOfJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null
        || loader.equals(ClassLoader.getPlatformClassLoader())
        || Store.isOwn(type);
  }

  /**
   * Returns whether the values of a class never change, and {@code equals} compares all of them.
   */
  public static boolean isImmutable(Class<?> type) {
    return IMMUTABLE.contains(type)
        || (type.getPackageName().equals("java.time") && !type.isArray());
  }

  /** Returns the content of a value as a text that is the same on all servers. */
  @SuppressWarnings("JavaUtilDate")
  static String text(Object value) {
    if (value instanceof Date date) {
      // A java.sql.Timestamp has nanoseconds, and a java.sql.Date has no instant.
      return isTimestamp(date) ? date.toInstant().toString() : Long.toString(date.getTime());
    } else if (value instanceof Calendar calendar) {
      return calendar.getTimeInMillis() + " " + calendar.getTimeZone().getID();
    } else if (value instanceof TimeZone zone) {
      return zone.getID();
    } else if (value instanceof Pattern pattern) {
      return pattern.flags() + " " + pattern.pattern();
    } else if (value instanceof InetAddress address) {
      return address.getHostAddress();
    } else if (value instanceof ByteBuffer buffer) {
      byte[] content = new byte[buffer.limit()];
      buffer.get(0, content);
      return buffer.position() + " " + buffer.capacity() + " " + HexFormat.of().formatHex(content);
    }
    return value.toString();
  }

  /**
   * What a receiver must get of a value whose fields are closed.
   *
   * @param type the class of the value, or the one that stands for several classes
   */
  record Content(Class<?> type, String text) {}

  /** Returns the content of a value, without what only later changes would show. */
  @SuppressWarnings({"JavaUtilDate", "JavaInstantGetSecondsGetNano"})
  static Content contentOf(Object value) {
    if (value instanceof ByteBuffer buffer) {
      return new Content(
          ByteBuffer.class, text(ByteBuffer.allocate(buffer.remaining()).put(buffer.duplicate())));
    } else if (value instanceof Date date && isOfJdk(date.getClass())) {
      // JDBC returns a Timestamp for a Date, and it has further digits.
      int nanos = isTimestamp(date) ? date.toInstant().getNano() % 1_000_000 : 0;
      return new Content(Date.class, date.getTime() + " " + nanos);
    } else if (value instanceof StackTraceElement frame) {
      // It loses only the names of its class loader and its module.
      return new Content(
          StackTraceElement.class,
          frame.getClassName() + " " + frame.getMethodName() + " " + frame.getFileName() + " "
              + frame.getLineNumber());
    }
    return new Content(value.getClass(), text(value));
  }

  @SuppressWarnings("JavaUtilDate")
  private static boolean isTimestamp(Date date) {
    return date.getClass().getName().equals("java.sql.Timestamp");
  }
}
