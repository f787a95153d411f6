// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.EntryKind;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.simulation.plan.Moment;
import io.quorate.testing.simulation.plan.Plan.Event;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Events of a plan that wait for a {@link Moment}. */
final class WaitingEvents {
  private final Map<Moment, List<Event>> waiting = new EnumMap<>(Moment.class);
  private final BiConsumer<Event, NodeId> perform;

  /**
   * Creates an empty collection of events.
   *
   * @param perform called with each event whose moment has come, and with the server that caused
   *     the moment
   */
  WaitingEvents(BiConsumer<Event, NodeId> perform) {
    this.perform = perform;
  }

  /** Adds an event that waits for this moment. */
  void add(Event event, Moment moment) {
    waiting.computeIfAbsent(moment, _ -> new ArrayList<>()).add(event);
  }

  /** Removes all events. */
  void clear() {
    waiting.clear();
  }

  /** Checks a step of a core, and performs the events whose moment has come. */
  void observed(@Nullable CoreStatus before, CoreStatus now, List<Effect> effects) {
    if (waiting.isEmpty()) {
      return;
    }
    for (Moment moment : Moment.values()) {
      if (waiting.containsKey(moment) && hasCome(moment, before, now, effects)) {
        waiting.remove(moment).forEach(event -> perform.accept(event, now.self()));
      }
    }
  }

  private static boolean hasCome(
      Moment moment, @Nullable CoreStatus before, CoreStatus now, List<Effect> effects) {
    return switch (moment) {
      case CAMPAIGNS -> hasBecome(RaftRole.CANDIDATE, before, now);
      case ELECTED -> hasBecome(RaftRole.LEADER, before, now);
      case CONFIGURES ->
        now.role() == RaftRole.LEADER
            && effects.stream().anyMatch(WaitingEvents::holdsConfiguration);
      case HANDS_OVER -> effects.stream().anyMatch(WaitingEvents::asksToCampaign);
      case TRUNCATES ->
        effects.stream()
            .anyMatch(
                effect -> effect instanceof Effect.Persist persist && persist.truncateFrom() > 0);
      case LOADS ->
        now.role() == RaftRole.LEADER
            && effects.stream().anyMatch(effect -> isForFollower(effect, now));
      case RESTORES -> effects.stream().anyMatch(Effect.Restore.class::isInstance);
      case CHALLENGES -> effects.stream().anyMatch(WaitingEvents::isChallenge);
    };
  }

  private static boolean hasBecome(RaftRole role, @Nullable CoreStatus before, CoreStatus now) {
    return now.role() == role
        && (before == null || before.role() != role || before.term() != now.term());
  }

  private static boolean holdsConfiguration(Effect effect) {
    return effect instanceof Effect.Persist persist
        && persist.entries().stream().anyMatch(entry -> entry.kind() == EntryKind.CONFIGURATION);
  }

  private static boolean isChallenge(Effect effect) {
    return effect instanceof Effect.SendCheck check
        && check.message() instanceof Wait wait
        && wait.signal() == Wait.Signal.CHALLENGE;
  }

  private static boolean asksToCampaign(Effect effect) {
    return effect instanceof Effect.Send send
        && send.messages().stream().anyMatch(TimeoutNow.class::isInstance);
  }

  /**
   * Returns whether a leader reads entries for a follower. The leader has then applied these
   * entries itself.
   */
  private static boolean isForFollower(Effect effect, CoreStatus leader) {
    return effect instanceof Effect.LoadEntries load && load.from() <= leader.lastApplied();
  }
}
