// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One possible state of a lock with its counter, or of an entry of a map.
 *
 * @param time the latest time that a reply has told
 * @param queue the holder and the waiters of a lock, or the value of an entry
 * @param highest the highest token or version that a reply has told
 */
record World(long time, List<Tenant> queue, long highest, long counter) {
  static final long NEVER = Long.MAX_VALUE;

  /**
   * A claim or a value. It expires between two times, which differ after an unknown outcome.
   *
   * @param what the number of a claim, or a value
   * @param token the token or the version, or 0 until a reply tells it
   * @param hasNotWaited whether a claim has got the lock at once
   */
  record Tenant(Object what, long earliest, long latest, long token, boolean hasNotWaited) {
    Tenant until(long from, long to) {
      return new Tenant(what, from, to, token, hasNotWaited);
    }
  }

  /** Returns the worlds at the time of a reply. */
  List<World> at(long now) {
    return now < time ? List.of() : new World(now, queue, highest, counter).expire(now);
  }

  /** Returns the worlds at any later time. */
  List<World> later() {
    return expire(NEVER - 1);
  }

  /** Returns the world in which the first tenant has this token, if it can have it. */
  Optional<World> withToken(long token) {
    Tenant first = queue.get(0);
    if (first.token() == 0 ? token <= highest : token != first.token()) {
      return Optional.empty();
    }
    Tenant known =
        new Tenant(first.what(), first.earliest(), first.latest(), token, first.hasNotWaited());
    return Optional.of(new World(time, replace(first, known).queue, token, counter));
  }

  @Nullable
  Tenant find(Object what) {
    return queue.stream().filter(each -> each.what().equals(what)).findAny().orElse(null);
  }

  /** Replaces a tenant. Null as the old one appends, and null as the next one removes. */
  World replace(@Nullable Tenant old, @Nullable Tenant next) {
    List<Tenant> changed = new ArrayList<>(queue);
    int position = old == null ? queue.size() : queue.indexOf(old);
    changed.remove(old);
    if (next != null) {
      changed.add(position, next);
    }
    return new World(time, changed, highest, counter);
  }

  World withCounter(long value) {
    return new World(time, queue, highest, value);
  }

  /** Returns the worlds at some time between that of this world and a limit. */
  private List<World> expire(long limit) {
    List<World> worlds = List.of(this);
    for (Tenant tenant : queue) {
      long latest = tenant.earliest() == NEVER || limit > time
          ? tenant.latest()
          : Math.min(tenant.latest(), time + Specification.LEASE_MILLIS);
      List<World> next = new ArrayList<>();
      for (World world : worlds) {
        if (tenant.earliest() <= limit) {
          next.add(world.replace(tenant, null));
        }
        if (latest > time) {
          next.add(world.replace(tenant, tenant.until(tenant.earliest(), latest)));
        }
      }
      worlds = next;
    }
    return worlds;
  }
}
