// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The limits that no setting changes. Each check throws an {@link IllegalArgumentException}.
 * Commands are also checked when they are decoded, so a stricter limit can make existing logs
 * unreadable.
 */
public final class Bounds {
  public static final int MAX_VALUE_BYTES = 1 << 20;
  public static final int MAX_BATCH = 10_000;
  public static final Duration MAX_TTL = Duration.ofDays(36_500);
  public static final int MAX_EXPIRIES = 1000;
  public static final int MAX_STEPS = 128;
  public static final Duration MAX_HANDLE_LEASE = Duration.ofDays(365);

  private static final int MAX_NAME_BYTES = 255;
  private static final int MAX_KEY_BYTES = 1024;
  private static final int MAX_PAGE = 1000;
  private static final long MIN_LEASE_MILLIS = 100;
  private static final long MAX_LEASE_MILLIS = 3_600_000;

  private Bounds() {}

  public static String name(String name) {
    return text("a name", requireNonNull(name, "name"), MAX_NAME_BYTES);
  }

  static void key(String key) {
    text("a key", requireNonNull(key, "key"), MAX_KEY_BYTES);
  }

  /** Checks a key or a part of one, which may be empty. */
  public static String keyOrEmpty(String key) {
    if (!key.isEmpty()) {
      key(key);
    }
    return key;
  }

  static void handleMillis(String what, long millis, long min) {
    range(what + " in milliseconds", millis, min, MAX_HANDLE_LEASE.toMillis());
  }

  public static void lease(long millis) {
    range("the lease in milliseconds", millis, MIN_LEASE_MILLIS, MAX_LEASE_MILLIS);
  }

  /** Splits a list into views of at most {@link #MAX_BATCH} elements. */
  public static <T> List<List<T>> batches(List<T> all) {
    List<List<T>> batches = new ArrayList<>();
    for (int from = 0; from < all.size(); from += MAX_BATCH) {
      batches.add(all.subList(from, Math.min(all.size(), from + MAX_BATCH)));
    }
    return batches;
  }

  static void page(long keys) {
    range("the limit", keys, 1, MAX_PAGE);
  }

  static void range(String what, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(what + " is " + value + ", must be " + min + " to " + max);
    }
  }

  private static String text(String what, String text, int maxBytes) {
    long bytes = utf8Size(text);
    if (bytes < 1 || bytes > maxBytes) {
      throw new IllegalArgumentException(
          what + " has " + bytes + " bytes in UTF-8, must have 1 to " + maxBytes);
    }
    return text;
  }

  /** Counts the bytes. UTF-8 turns an unpaired surrogate into "?", which would merge two names. */
  static long utf8Size(String text) {
    long bytes = 0;
    int position = 0;
    while (position < text.length()) {
      int point = text.codePointAt(position);
      if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
        throw new IllegalArgumentException(
            "a name or key has an unpaired surrogate at index " + position);
      }
      bytes += point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
      position += Character.charCount(point);
    }
    return bytes;
  }
}
