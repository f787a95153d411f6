// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The feeds of one process. Its monitor guards itself, the feeds and their listeners, and is never
 * held during a request or a callback.
 */
public final class MapFeeds {
  /**
   * A feed of a prefix fetches only its own values, but each write of the map wakes it. So further
   * prefixes share one feed of the whole map.
   */
  public static final int MAX_NARROW_FEEDS = 4;

  private final Map<String, List<MapFeed>> byMap = new HashMap<>();

  public MapFeed join(PrefixSubscription listener) {
    List<MapFeed> feeds = byMap.computeIfAbsent(listener.map, first -> new ArrayList<>());
    MapFeed feed = feeds.stream()
        .filter(each -> listener.prefix.startsWith(each.prefix))
        .findFirst()
        .orElse(null);
    if (feed == null) {
      feed = new MapFeed(
          listener.session, listener.map, feeds.size() < MAX_NARROW_FEEDS ? listener.prefix : "");
      feed.watchSoon();
      feeds.add(feed);
    }
    feed.add(listener);
    return feed;
  }

  void leave(MapFeed feed, PrefixSubscription listener) {
    if (feed.removeAndEndIfLast(listener)) {
      List<MapFeed> feeds = requireNonNull(byMap.get(listener.map));
      feeds.remove(feed);
      if (feeds.isEmpty()) {
        byMap.remove(listener.map);
      }
    }
  }
}
