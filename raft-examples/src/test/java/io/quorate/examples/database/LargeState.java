// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.StateDirectory;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.zip.CRC32C;
import org.rocksdb.CompressionType;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteOptions;

/** The files of a {@link RocksStore} with random values, whose keys no command touches. */
record LargeState(Path directory) {
  private static final int VALUE_BYTES = 16 << 10;

  static LargeState fill(Path directory, int mebibytes) throws Exception {
    RocksDB.loadLibrary();
    SplittableRandom random = new SplittableRandom(1);
    byte[] value = new byte[VALUE_BYTES];
    try (Options options = new Options()
            .setCreateIfMissing(true)
            .setCompressionType(CompressionType.NO_COMPRESSION);
        WriteOptions writing = new WriteOptions().setDisableWAL(true);
        RocksDB db = RocksDB.open(options, directory.toString())) {
      for (long i = 0; i < ((long) mebibytes << 20) / VALUE_BYTES; i++) {
        random.nextBytes(value);
        db.put(writing, ("bulk" + (1_000_000_000 + i)).getBytes(UTF_8), value);
      }
      db.compactRange();
    }
    return new LargeState(directory);
  }

  /** Gives a server this state before its first start. The tables are hard links. */
  void install(Path state) throws IOException {
    try (StateDirectory target = StateDirectory.open(state)) {
      for (File file : StoreFiles.filesIn(directory, "")) {
        Path copy = target.current().resolve(file.getName());
        if (file.getName().endsWith(".sst")) {
          Files.createLink(copy, file.toPath());
        } else {
          Files.copy(file.toPath(), copy);
        }
      }
    }
  }

  /** Copies the tables over loopback into one file, with checksum and fsync. Returns the millis. */
  double copyTo(Path target) throws Exception {
    long begin = System.nanoTime();
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket sender = new Socket(listener.getInetAddress(), listener.getLocalPort());
        Socket receiver = listener.accept();
        FileOutputStream file = new FileOutputStream(target.toFile())) {
      FutureTask<Long> sent = new FutureTask<>(() -> send(sender));
      new Thread(sent).start();
      CRC32C received = new CRC32C();
      copy(receiver.getInputStream(), received, file);
      file.getFD().sync();
      assertThat(received.getValue()).isEqualTo(sent.get());
    }
    double millis = (System.nanoTime() - begin) / 1e6;
    Files.delete(target);
    return millis;
  }

  private long send(Socket socket) throws IOException {
    CRC32C checksum = new CRC32C();
    try (OutputStream out = socket.getOutputStream()) {
      for (File table : StoreFiles.filesIn(directory, ".sst")) {
        try (InputStream in = Files.newInputStream(table.toPath())) {
          copy(in, checksum, out);
        }
      }
    }
    return checksum.getValue();
  }

  private static void copy(InputStream in, CRC32C checksum, OutputStream out) throws IOException {
    byte[] buffer = new byte[1 << 20];
    for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
      checksum.update(buffer, 0, count);
      out.write(buffer, 0, count);
    }
  }
}
