// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.core.api.AwaitedVoters;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Parts of the sentences in a health report. */
final class FindingTexts {
  private static final int DAY_HOURS = 24;

  private FindingTexts() {}

  /** Returns a time in words, such as "2.1 s", "40 s" or "3 min". */
  static String time(long nanos) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos);
    if (seconds < 10) {
      return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    } else if (seconds < TimeUnit.MINUTES.toSeconds(2)) {
      return seconds + " s";
    } else if (seconds < TimeUnit.HOURS.toSeconds(2)) {
      return TimeUnit.SECONDS.toMinutes(seconds) + " min";
    }
    long hours = TimeUnit.SECONDS.toHours(seconds);
    return hours < 2 * DAY_HOURS ? hours + " h" : hours / DAY_HOURS + " days";
  }

  /** Returns a number with separators, such as "40,112". */
  static String number(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** Returns an amount of data in MiB, rounded up, such as "1,200 MiB". */
  static String bytes(long bytes) {
    return number((bytes + (1 << 20) - 1) >> 20) + " MiB";
  }

  /** Returns the names of servers or groups, such as "n1, n2 and n3". */
  static String names(List<?> servers) {
    int last = servers.size() - 1;
    String first =
        servers.stream().limit(last).map(String::valueOf).collect(Collectors.joining(", "));
    return first.isEmpty() ? servers.get(last).toString() : first + " and " + servers.get(last);
  }

  /** Returns why there is no leader while an election waits. */
  static String waitFor(AwaitedVoters awaited) {
    return "the election waits for " + names(awaited.voters());
  }
}
