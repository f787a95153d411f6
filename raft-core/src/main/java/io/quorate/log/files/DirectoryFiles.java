// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import io.quorate.spi.StorageDirectory;
import io.quorate.spi.disk.DirectorySearch;
import io.quorate.spi.disk.DiskLayout;
import io.quorate.spi.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files in a locked directory of the file system. */
public final class DirectoryFiles implements LogFiles {
  private final Path directory;
  private final StorageDirectory lock;
  private final FileStore disk;
  private final LongSupplier reservedBytes;

  /** Last free space that the file system has reported. */
  private volatile long usableBytes;

  private DirectoryFiles(Path directory, StorageDirectory lock, LongSupplier reservedBytes)
      throws IOException {
    this.directory = directory;
    this.lock = lock;
    this.disk = Files.getFileStore(directory);
    this.reservedBytes = reservedBytes;
  }

  /**
   * Locks a directory, and creates it if it does not exist.
   *
   * @param reservedBytes returns the space that the server needs for other files on the same disk
   * @throws IOException if another storage uses the directory, or if it contains anything but a log
   */
  public static DirectoryFiles open(Path directory, LongSupplier reservedBytes) throws IOException {
    if (!DirectorySearch.has(directory, DiskLayout.SEGMENT_LOG)) {
      // This check precedes the lock, which would create a file.
      DirectorySearch.requireEmpty(directory, "a segment log", AcknowledgedMark.LEFTOVERS);
    }
    StorageDirectory.create(directory);
    StorageDirectory lock = StorageDirectory.lock(directory);
    try {
      DirectoryFiles files = new DirectoryFiles(directory, lock, reservedBytes);
      files.names().forEach(name -> PrivateFiles.restrict(directory.resolve(name)));
      return files;
    } catch (IOException e) {
      try (lock) {
        throw e;
      }
    }
  }

  @Override
  public List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> String.valueOf(file.getFileName())).toList();
    }
  }

  @Override
  public OpenLogFile create(String name) throws IOException {
    return ChannelFile.open(
        directory.resolve(name),
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE);
  }

  @Override
  public OpenLogFile open(String name) throws IOException {
    return ChannelFile.open(
        directory.resolve(name), StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(
        directory.resolve(from),
        directory.resolve(to),
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(directory.resolve(name));
  }

  @Override
  public void syncNames() throws IOException {
    StorageDirectory.sync(directory);
  }

  @Override
  public @Nullable Object identity(String name) throws IOException {
    return Files.readAttributes(directory.resolve(name), BasicFileAttributes.class)
        .fileKey();
  }

  @Override
  public long usableBytes() throws IOException {
    try {
      usableBytes = disk.getUsableSpace();
    } catch (IOException e) {
      // The open files outlive their directory, and so must the state in memory.
      if (Files.isDirectory(directory)) {
        throw e;
      }
    }
    return usableBytes;
  }

  @Override
  public long reservedBytes() {
    return reservedBytes.getAsLong();
  }

  @Override
  public String path(String name) {
    return directory.resolve(name).toString();
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
