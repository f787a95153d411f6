// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi.disk;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The files that this process has open. A search must not even read them, because a process loses
 * its POSIX locks on a file when it closes any descriptor of that file. Quorate's storages depend
 * on such locks, and so do embedded databases such as SQLite and RocksDB.
 */
final class OpenFiles {
  private OpenFiles() {}

  /** Returns the files that this process does not have open. */
  static List<Path> without(List<Path> files) {
    // Windows has no such directory, and its locks belong to one handle.
    File[] descriptors = files.isEmpty() ? null : new File("/dev/fd").listFiles();
    if (descriptors == null) {
      return files;
    }
    Set<Object> open = new HashSet<>();
    for (File descriptor : descriptors) {
      inode(descriptor.toPath()).ifPresent(open::add);
    }
    return files.stream()
        .filter(file -> inode(file).filter(open::contains).isEmpty())
        .toList();
  }

  /** Leaves out the device, because not every system reports that of the file for a descriptor. */
  private static Optional<Object> inode(Path file) {
    try {
      return Files.isRegularFile(file)
          ? Optional.of(Files.getAttribute(file, "unix:ino"))
          : Optional.empty();
    } catch (IOException | UnsupportedOperationException _) {
      return Optional.empty();
    }
  }
}
