// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.rules;

import static java.util.stream.Collectors.joining;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The attribute with which a member announces the time zone on which its commands can depend. */
public final class TimeZones {
  private static final String ATTRIBUTE = "quorate.zone";

  private TimeZones() {}

  /** Returns the attributes with this zone, unless it is null or there is no room for it. */
  public static NavigableMap<String, String> addTo(
      NavigableMap<String, String> attributes, @Nullable String zone) {
    if (zone == null) {
      return attributes;
    }
    NavigableMap<String, String> more = new TreeMap<>(attributes);
    more.put(ATTRIBUTE, zone);
    try {
      return Member.UNKNOWN.withAttributes(more).attributes();
    } catch (IllegalArgumentException _) {
      return attributes;
    }
  }

  /**
   * Returns the members with their zones, or null if the announced zones agree. Two names of one
   * zone, such as {@code UTC} and {@code Etc/UTC}, agree.
   */
  public static @Nullable String differenceIn(ClusterConfiguration configuration) {
    Map<NodeId, String> zones = new TreeMap<>();
    for (NodeId id : configuration.members()) {
      zones.compute(id, (_, _) -> configuration.member(id).attributes().get(ATTRIBUTE));
    }
    if (zones.values().stream().map(TimeZones::rulesOf).distinct().count() <= 1) {
      return null;
    }
    return zones.entrySet().stream()
        .map(each -> each.getValue() + " on " + each.getKey())
        .collect(joining(", "));
  }

  private static Object rulesOf(String zone) {
    try {
      return ZoneId.of(zone).getRules();
    } catch (DateTimeException _) {
      return zone; // Only another JDK knows it.
    }
  }
}
