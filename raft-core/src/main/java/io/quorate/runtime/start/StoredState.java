// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import static java.util.Objects.requireNonNull;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.TimedStateMachine;
import io.quorate.core.api.InitialState;
import io.quorate.core.log.FailedCommandList;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.DiskOrigin;
import io.quorate.runtime.apply.AppliedVersion;
import io.quorate.runtime.apply.RestoredState;
import io.quorate.runtime.apply.ResultCache;
import io.quorate.runtime.apply.SessionReplay;
import io.quorate.runtime.context.FailedBatch;
import io.quorate.runtime.feature.Extensions;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.snapshot.SnapshotContent;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.storage.SharedLog;
import io.quorate.runtime.trigger.SnapshotTrigger.Backlog;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.SessionTable;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The stored data of one group, from which its node starts. Creates the log at the first start, and
 * refuses data that do not fit the way in which the node starts.
 */
public final class StoredState {
  // Longest times for which seeds listen. They listen for an election timeout if that is shorter.
  private static final Duration LONE_SEED_LISTENS = Duration.ofSeconds(3);
  private static final Duration SEVERAL_SEEDS_LISTEN = Duration.ofMillis(300);

  private final ServerResources resources;
  private final SharedLog sharedLog;
  private final Workers workers;
  private final ResultCache results;
  private final NodeSettings<?, ?> settings;
  private final GroupId group;
  private final @Nullable SnapshotStore snapshots;

  public StoredState(
      ServerResources resources,
      SharedLog sharedLog,
      Workers workers,
      ResultCache results,
      NodeSettings<?, ?> settings) {
    this.resources = resources;
    this.sharedLog = sharedLog;
    this.workers = workers;
    this.results = results;
    this.settings = settings;
    this.group = settings.group();
    this.snapshots = resources.snapshots();
  }

  /**
   * Reads the log and restores the state machine.
   *
   * @param checkNewGroup called if the group has no log; it throws if the server must not create
   *     one
   */
  public RestoredState load(RandomGenerator random, Consumer<GroupId> checkNewGroup)
      throws IOException {
    Extensions.requireKnownFacts(group, resources.storage().facts(group));
    RecoveredLog log = recover(random, checkNewGroup);
    if (StateMachineHooks.isTransactional(settings.stateMachine())) {
      log = TimerOutcomes.addTo(log, group, resources.storage(), snapshots);
    }
    log = recordLeftOut(log, FailedCommandList.whole(log));
    return restore(log, ClusterNumber.draw(random));
  }

  private RecoveredLog recover(RandomGenerator random, Consumer<GroupId> checkNewGroup)
      throws IOException {
    Optional<RecoveredLog> found = resources.storage().recover(group);
    if (found.isEmpty()) {
      checkNewGroup.accept(group);
    }
    if (found.isEmpty() && !(settings.startMode() instanceof StartMode.Restart)) {
      refuseSnapshots();
    }
    NodeId self = resources.self();
    if (settings.startMode() instanceof StartMode.Bootstrap bootstrap) {
      if (!bootstrap.configuration().isVoter(self)) {
        throw new IllegalArgumentException("node "
            + self
            + " is not among the voters of the new cluster: "
            + bootstrap.configuration().voters());
      }
      refuseData(found, bootstrap.configuration(), "bootstrap");
      return createLog(bootstrap.configuration(), DiskOrigin.BOOTSTRAP, random);
    }
    if (settings.startMode() instanceof StartMode.Join) {
      refuseData(found, ClusterConfiguration.EMPTY, "join");
      return createLog(ClusterConfiguration.EMPTY, DiskOrigin.JOIN, random);
    }
    if (settings.startMode() instanceof StartMode.Seeds && found.isEmpty()) {
      return createLog(ClusterConfiguration.EMPTY, DiskOrigin.SEEDS, random);
    }
    return found.orElseThrow(
        () -> new IllegalStateException(
            "the storage of "
                + self
                + " is empty: call seeds(…), which fits every start, or bootstrap(…) or join() at the first one."
                + " If there was data, it is lost: remove the node from the cluster, and let it join again"));
  }

  /**
   * Refuses a first start if the storage contains data. It accepts the empty log of an earlier
   * first start that failed.
   */
  private static void refuseData(
      Optional<RecoveredLog> found, ClusterConfiguration configuration, String method) {
    if (found.isPresent() && !isUntouched(found.get(), configuration)) {
      throw new IllegalStateException("the storage contains a log up to index "
          + found.get().lastIndex()
          + " and will not be overwritten: call restart() instead of "
          + method);
    }
  }

