// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.testing.invariant.ElectionSafety;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.LeaderCompleteness;
import io.quorate.testing.invariant.LogImage;
import io.quorate.testing.invariant.LogMatching;
import io.quorate.testing.invariant.ReadFreshness;
import io.quorate.testing.invariant.StateMachineSafety;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that the invariants must remember: the leader of each term, all entries that
 * ever existed, the committed entries with their terms, the applied entries, and what each read
 * must see. Each such history has a number, which is part of the cluster's state.
 */
final class Histories {
  /**
   * Stands for the server that caused a remembered fact. The invariants do not need to know which
   * server it was.
   */
  private static final NodeId ANOTHER = NodeId.of("another");

  private sealed interface Fact {}

  private record Led(NodeId node, long term) implements Fact {}

  private record Committed(EntryId entry, long term) implements Fact {}

  private record Existed(EntryId previous, LogEntry entry) implements Fact {}

  private record Applied(LogEntry entry) implements Fact {}

  /** A read, and the highest index that any server had committed when it began. */
  private record Begun(int read, long floor) implements Fact {}

  private final Interner<Fact> facts = new Interner<>();
  private final Interner<List<Integer>> histories = new Interner<>();
  private final Interner<Observation> observations = new Interner<>();
  private final LongIntMap known = new LongIntMap();
  private Observation.@Nullable ReadAnswered staleRead;

  /** Returns the history of a cluster in which nothing has happened. */
  int none() {
    return histories.number(List.of());
  }

  int number(Observation observation) {
    return observations.number(observation);
  }

  /**
   * Returns the history after an observation.
   *
   * @throws InvariantViolation if the observation violates an invariant
   */
  int after(int history, int observation) {
    long key = ((long) history << 32) | observation;
    int after = known.get(key);
    if (after == LongIntMap.NONE) {
      after = compute(history, observations.value(observation));
      known.put(key, after);
    }
    return after;
  }

  /** Returns the read that violated an invariant. */
  Optional<Observation.ReadAnswered> staleRead() {
    return Optional.ofNullable(staleRead);
  }

  private int compute(int history, Observation observation) {
    Replay replay = new Replay();
    TreeSet<Integer> remembered = new TreeSet<>(histories.value(history));
    for (int fact : remembered) {
      replay.remember(facts.value(fact));
    }
    if (observation instanceof Observation.ReadAnswered answered) {
      try {
        replay.checkRead(answered);
      } catch (InvariantViolation e) {
        staleRead = answered;
        throw e;
      }
      return history;
    }
    Fact fact = replay.check(observation);
    boolean news = remembered.stream().noneMatch(other -> covers(facts.value(other), fact));
    if (news) {
      remembered.add(facts.number(fact));
    }
    return histories.number(List.copyOf(remembered));
  }

  /** Returns whether the history does not need a new fact, because it remembers this one. */
  private static boolean covers(Fact remembered, Fact fact) {
    return remembered.equals(fact)
        || (remembered instanceof Committed known
            && fact instanceof Committed again
            && known.entry.equals(again.entry));
  }

  /** The invariants in the state after the remembered facts. */
  private static final class Replay {
    private final ElectionSafety elections = new ElectionSafety();
    private final LogMatching matching = new LogMatching();
    private final LeaderCompleteness completeness = new LeaderCompleteness();
    private final StateMachineSafety applying = new StateMachineSafety();
    private final ReadFreshness freshness = new ReadFreshness();
    private final long[] floors = new long[SearchBounds.MOST + 1];

    void remember(Fact fact) {
      switch (fact) {
        case Led led -> elections.elected(led.node, led.term);
        case Committed committed -> {
          completeness.committed(ANOTHER, committed.entry, committed.term);
          freshness.acknowledged(committed.entry.index());
        }
        case Begun begun -> floors[begun.read] = begun.floor;
        case Existed existed -> matching.appended(ANOTHER, existed.previous, existed.entry);
        case Applied applied -> applying.applied(ANOTHER, applied.entry);
      }
    }

    void checkRead(Observation.ReadAnswered answered) {
      freshness.answered("r" + answered.read(), floors[answered.read()], answered.applied());
    }

    Fact check(Observation observation) {
      if (observation instanceof Observation.ReadBegun begun) {
        return new Begun(begun.read(), freshness.floor());
      } else if (observation instanceof Observation.Elected elected) {
        elections.elected(elected.node(), elected.term());
        LogImage log = new LogImage(SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY));
        log.append(elected.log());
        completeness.elected(elected.node(), elected.term(), log);
        return new Led(elected.node(), elected.term());
      } else if (observation instanceof Observation.Committed committed) {
        completeness.committed(committed.node(), committed.entry(), committed.term());
        return new Committed(committed.entry(), committed.term());
      } else if (observation instanceof Observation.Appended appended) {
        matching.appended(appended.node(), appended.previous(), appended.entry());
        return new Existed(appended.previous(), appended.entry());
      }
      Observation.Applied applied = (Observation.Applied) observation;
      applying.applied(applied.node(), applied.entry());
      return new Applied(applied.entry());
    }
  }
}
