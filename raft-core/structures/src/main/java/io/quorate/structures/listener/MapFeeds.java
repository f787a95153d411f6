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
   * A feed of a prefix fetches only its own values, but a remote watch costs periodic reads. So
   * further prefixes share one feed of their whole map.
   */
  public static final int MAX_NARROW_FEEDS = 16;

  /** Each map may have so many narrow feeds, whatever the other maps have. */
  private static final int MIN_NARROW_FEEDS = 4;

  private final Map<String, List<MapFeed>> byMap = new HashMap<>();
  private int count;

  public MapFeed join(PrefixSubscription listener) {
    List<MapFeed> feeds = byMap.computeIfAbsent(listener.map, first -> new ArrayList<>());
    MapFeed feed = feeds.stream()
        .filter(each -> listener.prefix.startsWith(each.prefix))
        .findFirst()
        .orElse(null);
    if (feed == null) {
      boolean hasRoom = count < MAX_NARROW_FEEDS || feeds.size() < MIN_NARROW_FEEDS;
      feed = new MapFeed(listener.context, this, listener.map, hasRoom ? listener.prefix : "");
      feed.watchSoon();
      feeds.add(feed);
      count++;
    }
    feed.add(listener);
    return feed;
  }

  void leave(MapFeed feed, PrefixSubscription listener) {
    if (feed.removeAndEndIfLast(listener)) {
      List<MapFeed> feeds = requireNonNull(byMap.get(listener.map));
      feeds.remove(feed);
      count--;
      if (feeds.isEmpty()) {
        byMap.remove(listener.map);
      }
    }
  }
}
