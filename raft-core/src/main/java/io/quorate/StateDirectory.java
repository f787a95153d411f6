// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.StateMachine.Capture;
import io.quorate.directory.PackedDirectory;
import io.quorate.directory.PackedLayout;
import io.quorate.runtime.storage.SeekableCapture;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.disk.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a database, as the state of a {@link DurableStateMachine}. This class turns a
 * checkpoint into a snapshot, and replaces the files by a snapshot so that a crash leaves the old
 * state or the new one.
 *
 * <pre>{@code
 * void open(Path directory) throws IOException {
 *   files = StateDirectory.open(directory);
 *   db = openRocksDb(files.current());
 * }
 *
 * public Capture snapshot(StatePosition position) {
 *   try (Checkpoint checkpoint = Checkpoint.create(db)) {
 *     return files.capture(target -> checkpoint.createCheckpoint(target.toString()));
 *   }
 * }
 *
 * public void restore(InputStream in, StatePosition position) throws IOException {
 *   files.restore(in, db);
 *   db = openRocksDb(files.current());
 * }
 * }</pre>
 *
 * <p>A restore needs room for the old and the new state. Any thread may capture.
 *
 * <p>Besides {@code current}, this class owns the names {@code scratch-quorate-N} and
 * {@code quorate-restored}, and deletes nothing else. A restore renames the old state away before
 * it deletes it, so {@code current} is always whole, and no leftover replaces it.
 */
public final class StateDirectory implements AutoCloseable {
  private static final String CURRENT = "current";

  /** The whole new state, which counts only without {@code current}. */
  private static final String RESTORED = "quorate-restored";

  /** Beginning of the names that a start removes. */
  private static final String SCRATCH = "scratch-quorate-";

  /** Shared, so that a capture which outlives its object never deletes the files of the next. */
  private static final AtomicLong SCRATCH_NUMBER = new AtomicLong();

  /** Code that writes a checkpoint. */
  @FunctionalInterface
  public interface CheckpointWriter {
    /**
     * Creates a directory with files that never change again. They may be hard links.
     *
     * @param target does not exist yet, and is on the file system of {@link #current}
     */
    void writeTo(Path target) throws Exception;
  }

  private final Path root;
  private final StorageDirectory lock;

  private StateDirectory(Path root, StorageDirectory lock) {
    this.root = root;
    this.lock = lock;
  }

  /**
   * Creates or opens a directory, and locks it until {@link #close}. Finishes a restore that a
   * crash has interrupted, and removes old checkpoints. Each state machine needs its own directory.
   *
   * @throws IOException also if another state machine uses the directory, or if a new one has other
   *     files
   */
  public static StateDirectory open(Path directory) throws IOException {
    Path root = directory.toAbsolutePath();
    StorageDirectory.create(root);
    StateDirectory opened = new StateDirectory(root, StorageDirectory.lock(root));
    try {
      opened.recover();
      PrivateFiles.restrict(root);
      PrivateFiles.restrict(opened.current()); // The root of a volume may belong to another user.
      return opened;
    } catch (IOException | RuntimeException e) {
      try (opened) {
        throw e;
      }
    }
  }

  private void recover() throws IOException {
    // In preview 9, this is the new state, and "current" may be half deleted.
    if (Files.exists(root.resolve("restored"))) {
      throw new IOException(root + " contains \"restored\". If it is yours, move it elsewhere. If"
          + " preview 9 was killed while it restored a snapshot, finish that: cd '" + root
          + "' && rm -rf current && mv restored current");
    }
    if (!Files.exists(current()) && Files.exists(root.resolve(RESTORED))) {
      rename(root.resolve(RESTORED), current());
    }
    delete(root.resolve(RESTORED));
    try (Stream<Path> all = Files.list(root)) {
      for (Path path : all.toList()) {
        if (path.getFileName().toString().startsWith(SCRATCH)) {
          delete(path);
        }
      }
    }
    if (!Files.exists(current())) {
      requireEmpty();
      StorageDirectory.create(current());
    }
  }

