// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * A snapshot for the backup of a diverged state. It lies in a temporary file instead of the store,
 * because a restart would otherwise restore it, and not rebuild the state from the log.
 */
record PrivateCopy(StoredSnapshot snapshot, FileChannel file) {
  private static final SafeLogger LOG = SafeLogger.limited(PrivateCopy.class);

  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  static PrivateCopy write(Path directory, SnapshotMetadata metadata, Content content)
      throws IOException {
    FileChannel file = FileChannel.open(
        Files.createTempFile(directory, "quorate-", ".tmp"),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
    try {
      CRC32C crc = new CRC32C();
      content.writeTo(new CheckedOutputStream(Channels.newOutputStream(file), crc));
      return new PrivateCopy(new StoredSnapshot(metadata, file.size(), (int) crc.getValue()), file);
    } catch (Throwable e) {
      file.close();
      throw e;
    }
  }

  byte[] read(long offset, int length) throws IOException {
    ByteBuffer part = ByteBuffer.allocate((int) Math.min(length, snapshot.size() - offset));
    while (part.hasRemaining()) {
      if (file.read(part, offset + part.position()) < 0) {
        throw new EOFException("the temporary copy of the state was cut");
      }
    }
    return part.array();
  }

  void close() {
    try {
      file.close();
    } catch (IOException e) {
      Failures.log(LOG, "a temporary copy of the state could not be removed", e);
    }
  }
}
