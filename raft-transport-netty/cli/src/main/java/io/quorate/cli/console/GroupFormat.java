// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

import io.quorate.model.GroupId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Groups in texts and in JSON. */
public final class GroupFormat {
  private static final int MAX_RANGES = 20;

  private GroupFormat() {}

  /** Returns a text such as "group 7" or "4 groups (1-3, 7)". A long list is cut short. */
  public static String describe(Collection<GroupId> groups) {
    List<Long> all = numbers(groups);
    if (all.size() < 2) {
      return all.isEmpty() ? "no group" : "group " + all.get(0);
    }
    List<String> ranges = new ArrayList<>();
    int next = 0;
    while (next < all.size() && ranges.size() < MAX_RANGES) {
      long first = all.get(next++);
      long last = first;
      while (next < all.size() && all.get(next) == last + 1) {
        last = all.get(next++);
      }
      ranges.add(first == last ? String.valueOf(first) : first + "-" + last);
    }
    String rest = next < all.size() ? " and " + (all.size() - next) + " more" : "";
    return all.size() + " groups (" + String.join(", ", ranges) + rest + ")";
  }

  public static List<Long> numbers(Collection<GroupId> groups) {
    return groups.stream().map(GroupId::value).sorted().toList();
  }
}
