// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;

/**
 * The most space that new and grown files in a directory have taken. A hard link takes none. The
 * deletion of an older file does not count, so that it cannot hide a new copy.
 */
final class DiskGrowth {
  private final Path directory;
  private final Map<Object, Long> before;
  private long peak;

  DiskGrowth(Path directory) throws IOException {
    this.directory = directory;
    before = sizes(directory);
  }

  /** Looks at the files again, and returns the peak so far in bytes. */
  long sample() throws IOException {
    Map<Object, Long> now = sizes(directory);
    peak = Math.max(peak, Proc.growth(before, now));
    // A new file may get the inode of a deleted one.
    before.replaceAll((inode, size) -> Math.min(size, now.getOrDefault(inode, size)));
    return peak;
  }

  private static Map<Object, Long> sizes(Path directory) throws IOException {
    Map<Object, Long> sizes = new HashMap<>();
    Files.walkFileTree(directory, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        sizes.put(attributes.fileKey(), attributes.size());
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (failure instanceof NoSuchFileException) {
          return FileVisitResult.CONTINUE;
        }
        throw failure;
      }
    });
    return sizes;
  }
}
