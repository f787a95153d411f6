// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.model.GroupId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** A set of groups whose text stays short, however many they are. */
public final class GroupIdSummary {
  private static final int MAX_NAMED = 20;

  private final SortedSet<Long> numbers = new TreeSet<>();

  public void add(GroupId group) {
    numbers.add(group.value());
  }

  public int size() {
    return numbers.size();
  }

  /** Returns a text such as "group 7", "2 groups: 7 and 9" or "25 groups: 1, 2, … and 5 more". */
  @Override
  public String toString() {
    if (size() == 1) {
      return "group " + numbers.first();
    }
    List<Long> named = numbers.stream().limit(MAX_NAMED).toList();
    String list = size() == named.size()
        ? FindingTexts.names(named)
        : String.join(", ", named.stream().map(String::valueOf).toList()) + " and "
            + FindingTexts.number(size() - MAX_NAMED) + " more";
    return FindingTexts.number(size()) + " groups: " + list;
  }

  /** Returns a text that leaves no group out, such as "26 groups: 1-25 and 40". */
  public String inFull() {
    if (size() <= MAX_NAMED) {
      return toString();
    }
    List<String> ranges = new ArrayList<>();
    long start = numbers.first();
    for (long number : numbers) {
      if (!numbers.contains(number - 1)) {
        start = number;
      }
      if (!numbers.contains(number + 1)) {
        ranges.add(start == number ? String.valueOf(number) : start + "-" + number);
      }
    }
    return FindingTexts.number(size()) + " groups: " + FindingTexts.names(ranges);
  }
}
