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
import io.quorate.rehearsal.process.Launch;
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
 * <p>The rehearsal compares the result and the {@linkplain StateMachine#digest digest} after each
 * command. It samples a slow digest, and compares snapshots if there is none. It also lets each
 * release restore the snapshots of both, and continue from there. The old release must decode each
 * command as the new release encodes it. If the new release has a higher version than the data, it
 * finally runs in two JVMs with that version. The rehearsal neither changes nor locks the data.
 * Each JVM needs memory for four copies of the state, and the temporary directory needs space for
 * eight snapshots.
 *
 * <p>Guide: {@code docs/operate/upgrades.md}.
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
  private Duration patience = Duration.ofMinutes(1);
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
    patience = time;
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
   * other one count. If neither does, both must use the Spring Boot starter.
   *
   * @param old the release that has written the data
   * @param next the release that is to replace it
   * @throws IllegalArgumentException if a release does not start, or the data lacks the group
   * @throws IOException if the data cannot be replayed; the message says why
   */
  public RehearsalReport run(Release old, Release next) throws IOException {
    Launch first = old.beside(next);
    Launch second = next.beside(old);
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
      try (Launcher launcher =
          new Launcher(first, second, history.cluster(), patience, workspace)) {
        boolean isBackupAlone = source == null;
        var plan = new RehearsalRun.Plan(
            requireNonNullElse(checkpoints, DEFAULT_CHECKPOINTS),
            requireNonNullElse(
                checkpointTime, checkpoints == null ? DEFAULT_CHECKPOINT_TIME : Duration.ZERO),
            List.copyOf(newCommands),
            !acceptsNewDigest,
            !isBackupAlone,
            progress);
        new RehearsalRun(Stage.start(history, launcher, workspace.directory()), results, plan)
            .run();
        return results.report(history);
      }
    }
  }
}
