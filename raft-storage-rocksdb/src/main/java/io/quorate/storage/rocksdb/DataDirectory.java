// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.spi.StorageDirectory;
import io.quorate.spi.disk.DirectorySearch;
import io.quorate.spi.disk.DiskLayout;
import io.quorate.spi.disk.PrivateFiles;
import io.quorate.spi.disk.TornWrite;
import io.quorate.text.FileErrors;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The locked directory of a log storage. It contains only files of this storage and belongs to one
 * server.
 *
 * <pre>
 *   lock           locked while the storage is open
 *   identity       format and owner
 *   acknowledged   newest acknowledged operation; exists once the database is complete
 *   rocksdb/       the database
 *   librocksdbjni… RocksDB's native code, see {@link NativeLibrary}
 * </pre>
 */
final class DataDirectory implements AutoCloseable {
  private static final String IDENTITY = "identity";
  private static final String ACKNOWLEDGED = "acknowledged";
  private static final String DATABASE = "rocksdb";
  private static final String OTHERWISE_DAMAGED =
      "Otherwise follow \"A log is damaged\" in docs/operate/recovery.md";

  /** Files that an interrupted creation of the log may have left. */
  private static final Set<String> LEFTOVERS =
      Set.of(StorageDirectory.LOCK_FILE, IDENTITY + ".tmp");

  private final Path path;
  private final StorageDirectory lock;
  private @Nullable AcknowledgedMark mark;

  private DataDirectory(Path path, StorageDirectory lock) {
    this.path = path;
    this.lock = lock;
  }

  /**
   * Locks a directory and checks its owner. A new directory gets this owner.
   *
   * @throws IOException if the directory is in use, contains other files, belongs to another server
   *     or has a newer format; the message says which
   */
  static DataDirectory open(Path path, @Nullable LogOwner owner) throws IOException {
    try {
      return openUsable(path, owner);
    } catch (FileSystemException e) {
      throw new IOException(
          "cannot use the directory " + path + ": "
              + FileErrors.explain(path, e).getMessage(),
          e);
    }
  }

  private static DataDirectory openUsable(Path path, @Nullable LogOwner owner) throws IOException {
    // The check must precede the lock, which creates a file even in another program's directory.
    requireLogOrNothing(path);
    StorageDirectory.create(path);
    StorageDirectory lock = StorageDirectory.lock(path);
    DataDirectory directory = new DataDirectory(path, lock);
    try {
      directory.identify(owner);
      if (Files.exists(path.resolve(ACKNOWLEDGED))) {
        directory.mark = AcknowledgedMark.open(path.resolve(ACKNOWLEDGED));
      } else {
        StorageDirectory.create(directory.database());
      }
      PrivateFiles.restrict(directory.database());
      return directory;
    } catch (IOException | RuntimeException e) {
      try (lock) {
        throw e;
      }
    }
  }

  private static void requireLogOrNothing(Path path) throws IOException {
    Path database = path.resolve(DATABASE);
    boolean hasDatabase = DirectorySearch.has(database, DiskLayout.ROCKSDB_DATABASE);
    if (Identity.read(path.resolve(IDENTITY)).isPresent()) {
      DirectorySearch.requireDirectoryOrNothing(database);
      // Without CURRENT, RocksDB would create an empty database over the files of the old one.
      boolean wasCreated = hasDatabase || Files.exists(path.resolve(ACKNOWLEDGED));
      if (wasCreated && !Files.exists(database.resolve("CURRENT"))) {
        throw new IOException(path + " is a RocksDB log, but its database is missing: " + database
            + " has no file CURRENT. If the database is on a volume of its own, mount that volume. "
            + OTHERWISE_DAMAGED);
      }
    } else if (DirectorySearch.has(path, DiskLayout.ROCKSDB_LOG) || hasDatabase) {
      throw new IOException(path + " is a RocksDB log, but its file \"" + IDENTITY
          + "\" is missing. Restore it from a copy of this file. " + OTHERWISE_DAMAGED);
    } else {
      DirectorySearch.requireEmpty(path, "a RocksDB log", LEFTOVERS);
    }
  }

  private void identify(@Nullable LogOwner owner) throws IOException {
    Path file = path.resolve(IDENTITY);
    Optional<Identity> found = Identity.read(file);
    LogOwner holder = found.map(Identity::owner).orElse(null);
    if (holder != null && owner != null && !holder.equals(owner)) {
      throw new IOException(path + " contains the log of " + holder + ", not of " + owner);
    }
    if (found.isEmpty() || (holder == null && owner != null)) {
      new Identity(owner).write(path, IDENTITY);
    }
  }

  Path path() {
    return path;
  }

  List<Path> ownFiles() {
    return List.of(path.resolve(IDENTITY), path.resolve(ACKNOWLEDGED));
  }

  Path database() {
    return path.resolve(DATABASE);
  }

  /**
   * Returns whether the database still has to be created. An earlier attempt may have left a part
   * of it.
   */
  boolean isNew() {
    return mark == null;
  }

  /** Returns the number of the newest acknowledged operation. */
  long acknowledged() {
    return mark == null ? 0 : mark.sequence();
  }

  /** Records the remains of a batch at this place. A new database has acknowledged nothing. */
  void noteTornWrite(long place) throws IOException {
    if (mark != null) {
      mark.noteTornWrite(path, place);
    }
  }

  Optional<Instant> tornWriteAt() {
    return Optional.ofNullable(mark).map(AcknowledgedMark::tornWrite).map(TornWrite::at);
  }

  /** Records that the database is complete. From now on a missing database is an error. */
  void databaseCreated() throws IOException {
    mark = AcknowledgedMark.create(path.resolve(ACKNOWLEDGED));
    StorageDirectory.sync(path);
  }

  /** Records that all operations up to this one are durable. */
  void acknowledge(long sequence) throws IOException {
    if (mark == null) {
      throw new IllegalStateException("the database does not exist yet");
    }
    mark.advance(sequence);
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      if (mark != null) {
        mark.close();
      }
    }
  }
}
