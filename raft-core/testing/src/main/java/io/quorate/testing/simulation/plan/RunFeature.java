// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The features that a run can have. Each seed draws a random subset of them, so that every
 * combination occurs in some runs.
 *
 * <p>A new feature joins with a constant here, which names how often it is drawn (one run in so
 * many) and the events that it adds to a plan. The world asks {@link Settings#has} for it. The text
 * of plans and the summary of a simulation need no change.
 */
public enum RunFeature {
  LEASES(Settings::leases, 3),
  NO_ELECTION_TIMERS(settings -> !settings.timers(), 12),
  DESIGNATED_SNAPSHOTS(Settings::designated, 6),
  DURABLE_STATE(Settings::durableState, 3),
  FURTHER_GROUPS(settings -> settings.groups() > 0, 3),
  SEEDS(Settings::seeded, 4),
  WITNESS(Settings::witness, 5),

  /** The cluster begins with one seed, which loses its disk after the cluster has grown. */
  SINGLE_SEED(settings -> settings.seeded() && settings.voters() == 1, 20),

  /** Chunks are so small that a snapshot has many, and several of them are in flight. */
  SNAPSHOT_WINDOW(settings -> settings.chunkBytes() <= 100, 2),

  // These features have no setting of their own. Settings.features lists them.

  /** Links have a limited bandwidth. */
  SLOW_LINKS(5, RandomThrottles::draw),

  /** The database of a server is down for a while. */
  DATABASE_OUTAGES(4, DatabaseScripts::draw),

  /** A reader follows the change feed from server to server. */
  CHANGE_FEED(3),

  /** A majority is lost for good, and an operator forces a configuration. */
  FORCED_CONFIGURATION(4),

  /** All servers are lost for good, and new ones begin with a backup. */
  RESTORE(4),

  /** Further groups are deleted, and new ones are created. */
  GROUP_LIFECYCLE(2, GroupScripts::draw),

  /** One link breaks while further groups are quiescent. */
  BROKEN_LINK(2),

  /** A member's own log fills its small disk, and the member must catch up. */
  SMALL_DISK(2),

  /** The groups of a server share little memory. */
  SMALL_MEMORY(2),

  /** The servers take their snapshots in turns, and later if the state is large. */
  ADAPTIVE_SNAPSHOTS(2),

  /** A durable state is in a database: it has batches, light snapshots and commits without sync. */
  DATABASE_STATE(2),

  /** Reads run on an executor, which may be slow. */
  READS_ON_EXECUTOR(3),
  /** Commands of the built-in workload set timers. A user's state machine has its own. */
  TIMERS(3),
  /** Clients repeat commands with idempotency keys, on any server. */
  IDEMPOTENCY_KEYS(3, KeyScripts::draw),
  /** Reads wait until the state has further commands. */
  WATCHES(3, WatchScripts::draw),

  /** Leaders try thrifty replication after few commits, and hold entries back for longer. */
  THRIFT(4),

  /** One busy group is enough to make a server coalesce. */
  PATIENCE(2),

  /** The hard state abbreviates its left-out commands from the first one on. */
  SHORT_FAILURE_LISTS(2),

  /** Many commands fail on a durable state, and later ones must not write more bytes for that. */
  MANY_FAILURES(2),

  /** A fault lasts for half a minute, and writes must go on soon after its end. */
  LONG_TROUBLE(2),

  // The runs of a user's workload have none of the following features; see isForUsers.

  /** A leader's heartbeats arrive, but commands wait, so that its followers challenge it. */
  SLOW_LEADER(4, SlowLeaderScripts::draw),

  /** Servers must take back work that they have begun, and operators make mistakes. */
  REVERSALS(4, ReversalScripts::draw),

  /** An operator keeps a joint configuration with priorities, while the network fails. */
  KEPT_JOINT(6),

  /** During the faults, leaders raise the version of the commands once all members support it. */
  AUTOMATIC_VERSION(8, draft -> new RolloutScripts(draft).upgrade()),

  /** Links lose the acknowledgements of entries, and nothing else. */
  LOST_ACKNOWLEDGEMENTS(6, AcknowledgementScripts::draw),
  /** A voter returns with an older copy of its disk, or with a damaged last batch. */
  FORGETFUL_VOTER(2),

  /** One server speaks the forms of the last release. */
  OLD_FORMS(4),

  // Only runs of the built-in workload have the following features; see isAboutLoad.

  /** The groups take turns on few threads, and each call of a state machine or the log is slow. */
  SHARED_THREADS(3, ThreadContentionScripts::draw),

  /** More groups than threads get more commands than they can apply. */
  OVERLOADED_GROUPS(12),

  /** A follower of many groups catches up from a log whose reads are slow. */
  SLOW_CATCH_UP(12),

  /** A second cluster of the same name answers at the addresses of a caller. */
  TWIN_CLUSTER(4),

  /** A leader is lost while writes take longer than the election timeout. */
  SLOW_VOTES(4);

  private final int oneIn;

  @SuppressWarnings("ImmutableEnumChecker") // The function has no state.
  private final @Nullable Predicate<Settings> setting;

  @SuppressWarnings("ImmutableEnumChecker") // The function has no state.
  private final Consumer<PlanDraft> events;

  /** Creates a feature that has a setting, which {@link SettingsGenerator} draws. */
  RunFeature(Predicate<Settings> setting, int oneIn) {
    this.oneIn = oneIn;
    this.setting = setting;
    this.events = draft -> {};
  }

  /** Creates a feature that adds events to a plan. */
  RunFeature(int oneIn, Consumer<PlanDraft> events) {
    this.oneIn = oneIn;
    this.setting = null;
    this.events = events;
  }

  /** Creates a feature that needs no events, such as a drill. */
  RunFeature(int oneIn) {
    this(oneIn, draft -> {});
  }

  /** Returns the features of a seed that have no setting of their own. */
  static List<RunFeature> listedFor(long seed, Predicate<RunFeature> allowed) {
    return Arrays.stream(values())
        .filter(allowed)
        .filter(feature -> feature.isListed() && feature.isDrawnFor(seed))
        .toList();
  }

  /**
   * Returns whether the runs of a user's workload draw this feature. The other features would tell
   * users nothing about their state machines, and would change the runs of their seeds.
   */
  public boolean isForUsers() {
    return compareTo(SLOW_LEADER) < 0;
  }

  /** Returns whether this feature tests how the library bears load or strangers. */
  public boolean isAboutLoad() {
    return this == SHARED_THREADS
        || this == OVERLOADED_GROUPS
        || this == SLOW_CATCH_UP
        || this == TWIN_CLUSTER
        || this == SLOW_VOTES;
  }

  /** Returns whether {@link Settings#features} says if a run has this feature. */
  boolean isListed() {
    return setting == null;
  }

  boolean isDrawn(SplittableRandom random) {
    return random.nextInt(oneIn) == 0;
  }

  /** Draws this feature with random numbers of its own. */
  boolean isDrawnFor(long seed) {
    return isDrawn(random(seed));
  }

  boolean isIn(Settings settings) {
    return setting == null ? settings.features().contains(this) : setting.test(settings);
  }

  void addEvents(PlanDraft draft) {
    draft.continueWith(random(draft.settings().seed()).split());
    events.accept(draft);
  }

  /** Returns random numbers for this feature alone, so that a new feature changes no other one. */
  private SplittableRandom random(long seed) {
    return new SplittableRandom(new SplittableRandom(seed).nextLong() + name().hashCode());
  }

  /** Returns the name in plans and summaries. */
  @Override
  public String toString() {
    return RecordText.kebab(name());
  }
}
