// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport;

import io.quorate.model.GroupId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * What the packets of another server have shown. The lock of this object lets them pass one at a
 * time. Any thread may call {@link #conflict} and {@link #forget} without it.
 */
final class Peer {
  /** Time for which a packet with another secret counts. */
  static final long CONFLICT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final long QUESTION_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final Set<GroupId> commonGroups = ConcurrentHashMap.newKeySet();

  /** Time of the last packet with another secret, for each group. */
  private final Map<GroupId, Long> conflicts = new ConcurrentHashMap<>();

  private long nextQuestion;

  Peer(long now) {
    nextQuestion = now;
  }

  void onAccepted(GroupId group) {
    commonGroups.add(group);
    conflicts.remove(group);
  }

  void onOtherSecret(GroupId group, long now) {
    commonGroups.remove(group);
    conflicts.put(group, now);
  }

  void forget(GroupId group) {
    commonGroups.remove(group);
    conflicts.remove(group);
  }

  /** Returns a group in which the other server has lately shown another secret. */
  Optional<GroupId> conflict(long now) {
    conflicts.values().removeIf(time -> now - time >= CONFLICT_NANOS);
    return conflicts.keySet().stream().min(GroupId::compareTo);
  }

  /** Returns whether the other server is known only as a member of another cluster. */
  boolean isStranger(long now) {
    return commonGroups.isEmpty() && conflict(now).isPresent();
  }

  /** Returns whether empty seeds may ask the other server now, and if so begins a pause. */
  boolean takeQuestion(long now) {
    boolean isDue = now - nextQuestion >= 0;
    if (isDue) {
      nextQuestion = now + QUESTION_NANOS;
    }
    return isDue;
  }
}
