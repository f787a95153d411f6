// SPDX-License-Identifier: Apache-2.0
package io.quorate.backup;

import io.quorate.text.FileErrors;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Reads the file of a backup. */
public final class BackupReader implements AutoCloseable {
  private static final int PIECE = 1 << 16;

  private final Path file;
  private final Backup backup;
  private final InputStream in;

  private BackupReader(Path file, Backup backup, InputStream in) {
    this.file = file;
    this.backup = backup;
    this.in = in;
  }

  /**
   * Opens a backup, and reads its description.
   *
   * @throws IOException if the file is not a complete backup; the message says why
   */
  public static BackupReader open(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException("cannot use the backup " + file + ": it is a directory. Name the file");
    }
    InputStream in = new BufferedInputStream(
        FileErrors.explaining(file, () -> Files.newInputStream(file)), PIECE);
    try {
      Backup backup = Backup.read(in);
      long expected = backup.toBytes().size() + backup.snapshot().size();
      long size = Files.size(file);
      if (size != expected) {
        String cause = size < expected ? "it was cut off" : "something was appended to it";
        throw new IOException("it has " + size + " bytes instead of " + expected + ": " + cause);
      }
      return new BackupReader(file, backup, in);
    } catch (IOException e) {
      try (in) {
        throw new IOException("cannot use the backup " + file + ": " + e.getMessage(), e);
      }
    }
  }

  /** Returns the description of the backup. */
  public Backup backup() {
    return backup;
  }

  /**
   * Copies the content, and verifies it.
   *
   * @throws IOException if the content is damaged. The target has received it by then, and must not
   *     use it.
   */
  public void copyTo(OutputStream target) throws IOException {
    CRC32C crc = new CRC32C();
    byte[] piece = new byte[PIECE];
    for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
      crc.update(piece, 0, read);
      target.write(piece, 0, read);
    }
    if ((int) crc.getValue() != backup.snapshot().checksum()) {
      throw new IOException("cannot use the backup " + file + ": its content is damaged");
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