  /**
   * Refuses a first start if there are snapshots of an earlier log. A snapshot is identified by the
   * index and term of its last entry. If the new log later had an entry with the same index and
   * term, the old snapshot would seem to belong to it.
   */
  private void refuseSnapshots() throws IOException {
    List<StoredSnapshot> stored = snapshots == null ? List.of() : snapshots.list(group);
    if (!stored.isEmpty()) {
      throw new IllegalStateException("the log of "
          + resources.self()
          + " is empty, but there is a snapshot of "
          + stored.get(0).metadata().lastIncluded()
          + " from an earlier log. Check the path of the log, and that its volume is mounted. Only if"
          + " the log is lost for good, remove the snapshots as well, and keep them"
          + " until you know that other servers have the state");
    }
  }

  private static boolean isUntouched(RecoveredLog log, ClusterConfiguration configuration) {
    return log.base().equals(SnapshotMetadata.bootstrap(configuration))
        && log.lastIndex() == 0
        && log.hardState().term() == 0;
  }

  private RecoveredLog createLog(
      ClusterConfiguration configuration, DiskOrigin origin, RandomGenerator random)
      throws IOException {
    long drawn = random.nextLong(DiskOrigin.MIN_DRAWN, Long.MAX_VALUE);
    HardState hardState = HardState.ofNewDisk(origin.diskId(drawn));
    SnapshotMetadata base = SnapshotMetadata.bootstrap(configuration);
    sharedLog.writeAtStart(new LogWrite(group, hardState, base, 0, List.of()));
    return new RecoveredLog(hardState, base, 0, List.of(), List.of());
  }

  /**
   * Restores the newest snapshot that fits the log, unless the state machine is already further or
   * lacks none of its commands.
   */
  private RestoredState restore(RecoveredLog log, ClusterNumber newCluster) throws IOException {
    StoredPosition position = settings.stateMachine() instanceof DurableStateMachine<?, ?> durable
        ? new StoredPosition(durable, group)
        : null;
    long reported =
        position != null ? position.index() : settings.stateMachine().lastApplied();
    boolean isDurable = reported != StateMachine.NOT_DURABLE;
    boolean isTimed = settings.stateMachine() instanceof TimedStateMachine;
    if (isTimed && isDurable && position == null) {
      throw new IllegalArgumentException("a TimedStateMachine with lastApplied() must implement"
          + " DurableStateMachine, because its timers also change the state between two commands");
    }
    long lastApplied = Math.max(reported, 0);
    StartSnapshot chosen = snapshots == null
        ? StartSnapshot.NONE
        : StartSnapshot.choose(snapshots, group, log, lastApplied);
    SnapshotMetadata newest = chosen.metadata();
    if (position != null && !chosen.isLight() && position.isOfBackup(log, newest)) {
      lastApplied = 0;
    } else if (position != null) {
      position.requireFit(log);
    }
    if (newest != null
        && (position == null || !position.hasCluster())
        && BackupRestore.wouldReplace(newest, lastApplied)) {
      throw StoredPosition.besideBackup(group, lastApplied);
    }
    if (newest == null && log.base().lastIncluded().index() > 0) {
      throw chosen.isStateBehind()
          ? StoredPosition.behind(group, reported, log)
          : missingSnapshot(log);
    }
    RecoveredLog known = log;
    LogStorage storage = resources.storage();
    long from = (newest == null ? log.base() : newest).lastIncluded().index();
    SessionTable sessions;
    long weight = 0;
    boolean isRestored = false;
    if (newest != null && from > lastApplied) {
      // With timers, every entry can change the state.
      sessions = lastApplied > 0 && !isTimed ? sessionsIn(newest) : null;
      if (sessions == null
          || !new StoredStateGap(group, storage, log, newest, sessions).isEmpty(lastApplied)) {
        if (isDurable) {
          known = recordUnappliedImport(recordLeftOut(log, newest.leftOut()));
        }
        AppliedVersion.require(settings.stateMachine().version(), newest.configuration());
        sessions = restoreSnapshot(newest);
        isRestored = true;
      } else if (position != null) {
        position.advanceTo(newest);
      }
      lastApplied = newest.lastIncluded().index();
    } else {
      // A durable state contains the entries after the snapshot already, but the sessions do not.
      sessions = sessionsIn(newest);
      long last = Math.min(lastApplied, log.lastIndex());
      List<Long> failed = log.hardState().leftOut();
      weight = SessionReplay.replay(sessions, storage, group, from + 1, last, failed);
    }
    if (!isRestored) {
      StateMachineHooks.useRulesOfLog(settings.stateMachine(), sessions.rules().secret());
    }
    sessions.keepSpareResponsesIn(results::newShare);
    InitialState start = new InitialState(
        known,
        newest,
        Math.max(lastApplied, log.base().lastIncluded().index()),
        isDurable,
        newCluster,
        settings.startMode() instanceof StartMode.Seeds given
            ? given.seeds().withVersion(settings.stateMachine().version())
            : ClusterConfiguration.EMPTY,
        listenTime(log),
        chosen.isLight());
    Backlog backlog = backlog(start, weight);
    return new RestoredState(
        start,
        sessions,
        new AppliedVersion(settings.stateMachine().version(), start),
        backlog,
        FailedBatch.in(resources.storage().facts(group)),
        batch -> sharedLog.note(group, batch));
  }

