// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.database;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * The files of a {@link Database} with random values. They are written once for all servers.
 *
 * @param checksum expected result of {@link Database#checksum}
 */
public record LargeState(Path directory, long checksum) {
  static final int VALUE_BYTES = 16 << 10;

  /** Writes the state for all clusters whose directories are in this one. */
  public static LargeState fill(Path workspace, int mebibytes) throws IOException {
    Path directory = directoryIn(workspace);
    SplittableRandom random = new SplittableRandom(1);
    CRC32C checksum = new CRC32C();
    byte[] value = new byte[VALUE_BYTES];
    try (Options options = Database.options();
        WriteOptions writing = new WriteOptions().setDisableWAL(true);
        RocksDB db = RocksDB.open(options, directory.toString())) {
      for (long i = 0; i < ((long) mebibytes << 20) / VALUE_BYTES; i++) {
        random.nextBytes(value);
        checksum.update(value);
        db.put(writing, Database.key(i), value);
      }
      db.compactRange();
    } catch (RocksDBException e) {
      throw new IOException(e);
    }
    return new LargeState(directory, checksum.getValue());
  }

  public static Path directoryIn(Path workspace) {
    return workspace.resolve("large-state");
  }

  /** Copies a closed database or a checkpoint. The tables become hard links. */
  static void link(Path source, Path target) throws IOException {
    Files.createDirectories(target);
    for (Path file : files(source)) {
      Path copy = target.resolve(file.getFileName());
      if (file.toString().endsWith(".sst")) {
        Files.createLink(copy, file);
      } else {
        Files.copy(file, copy);
      }
    }
  }

  static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  /** Copies the files over a socket into one file, with a checksum and one fsync. */
  public void copyTo(Path target) throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket sender = new Socket(listener.getInetAddress(), listener.getLocalPort());
        Socket receiver = listener.accept();
        FileOutputStream file = new FileOutputStream(target.toFile())) {
      CompletableFuture<Long> sent = CompletableFuture.supplyAsync(() -> send(sender));
      CRC32C received = new CRC32C();
      copy(receiver.getInputStream(), received, file);
      file.getFD().sync();
      if (received.getValue() != sent.join()) {
        throw new IOException("the plain copy differs from its source");
      }
    }
  }

  private long send(Socket socket) {
    CRC32C sent = new CRC32C();
    try (OutputStream out = socket.getOutputStream()) {
      for (Path file : files(directory)) {
        try (InputStream in = Files.newInputStream(file)) {
          copy(in, sent, out);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return sent.getValue();
  }

  private static void copy(InputStream in, CRC32C checksum, OutputStream out) throws IOException {
    byte[] buffer = new byte[1 << 20];
    for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
      checksum.update(buffer, 0, count);
      out.write(buffer, 0, count);
    }
  }
}
