// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A reader of the record headers that a running server appends to its segment files. It relies only
 * on the stored format in {@code docs/design/storage.md}, so it works with every build.
 */
final class LogTail {
  private static final int ENTRIES = 4;

  /** The entry that begins a term is smaller. */
  private static final int MIN_COPY_BYTES = 1024;

  private final Path directory;
  private final ByteBuffer header = ByteBuffer.allocateDirect(32);
  private String segment = "";
  private long offset;

  LogTail(Path directory) throws IOException {
    this.directory = directory;
    segment = Collections.max(segments());
  }

  /** Returns whether the log has got entries of other groups than 0 since the last call. */
  boolean hasNewCopies() throws IOException {
    boolean hasCopies = false;
    for (String name : segments()) {
      offset = name.equals(segment) ? offset : 0;
      segment = name;
      hasCopies |= readSegment();
    }
    return hasCopies;
  }

  /** Returns the present segment and the later ones. */
  private List<String> segments() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.toFile().getName())
          .filter(name -> name.endsWith(".log") && name.compareTo(segment) >= 0)
          .sorted()
          .toList();
    }
  }

  private boolean readSegment() throws IOException {
    long life = Long.parseUnsignedLong(segment, 17, 33, 16);
    boolean hasCopies = false;
    try (FileChannel file = FileChannel.open(directory.resolve(segment))) {
      while (file.read(header.clear(), offset) == header.capacity() && header.getLong(0) == life) {
        long group = header.getLong(16);
        int bodyBytes = header.getInt(24);
        hasCopies |= header.getInt(28) == ENTRIES && group != 0 && bodyBytes >= MIN_COPY_BYTES;
        offset += (header.capacity() + bodyBytes + Integer.BYTES + 7L) / 8 * 8;
      }
    }
    return hasCopies;
  }
}
