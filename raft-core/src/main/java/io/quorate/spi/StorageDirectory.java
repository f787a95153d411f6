// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import io.quorate.spi.DirectoryLock.Access;
import io.quorate.text.FileErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A locked directory, for implementations of {@link LogStorage} and {@link SnapshotStore} that
 * write to files. Only one storage at a time can lock a directory, even if the storages are in
 * different processes.
 */
public final class StorageDirectory implements AutoCloseable {
  /** Name of the file that holds the lock. */
  public static final String LOCK_FILE = "lock";

  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private final DirectoryLock lock;

  private StorageDirectory(DirectoryLock lock) {
    this.lock = lock;
  }

  /**
   * Locks an existing directory until the result is closed.
   *
   * @throws IOException if another storage uses the directory
   */
  public static StorageDirectory lock(Path directory) throws IOException {
    return lock(directory, Access.WRITE);
  }

  /**
   * Locks an existing directory for a tool that only reads it. Unlike {@link #lock(Path)}, this
   * method also works without the right to write, for example on a read-only mount.
   *
   * @throws IOException if a storage uses the directory
   */
  public static StorageDirectory lockForReading(Path directory) throws IOException {
    try {
      return lock(directory, Access.INSPECT);
    } catch (FileSystemException _) {
      return lock(directory, Access.READ);
    }
  }

  private static StorageDirectory lock(Path directory, Access access) throws IOException {
    return new StorageDirectory(
        FileErrors.explaining(directory, () -> DirectoryLock.acquire(directory, access)));
  }

  /**
   * Creates a directory and its missing parents. Only their owner can read them.
   *
   * <p>The method also fsyncs the parent of each new directory. Otherwise a power failure could
   * remove the new directory together with its files.
   */
  public static void create(Path directory) throws IOException {
    try {
      create(directory.toAbsolutePath(), StorageDirectory::sync);
    } catch (NoSuchFileException e) {
      throw new NoSuchFileException(
          e.getFile(), null, "it cannot be created. Choose another directory");
    } catch (FileSystemException e) {
      throw FileErrors.explain(directory, e);
    }
  }

  /** Operation that makes the names in a directory durable. */
  interface Sync {
    void run(Path directory) throws IOException;
  }

  static void create(Path directory, Sync sync) throws IOException {
    Path parent = directory.getParent();
    if (parent == null || Files.isDirectory(directory)) {
      return;
    }
    create(parent, sync);
    Files.createDirectories(
        directory, isPosix(parent) ? new FileAttribute<?>[] {OWNER_ONLY} : new FileAttribute<?>[0]);
    sync.run(parent);
  }

  /** Makes the names of the files in a directory durable. */
  public static void sync(Path directory) throws IOException {
    // Other systems, such as Windows, cannot open a directory to sync it.
    if (isPosix(directory)) {
      // Unlike a FileChannel, this channel does not fail if the thread is interrupted.
      try (AsynchronousFileChannel channel =
          AsynchronousFileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      } catch (FileSystemException e) {
        throw FileErrors.explain(directory, e);
      } catch (IOException e) {
        throw new IOException(
            "cannot fsync the directory " + directory + ": " + e.getMessage()
                + ". Check the disk, and that it has a local file system such as ext4 or XFS",
            e);
      }
    }
  }

  /** Writes a small text file atomically: after a crash, it has its old or its new content. */
  public static void write(Path directory, String name, String text) throws IOException {
    Path draft = directory.resolve(name + ".tmp");
    try (FileChannel channel = FileChannel.open(
        draft,
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.WRITE)) {
      ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      channel.force(true);
    } catch (IOException e) {
      throw FileErrors.explain(draft, e);
    }
    FileErrors.explaining(
        draft, () -> Files.move(draft, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE));
    sync(directory);
  }

  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