  private SessionTable restoreSnapshot(SnapshotMetadata snapshot) throws IOException {
    try {
      return content().restore(settings.stateMachine(), snapshot);
    } catch (Exception e) {
      throw RestoreFailureAdvice.explain(requireNonNull(snapshots), group, snapshot, e);
    }
  }

  /**
   * Returns the time for which a seed without data listens for the members of an existing cluster.
   * Several seeds listen for a shorter time, because a call to any of them is enough.
   */
  private long listenTime(RecoveredLog log) {
    if (!(settings.startMode() instanceof StartMode.Seeds given)
        || !given.seeds().isVoter(resources.self())
        || log.lastIndex() > 0) {
      return 0;
    }
    List<NodeId> seeds = given.seeds().voters();
    Duration limit = seeds.size() == 1 ? LONE_SEED_LISTENS : SEVERAL_SEEDS_LISTEN;
    Duration usual = Collections.min(List.of(limit, settings.config().electionTimeout()));
    return Durations.nanos(resources.transport().listenTime(group, seeds, usual));
  }

  private IllegalArgumentException missingSnapshot(RecoveredLog log) {
    return new IllegalArgumentException("the log begins after " + log.base().lastIncluded()
        + ", but the snapshot of the entries up to there is missing. "
        + (snapshots == null
            ? "The node has no snapshot store: call snapshots(…) with the store of this log"
            : "Check the path of the snapshots, and that their volume is mounted. Only if they are"
                + " lost for good, start this server as after a lost disk"));
  }

  private SessionTable sessionsIn(@Nullable SnapshotMetadata snapshot) throws IOException {
    return snapshot == null ? new SessionTable() : content().sessions(snapshot);
  }

  private SnapshotContent content() {
    return new SnapshotContent(requireNonNull(snapshots), group);
  }

  /**
   * Returns the work since the newest snapshot.
   *
   * @param weight weight of the entries after the snapshot that the state contains
   */
  private Backlog backlog(InitialState start, long weight) throws IOException {
    RecoveredLog log = start.log();
    SnapshotMetadata snapshot = start.snapshot();
    long since = snapshot == null ? 0 : snapshot.time();
    if (snapshot == null
        && log.lastIndex() > 0
        && !settings.config().snapshots().every().isZero()) {
      since = resources.storage().entries(group, 1, 1, 1).get(0).time();
    }
    long ageMillis = since == 0 ? 0 : Math.max(0, workers.clockMillis() - since);
    return new Backlog(
        Math.max(
            0,
            start.lastApplied()
                - (snapshot == null ? 0 : snapshot.lastIncluded().index())),
        weight,
        log.hardState().appliedIndex() - start.lastApplied(),
        Durations.nanos(Duration.ofMillis(ageMillis)));
  }

  /**
   * Records which failed commands the durable state lacks, or will lack after a snapshot has
   * replaced it.
   *
   * <p>This must be on the disk before the snapshot is restored. After a crash between the two
   * steps, the next start restores the snapshot again.
   */
  private RecoveredLog recordLeftOut(RecoveredLog log, List<Long> commands) throws IOException {
    return record(log, log.hardState().leavingOut(commands));
  }

  /**
   * Records that the first seed begins to restore an imported state. Only from then on may its
   * database have a foreign position. Before, such a position shows a wrong path.
   */
  private RecoveredLog recordUnappliedImport(RecoveredLog log) throws IOException {
    HardState old = log.hardState();
    if (!log.base().lastIncluded().equals(StateImport.ENTRY)
        || old.appliedIndex() > StateImport.ENTRY.index()) {
      return log;
    }
    return record(
        log,
        new HardState(
            old.term(),
            old.votedFor(),
            /* appliedIndex= */ 0,
            old.diskId(),
            old.promiseNanos(),
            old.failedIndex(),
            old.leftOut(),
            old.cluster(),
            old.fork(),
            old.entryTime()));
  }

  private RecoveredLog record(RecoveredLog log, HardState hardState) throws IOException {
    if (hardState.equals(log.hardState())) {
      return log;
    }
    sharedLog.writeAtStart(new LogWrite(group, hardState, null, 0, List.of()));
    return new RecoveredLog(
        hardState, log.base(), log.lastIndex(), log.termStarts(), log.controlEntries());
  }
}