  /** Refuses files of a database that would stay unused, while the server starts empty. */
  private void requireEmpty() throws IOException {
    try (Stream<Path> all = Files.list(root)) {
      Optional<String> other = all.map(path -> path.getFileName().toString())
          .filter(name -> !name.equals(StorageDirectory.LOCK_FILE))
          .filter(name -> !name.equals("lost+found") && !name.startsWith("."))
          .findFirst();
      if (other.isPresent()) {
        throw new IOException(root + " contains " + other.get() + ", but no state. Move the files"
            + " of an existing database into " + current() + ", or choose an empty directory");
      }
    }
  }

  /** Returns the directory for the database, which is empty at first. The path never changes. */
  public Path current() {
    return root.resolve(CURRENT);
  }

  /**
   * Writes a checkpoint now, and returns it as a capture, which deletes it at its end.
   *
   * <p>If {@link DurableStateMachine#snapshot} returns this very object, the server sends the files
   * to followers and backups without copying them. It reads them once for their checksum. If those
   * bytes change afterwards, the transfer fails, and a follower gets a fresh capture. The server
   * still writes a copy for {@link RaftNode#snapshot}, into a snapshot store that the application
   * has passed, in a group with periodic copies, and to replace a stored copy of the same entry.
   *
   * <p>The server closes the capture when its followers have the state. After a backup or an
   * interrupted transfer, it waits for up to a minute, so that the receiver can resume. After a
   * restart of the server, a follower gets a fresh capture, and a running backup begins again. A
   * follower also begins anew if the server takes a snapshot during the interruption. If the disk
   * fills, the server ends a backup to free the files, but not a transfer, because the quorum may
   * need that follower.
   *
   * @throws IllegalStateException with the cause, if the checkpoint fails
   */
  public Capture capture(CheckpointWriter checkpoint) {
    Path target = newScratch();
    try {
      checkpoint.writeTo(target);
      PrivateFiles.restrict(target);
      List<Path> content = PackedDirectory.list(target);
      return new SeekableCapture() {
        private volatile @Nullable PackedLayout layout;

        @Override
        public void writeTo(OutputStream out) throws IOException {
          layout = PackedDirectory.write(target, content, out);
        }

        @Override
        public void read(long offset, ByteBuffer into) throws IOException {
          Objects.requireNonNull(layout).read(offset, into);
        }

        @Override
        public void close() throws IOException {
          delete(target);
        }
      };
    } catch (Exception e) {
      deleteAfter(e, target);
      throw new IllegalStateException("the checkpoint " + target + " failed: " + e, e);
    }
  }

  /**
   * Replaces {@link #current} by the checkpoint in a snapshot. Unpacks, verifies and syncs it, and
   * only then closes the database and switches. Open the database again afterwards.
   *
   * @param database closes whatever uses the present files
   * @throws IOException if the snapshot is damaged or the disk fails. The directory then has the
   *     old state or the new one at its next {@link #open}.
   */
  public void restore(InputStream in, AutoCloseable database) throws IOException {
    Path draft = newScratch();
    try {
      PackedDirectory.read(in, draft);
      database.close();
      rename(draft, root.resolve(RESTORED));
    } catch (Exception e) {
      deleteAfter(e, draft);
      throw e instanceof IOException io
          ? io
          : new IOException("the state in " + root + " cannot be replaced: " + e, e);
    }
    Path old = newScratch();
    if (Files.exists(current())) {
      rename(current(), old);
    }
    rename(root.resolve(RESTORED), current());
    delete(old);
  }

  private void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    StorageDirectory.sync(root);
  }

  private Path newScratch() {
    return root.resolve(SCRATCH + SCRATCH_NUMBER.incrementAndGet());
  }

  private static void deleteAfter(Exception failure, Path tree) {
    try {
      delete(tree);
    } catch (IOException | RuntimeException e) {
      failure.addSuppressed(e);
    }
  }

  private static void delete(Path tree) throws IOException {
    if (!Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    List<Path> deepestFirst;
    try (Stream<Path> all = Files.walk(tree)) {
      deepestFirst = all.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : deepestFirst) {
      Files.deleteIfExists(path);
    }
  }

  /** Unlocks the directory. Close the database first. */
  @Override
  public void close() throws IOException {
    lock.close();
  }
}
