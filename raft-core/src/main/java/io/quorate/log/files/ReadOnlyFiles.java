// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import io.quorate.spi.StorageDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files in a directory that nobody may change. */
public final class ReadOnlyFiles implements LogFiles {
  private final Path directory;
  private final @Nullable StorageDirectory lock;

  private ReadOnlyFiles(Path directory, @Nullable StorageDirectory lock) {
    this.directory = directory;
    this.lock = lock;
  }

  /**
   * Locks a directory.
   *
   * @throws IOException if a storage uses the directory
   */
  public static ReadOnlyFiles open(Path directory) throws IOException {
    return new ReadOnlyFiles(directory, StorageDirectory.lockForReading(directory));
  }

  /** Returns the files without a lock, so a server may change them meanwhile. */
  public static ReadOnlyFiles unlocked(Path directory) {
    return new ReadOnlyFiles(directory, null);
  }

  @Override
  public List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> String.valueOf(file.getFileName())).toList();
    }
  }

  @Override
  public OpenLogFile open(String name) throws IOException {
    return ChannelFile.open(directory.resolve(name), StandardOpenOption.READ);
  }

  @Override
  public OpenLogFile create(String name) {
    throw readOnly();
  }

  @Override
  public void rename(String from, String to) {
    throw readOnly();
  }

  @Override
  public void delete(String name) {
    throw readOnly();
  }

  @Override
  public void syncNames() {
    throw readOnly();
  }

  private UnsupportedOperationException readOnly() {
    return new UnsupportedOperationException(directory + " must not be changed");
  }

  @Override
  public long usableBytes() {
    return 0;
  }

  @Override
  public long reservedBytes() {
    return 0;
  }

  @Override
  public String path(String name) {
    return directory.resolve(name).toString();
  }

  @Override
  public void close() throws IOException {
    if (lock != null) {
      lock.close();
    }
  }
}
