// SPDX-License-Identifier: Apache-2.0
package io.quorate.backup.output;

import io.quorate.backup.Backup;
import io.quorate.model.Bytes;
import io.quorate.spi.StorageDirectory;
import io.quorate.text.FileErrors;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/**
 * Writes a backup to a file. The file has a temporary name until the backup is complete and
 * durable. Only its owner can read it.
 */
public final class BackupWriter implements AutoCloseable {
  /** Reads the content of a snapshot. */
  @FunctionalInterface
  public interface Source {
    /** Returns some bytes of the content from this offset on, at least one. */
    Bytes read(long offset) throws IOException;
  }

  /** Content that does not fit its description, so that another source may help. */
  public static final class DamagedContentException extends IOException {
    private static final long serialVersionUID = 1;

    private DamagedContentException(String message) {
      super(message);
    }
  }

  private final Path file;
  private final Path draft;
  private final Backup backup;
  private final FileOutputStream out;
  private final CRC32C crc = new CRC32C();
  private long position;

  private BackupWriter(Path file, Path draft, Backup backup) throws IOException {
    this.file = file;
    this.draft = draft;
    this.backup = backup;
    this.out = new FileOutputStream(draft.toFile());
  }

  /**
   * Writes a backup, one part after the other.
   *
   * @throws IOException if {@link #requireNew} refuses the file, if it cannot be written, or if the
   *     content is damaged. Then there is no file.
   */
  public static void write(Path file, Backup backup, Source content) throws IOException {
    write(file, backup, content, UnaryOperator.identity());
  }

  /**
   * Writes a backup at a pace.
   *
   * @param pace wraps the stream for the content, whose {@code flush} syncs the file. It must not
   *     buffer.
   */
  public static void write(
      Path file, Backup backup, Source content, UnaryOperator<OutputStream> pace)
      throws IOException {
    try (BackupWriter writer = create(file, backup)) {
      OutputStream paced = pace.apply(new SyncingOutput(writer.out, writer.out.getFD()::sync));
      while (writer.position < backup.snapshot().size()) {
        Bytes part = content.read(writer.position);
        if (part.isEmpty()) {
          throw new DamagedContentException("the content of the snapshot ends after "
              + writer.position + " bytes, instead of " + backup.snapshot().size());
        }
        writer.write(part, paced);
      }
      writer.publish();
    }
  }

  /**
   * Begins a file.
   *
   * @throws IOException if {@link #requireNew} refuses the file, or if it cannot be written
   */
  private static BackupWriter create(Path file, Backup backup) throws IOException {
    requireNew(file);
    Path draft = FileErrors.explaining(
        file, () -> Files.createTempFile(directory(file), file.getFileName() + ".", ".part"));
    BackupWriter writer = new BackupWriter(file, draft, backup);
    try {
      writer.out.write(backup.toBytes().toByteArray());
      return writer;
    } catch (IOException e) {
      try (writer) {
        throw e;
      }
    }
  }

  /**
   * Refuses a file that exists already, because it may be the only good backup.
   *
   * @throws IOException if the file exists, or if its directory does not
   */
  public static void requireNew(Path file) throws IOException {
    FileErrors.requireAccess(directory(file));
    if (Files.exists(file)) {
      throw new FileAlreadyExistsException(
          file.toString(), null, "it exists already, and a backup replaces no file");
    }
    if (!Files.isDirectory(directory(file))) {
      throw new NoSuchFileException(
          directory(file).toString(), null, "there is no such directory for the backup");
    }
  }

  private static Path directory(Path file) throws IOException {
    Path parent = file.toAbsolutePath().getParent();
    if (parent == null) {
      throw new IOException(file + " is not a file");
    }
    return parent;
  }

  private void write(Bytes part, OutputStream paced) throws IOException {
    paced.write(part.toByteArray());
    part.update(crc);
    position += part.size();
  }

  /**
   * Verifies the content, makes the file durable, and gives it its name.
   *
   * @throws IOException if the content is not the one that the description names
   */
  private void publish() throws IOException {
    if (position != backup.snapshot().size()
        || (int) crc.getValue() != backup.snapshot().checksum()) {
      throw new DamagedContentException(
          "the backup is damaged: the snapshot of the server is damaged, or its"
              + " transfer has failed. Try another server");
    }
    out.getFD().sync();
    out.close();
    requireNew(file);
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    StorageDirectory.sync(directory(file));
  }

  /** Deletes the file, unless it is published. */
  @Override
  public void close() throws IOException {
    out.close();
    Files.deleteIfExists(draft);
  }
}
