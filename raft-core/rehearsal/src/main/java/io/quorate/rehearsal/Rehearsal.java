// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.quorate.Codec;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.rehearsal.data.DirectorySource;
import io.quorate.rehearsal.data.History;
import io.quorate.rehearsal.data.Source;
import io.quorate.rehearsal.data.StorageSource;
import io.quorate.rehearsal.process.LaunchOptions;
import io.quorate.rehearsal.process.Launcher;
import io.quorate.rehearsal.process.Workspace;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Replays stored data through two releases of an application, each in a JVM of its own, and finds
 * what would go wrong in an upgrade or a rollback.
 *
 * <pre>{@code
 * Release old = Release.of("seats-1/lib/*")
 *     .stateMachine("com.acme.Seats")
 *     .codec("com.acme.SeatCommand#CODEC");
 * Rehearsal.of(Path.of("copy-of-data")).run(old, Release.ofThisJvm()).requireSame();
 * }</pre>
 *
 * <p>Guide: {@code docs/operate/rehearsal.md}.
 *
 * <p>The rehearsal compares the result and the {@linkplain StateMachine#digest digest} after each
 * command. It samples a slow digest, and compares snapshots if there is none. It also lets each
 * release restore the snapshots of both, and continue from there. The old release must decode each
 * command as the new release encodes it. If the new release has a higher version than the data, it
 * finally runs in two JVMs with that version. The rehearsal neither changes nor locks the data.
 * Each JVM needs memory for four copies of the state, and the temporary directory needs space for
 * eight snapshots.
 */
public final class Rehearsal {
  private static final int DEFAULT_CHECKPOINTS = 8;
  private static final Duration DEFAULT_CHECKPOINT_TIME = Duration.ofSeconds(30);

  private final @Nullable Path directory;
  private final @Nullable Source storage;
  private final List<Bytes> newCommands = new ArrayList<>();
  private @Nullable Path backup;
  private @Nullable GroupId group;
  private @Nullable Integer checkpoints;
  private @Nullable Duration checkpointTime;
  private boolean acceptsNewDigest;
  private Duration stallTimeout = Duration.ofMinutes(1);
  private DoubleConsumer progress = fraction -> {};

  private Rehearsal(@Nullable Path directory, @Nullable Source storage) {
    this.directory = directory;
    this.storage = storage;
  }

  /**
   * Returns a rehearsal of a data directory or of a backup. It replays a directory from the oldest
   * snapshot that the log continues. A backup alone has no commands, and tests only snapshots. A
   * directory without commands is a problem.
   */
  public static Rehearsal of(Path data) {
    return Files.isRegularFile(data)
        ? new Rehearsal(null, null).backup(data)
        : new Rehearsal(data, null);
  }

  /**
   * Returns a rehearsal of any storage, such as a RocksDB log. The rehearsal only reads, and closes
   * neither argument. Opening a storage can change its files, so open a copy.
   */
  public static Rehearsal of(LogStorage log, SnapshotStore snapshots) {
    return new Rehearsal(null, new StorageSource(requireNonNull(log), requireNonNull(snapshots)));
  }

  /**
   * Begins with a backup, which the log must continue. A state in a database needs this, because
   * its snapshots contain no state.
   */
  public Rehearsal backup(Path file) {
    backup = requireNonNull(file);
    return this;
  }

  /** Chooses a group. The default is that of the backup, or the only one, or else group 0. */
  public Rehearsal group(long id) {
    group = new GroupId(id);
    return this;
  }

  /**
   * Adds a sample of a command that only the new release knows. After the replay, both releases get
   * it with the present version of the commands. If the old release fails on it, the new one must
   * fail too, until the version has risen. If the old release applies or ignores it, the new one
   * must have the same result and state.
   */
  public Rehearsal newCommand(Bytes command) {
    newCommands.add(requireNonNull(command));
    return this;
  }

  /** Adds a sample of a command that only the new release knows; see {@link #newCommand(Bytes)}. */
  public <C> Rehearsal newCommand(Codec<C> codec, C command) {
    return newCommand(codec.encode(command));
  }

  /**
   * Accepts that the new release computes {@link StateMachine#digest} differently, because you
   * raise {@link io.quorate.RaftConfig#digestVersion} with it. The states of the two releases are
   * then compared only by their snapshots.
   */
  public Rehearsal acceptNewDigest() {
    acceptsNewDigest = true;
    return this;
  }

  /**
   * Sets at how many entries snapshots are tested, besides the start. With this method, the
   * rehearsal takes no further checkpoints unless you also set {@link #checkpointTime}. The default
   * is 8.
   */
  public Rehearsal checkpoints(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("a rehearsal needs at least 1 checkpoint, not " + count);
    }
    checkpoints = count;
    return this;
  }

  /**
   * Sets the time for further checkpoints, which find a state that lasts only for a few entries.
   * The rehearsal spreads as many over the log as fit, and at most one for each entry. The default
   * is 30 seconds.
   */
  public Rehearsal checkpointTime(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("the time for checkpoints must not be negative: " + time);
    }
    checkpointTime = time;
    return this;
  }

  /**
   * Sets how long a release may work on one command, or on a snapshot without reading or writing.
   * The default is a minute.
   */
  public Rehearsal patience(Duration time) {
    if (time.isNegative() || time.isZero()) {
      throw new IllegalArgumentException("the patience must be positive, not " + time);
    }
    stallTimeout = time;
    return this;
  }

  /** Sets a listener for the replayed part of the log, from 0 to 1, on the thread of the run. */
  public Rehearsal onProgress(DoubleConsumer listener) {
    progress = requireNonNull(listener);
    return this;
  }

  /** Runs one release twice, to find code that is not deterministic. */
  public RehearsalReport run(Release release) throws IOException {
    return run(release, release);
  }

  /**
   * Runs two releases. If one of them does not name its state machine or a codec, the names of the
   * other one count. If neither does, both must use the Spring Boot starter, except that a
   * {@code TypedStateMachine} brings its codecs.
   *
   * <p>A <em>checkpoint</em> is an entry at which the rehearsal lets both releases take a snapshot.
   * A <em>sample</em> is an example of a new command, which you give with {@code newCommand} or
   * {@code --new-command}. The rehearsal finds these faults:
   *
   * <ul>
   *   <li>An old command has another effect. The rehearsal compares the results of each command,
   *       and {@code digest()} after each entry and its timers. If {@code digest()} is slow, it
   *       compares digests less often, and a note gives the largest number of commands between two
   *       comparisons. Without {@code digest()}, it compares the snapshots at the checkpoints, and
   *       replays the log again to find the entry.
   *   <li>A timer has another effect. If {@code onTime} ran just before the entry with the
   *       difference, the report says whether the states differed already before the command.
   *   <li>An old command has other bytes, for example a new field. The new release encodes each
   *       command of the log again, and the old release must decode these bytes to the same
   *       command. Commands that neither release can encode are left out. A command with an
   *       idempotency key must keep exactly its bytes, because a server would otherwise refuse a
   *       retry that comes through the other release.
   *   <li>{@code digest()} has changed. The digests differ although the snapshots agree. If the
   *       change is deliberate and you raise {@code digestVersion}, add {@code acceptNewDigest()}
   *       or {@code --accept-new-digest}.
   *   <li>{@code apply} depends on a clock, or on the order of a {@code HashSet}. The two JVMs see
   *       different times and identity hashes, so their states differ. To test a single release in
   *       two JVMs, call {@code run(release)}, or leave out {@code --new}.
   *   <li>The code for the new version is not deterministic, or its snapshot loses a field. The
   *       rehearsal runs the new release in two JVMs as if the version had risen, on the last 1,000
   *       entries and the samples.
   *   <li>A snapshot has its new format too early, or lacks a field. At each checkpoint, each
   *       release restores the snapshots of both releases, and must get the same digest. At eight
   *       checkpoints, the restored state machines also apply the following entries, and must get
   *       the same results and digests.
   *   <li>The server's newest snapshot is wrong. The rehearsal compares that snapshot with the
   *       replayed state. If the replay does not pass through the snapshot's entry, the report
   *       notes that the snapshot was not checked.
   *   <li>A new command lacks its check of {@code entry.version()}. Both releases apply each sample
   *       with the old version. Either both must throw, or both must have the same result and
   *       state.
   *   <li>The new release accepts a command that the old one refuses. Both releases apply the
   *       commands in the log that have failed in the cluster, at most the last 100, and must agree
   *       on results and digests. If such a command stops the old release, the report only notes
   *       that.
   * </ul>
   *
   * <p>The rehearsal compares results field by field, and ignores transient fields and the cached
   * values in protobuf messages. If your results cache other values in fields, name their codec
   * with {@code resultCodec} or {@code --result-codec}, so that the encoded bytes are compared.
   *
   * @param old the release that has written the data
   * @param next the release that is to replace it
   * @throws IllegalArgumentException if a release does not start, or the data lacks the group
   * @throws IOException if the data cannot be replayed; the message says why
   */
  public RehearsalReport run(Release old, Release next) throws IOException {
    LaunchOptions first = old.beside(next);
    LaunchOptions second = next.beside(old);
    Results results = new Results();
    try (Workspace workspace = new Workspace();
        Source source =
            directory == null ? storage : new DirectorySource(directory, results::note)) {
      History history = backup == null
          ? History.of(requireNonNull(source), group, workspace.directory())
          : History.ofBackup(backup, source, group, workspace.directory());
      if (source != null && group == null && source.groups().size() > 1) {
        results.note("Only group " + history.group() + " of " + source.groups().size()
            + " groups was rehearsed.");
      }
      try (Launcher launcher = new Launcher(first, second, history, stallTimeout, workspace)) {
        boolean isBackupAlone = source == null;
        var plan = new RehearsalRun.Plan(
            requireNonNullElse(checkpoints, DEFAULT_CHECKPOINTS),
            requireNonNullElse(
                checkpointTime, checkpoints == null ? DEFAULT_CHECKPOINT_TIME : Duration.ZERO),
            List.copyOf(newCommands),
            !acceptsNewDigest,
            !isBackupAlone,
            progress);
        new RehearsalRun(ReleasePair.start(history, launcher, workspace.directory()), results, plan)
            .run();
        return results.report(history);
      }
    }
  }
}
