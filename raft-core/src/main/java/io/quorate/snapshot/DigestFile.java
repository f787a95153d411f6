// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.model.Bytes;
import io.quorate.spi.disk.PrivateFiles;
import io.quorate.text.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The file with the digests of a group. It is overwritten in place and never synced. A rename would
 * make some file systems write it out, which delays the next fsync of the log.
 */
record DigestFile(Path path) {
  /** Size above which the file is damaged. */
  private static final int MAX_BYTES = 64 << 10;

  Bytes read() throws IOException {
    if (Files.notExists(path)) {
      return Bytes.EMPTY;
    }
    return FileErrors.explaining(path, () -> {
      try (InputStream in = Files.newInputStream(path)) {
        return Bytes.wrap(in.readNBytes(MAX_BYTES));
      }
    });
  }

  void write(Bytes digests) throws IOException {
    try {
      if (digests.size() == 0) {
        Files.deleteIfExists(path);
        return;
      }
      try (FileChannel file =
          PrivateFiles.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        FileBytes.write(file, digests.asByteBuffer(), 0);
        file.truncate(digests.size());
      }
    } catch (IOException e) {
      throw FileErrors.explain(path, e);
    }
  }
}
