// SPDX-License-Identifier: Apache-2.0
package io.quorate.directory;

import io.quorate.concurrent.BackgroundSync;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.disk.PrivateFiles;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * A directory as a stream. Names are in the modified UTF-8 of {@link DataOutputStream}, with "/"
 * between their parts. A directory comes before its content.
 *
 * <pre>
 *   "QRTFILES" (8)  format 1 (4)
 *   any number of   1 (1)  name of a directory
 *              or   2 (1)  name of a file  size (8)  content
 *   0 (1)  CRC32C of all bytes above (4)
 * </pre>
 */
public final class PackedDirectory {
  private static final long TITLE = 0x5152_5446_494C_4553L;
  private static final int FORMAT = 1;
  private static final int END = 0;
  private static final int DIRECTORY = 1;
  private static final int FILE = 2;
  private static final int BUFFER_BYTES = 256 << 10;

  /** Distance between two fsyncs of a large file. The log's fsync waits behind each of them. */
  private static final long SYNC_BYTES = 8 << 20;

  private PackedDirectory() {}

  /** Returns everything below a directory, in the order of the stream. */
  public static List<Path> list(Path root) throws IOException {
    if (!Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException("the callback must create " + root + " as a directory");
    }
    List<Path> content;
    try (Stream<Path> all = Files.walk(root)) {
      content = all.filter(path -> !path.equals(root)).sorted().toList();
    }
    for (Path path : content) {
      if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
          && !Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
        throw new IOException(path + " is no regular file: use hard links or copies");
      }
    }
    return content;
  }

  /** Writes the stream, and returns where its bytes came from. */
  public static PackedLayout write(Path root, List<Path> content, OutputStream target)
      throws IOException {
    PackedLayout layout = new PackedLayout();
    CheckedOutputStream checked = new CheckedOutputStream(target, new CRC32C());
    ByteArrayOutputStream betweenFiles = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(betweenFiles);
    out.writeLong(TITLE);
    out.writeInt(FORMAT);
    byte[] buffer = new byte[BUFFER_BYTES];
    for (Path path : content) {
      boolean isDirectory = Files.isDirectory(path);
      out.writeByte(isDirectory ? DIRECTORY : FILE);
      out.writeUTF(
          root.relativize(path).toString().replace(root.getFileSystem().getSeparator(), "/"));
      if (!isDirectory) {
        long size = Files.size(path);
        out.writeLong(size);
        drain(betweenFiles, checked, layout);
        writeFile(path, size, buffer, checked);
        layout.addFile(path, size);
      }
    }
    out.writeByte(END);
    drain(betweenFiles, checked, layout);
    out.writeInt((int) checked.getChecksum().getValue());
    drain(betweenFiles, checked, layout);
    return layout;
  }

  private static void drain(ByteArrayOutputStream bytes, OutputStream out, PackedLayout layout)
      throws IOException {
    layout.addBytes(bytes.toByteArray());
    bytes.writeTo(out);
    bytes.reset();
  }

  private static void writeFile(Path file, long size, byte[] buffer, OutputStream out)
      throws IOException {
    long copied = 0;
    try (InputStream in = new FileInputStream(file.toFile())) {
      for (int count = in.read(buffer); count >= 0 && copied <= size; count = in.read(buffer)) {
        out.write(buffer, 0, count);
        copied += count;
      }
    }
    if (copied != size) {
      throw changed(file);
    }
  }

  static IOException changed(Path file) {
    return new IOException(file + " has changed, but the files of a checkpoint must not");
  }

  /** Creates a directory from a whole stream, and syncs it. */
  public static void read(InputStream source, Path root) throws IOException {
    CheckedInputStream checked = new CheckedInputStream(source, new CRC32C());
    DataInputStream in = new DataInputStream(checked);
    List<Path> directories = new ArrayList<>(List.of(Files.createDirectory(root)));
    PrivateFiles.restrict(root);
    try {
      readTitle(in);
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int kind = in.readByte(); kind != END; kind = in.readByte()) {
        if (kind == DIRECTORY) {
          directories.add(Files.createDirectory(inside(root, in.readUTF())));
        } else if (kind == FILE) {
          readFile(in, buffer, Files.createFile(inside(root, in.readUTF())));
        } else {
          throw damaged("it has an item of kind " + kind);
        }
      }
      int checksum = (int) checked.getChecksum().getValue();
      // The source verifies its own checksum when it reports its end.
      if (in.readInt() != checksum || in.read() >= 0) {
        throw damaged("it does not match its checksum");
      }
    } catch (EOFException _) {
      throw damaged("it ends too early");
    }
    for (Path directory : directories) {
      StorageDirectory.sync(directory);
    }
  }

  private static void readTitle(DataInputStream in) throws IOException {
    if (in.readLong() != TITLE) {
      throw new IOException("the snapshot does not come from StateDirectory.capture");
    }
    int format = in.readInt();
    if (format != FORMAT) {
      UnknownFormatException unknown =
          UnknownFormatException.of("the directory in the snapshot", format, FORMAT);
      throw new IOException(unknown.getMessage(), unknown);
    }
  }

  /** Resolves a name, which is not verified yet and must not lead out of the directory. */
  private static Path inside(Path root, String name) throws IOException {
    Path path;
    try {
      path = root.resolve(name).normalize();
    } catch (InvalidPathException e) {
      throw new IOException("a file in the snapshot cannot be named here: " + e.getReason(), e);
    }
    if (!path.startsWith(root.normalize()) || path.equals(root.normalize())) {
      throw damaged("a name leads out of the directory");
    }
    return path;
  }

  private static void readFile(DataInputStream in, byte[] buffer, Path file) throws IOException {
    long size = in.readLong();
    try (FileOutputStream out = new FileOutputStream(file.toFile());
        BackgroundSync syncs = new BackgroundSync(BackgroundSync::onNewThread)) {
      for (long done = 0; done < size; ) {
        int count = (int) Math.min(buffer.length, size - done);
        in.readFully(buffer, 0, count);
        out.write(buffer, 0, count);
        done += count;
        if (done % SYNC_BYTES == 0 && done < size) {
          syncs.begin(out.getFD()::sync);
        }
      }
      syncs.await();
      out.getFD().sync();
    }
  }

  private static IOException damaged(String reason) {
    return new IOException("the directory in the snapshot is damaged: " + reason);
  }
}
