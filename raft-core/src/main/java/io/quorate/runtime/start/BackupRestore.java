// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import io.quorate.backup.Backup;
import io.quorate.backup.BackupReader;
import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.DiskOrigin;
import io.quorate.session.LogRules;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.SnapshotStore;
import io.quorate.text.UserInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Begins a new cluster with the state of a backup.
 *
 * <p>The first seed gets the state, and is the only voter at first. The other seeds are members
 * that have lost their disks. So they receive the state and their votes as after any loss of a
 * disk.
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
public final class BackupRestore {
  /** A restore moves the index by a multiple of this step, so that the former one is recognised. */
  private static final long INDEX_STEP = 1 << 20;

  /** Number of entries after its last command with which a backup's state is still recognised. */
  private static final long MAX_TRAILING_ENTRIES = 1 << 12;

  /** Distance to the indexes of the old cluster if the clock is behind them. */
  private static final long BLIND_JUMP = 1L << 40;

  /** Leaves room below 2^53, up to which JSON and Prometheus keep a number exactly. */
  private static final long MAX_CLOCK = 1L << 52;

  private final LogStorage log;
  private final SnapshotStore snapshots;
  private final NodeId self;
  private final NavigableMap<NodeId, String> seeds;
  private final RandomGenerator random;

  /**
   * Creates an object that has written nothing yet.
   *
   * @param random source of the id of the disk, and of the new cluster's number and secret
   */
  public BackupRestore(
      LogStorage log,
      SnapshotStore snapshots,
      NodeId self,
      Map<NodeId, String> seeds,
      RandomGenerator random) {
    this.random = random;
    this.log = log;
    this.snapshots = snapshots;
    this.self = self;
    this.seeds = new TreeMap<>(seeds);
  }

  /** Refuses a server that must not get the backup itself. */
  public static void requireFirst(NodeId self, Map<NodeId, String> seeds) {
    if (!seeds.containsKey(self)) {
      throw new IllegalArgumentException(self + " is not among the seeds " + seeds.keySet());
    }
    NodeId first = new TreeMap<>(seeds).firstKey();
    if (!self.equals(first)) {
      throw new IllegalArgumentException("restore the backup only on " + first
          + ", the first seed by name: two servers with the backup would be two clusters. Start "
          + self + " with an empty directory, and it receives the state from " + first);
    }
  }

  /**
   * Writes the snapshot, and then the log that continues it.
   *
   * @param floor term above all terms that earlier clusters have used, such as the milliseconds
   *     since 1970. Elections never raise a term that fast.
   * @param keepsIndex whether the log continues at the index of the backup, as the oracle of the
   *     simulation needs it
   */
  public void run(BackupReader reader, long floor, boolean keepsIndex) throws IOException {
    Backup backup = reader.backup();
    requireEmpty(backup.group());
    long drawn = random.nextLong(DiskOrigin.MIN_DRAWN, Long.MAX_VALUE);
    long disk = DiskOrigin.SEEDS.diskId(drawn);
    ClusterConfiguration configuration = configuration(backup, disk);
    EntryId last = keepsIndex ? backup.last() : moved(backup.last(), floor);
    // Failed commands that the state lacks are final, because nobody can decide about them again.
    SnapshotMetadata begin = new SnapshotMetadata(last, configuration, last.index());
    long time = backup.snapshot().metadata().time();
    try (SnapshotSink sink = snapshots.create(backup.group(), begin.at(time))) {
      RulesOfBackup content = new RulesOfBackup(sink, LogRules.drawSecret(random));
      reader.copyTo(content);
      content.requireConverted();
      sink.publish();
    }
    // The old cluster has entered later terms after the backup, and so has an earlier restore.
    // Other systems may know them as tokens of leaders, and must accept the tokens of the new ones.
    long term = floor > last.term() ? floor : last.term() + Message.MAX_TERM_STEP;
    HardState state = new HardState(
        term, null, last.index(), disk, 0, 0, List.of(), configuration.cluster(), Fork.NONE, time);
    log.write(List.of(new LogWrite(backup.group(), state, begin, 0, List.of())));
  }

  /**
   * Moves the last entry beyond all indexes that the old cluster has used after the backup, or a
   * reader of the change feed would skip the new commands at these indexes. No group sustains an
   * entry in each microsecond. An import keeps the entry by which servers recognise it.
   */
  private static EntryId moved(EntryId last, long millis) {
    if (last.equals(StateImport.ENTRY)) {
      return last;
    }
    long ahead = 1000 * Math.min(millis, MAX_CLOCK / 1000) - last.index();
    long jump = ahead > 0 ? (ahead / INDEX_STEP + 1) * INDEX_STEP : BLIND_JUMP;
    return new EntryId(last.index() + jump, last.term());
  }

  /** Returns whether a restored log that begins after one entry comes from a backup of another. */
  static boolean isMoved(EntryId ofBackup, EntryId restored) {
    long jump = restored.index() - ofBackup.index();
    return ofBackup.term() == restored.term() && jump >= 0 && jump % INDEX_STEP == 0;
  }

  /**
   * Returns whether a snapshot begins a restored cluster, and would replace a state that is not the
   * backup's. Only the remainder of the backup's index is known, and its last command may lie a few
   * entries before that.
   */
  static boolean wouldReplace(SnapshotMetadata snapshot, long lastApplied) {
    long begin = snapshot.lastIncluded().index();
    return begin >= BLIND_JUMP
        && snapshot.configurationIndex() == begin
        && lastApplied > 0
        && begin - lastApplied >= INDEX_STEP
        && (begin - lastApplied) % INDEX_STEP > MAX_TRAILING_ENTRIES;
  }

  private void requireEmpty(GroupId group) throws IOException {
    if (log.recover(group).isPresent() || !snapshots.list(group).isEmpty()) {
      throw new IllegalStateException("there are data of " + group
          + " already, and a backup replaces nothing: choose an empty directory");
    }
  }

  private ClusterConfiguration configuration(Backup backup, long disk) {
    ClusterConfiguration old = backup.snapshot().metadata().configuration();
    NavigableMap<NodeId, Member> details = new TreeMap<>();
    seeds.forEach((node, address) -> details.put(
        node,
        new Member(
            UserInput.strip(address),
            node.equals(self) ? disk : Member.RETURNING,
            old.member(node).priority())));
    List<NodeId> others = new ArrayList<>(seeds.keySet());
    others.remove(self);
    return new ClusterConfiguration(
        List.of(self),
        List.of(),
        others,
        List.of(),
        true,
        details,
        ClusterNumber.draw(random),
        old.version());
  }
}
