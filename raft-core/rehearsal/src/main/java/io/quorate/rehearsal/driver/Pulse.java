// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The sign of life of a driver: a counter, and the index of the entry in work. It is a mapped file,
 * so that it costs no system call, and can be read after the JVM has crashed.
 */
public final class Pulse {
  /** The content of the file. */
  public record Reading(long beats, long index) {}

  private static final int BYTES = 2 * Long.BYTES;

  private final MappedByteBuffer file;
  private long beats;

  Pulse(Path path) throws IOException {
    try (FileChannel channel =
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      file = channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES);
    }
  }

  public static void create(Path path) throws IOException {
    Files.write(path, new byte[BYTES]);
  }

  public static Reading read(Path path) throws IOException {
    ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(path));
    return new Reading(content.getLong(), content.getLong());
  }

  void beatAt(long index) {
    file.putLong(Long.BYTES, index);
    beat();
  }

  void beat() {
    file.putLong(0, ++beats);
    // Otherwise the compiler may move the stores behind an endless loop.
    VarHandle.releaseFence();
  }

  /** Returns a stream that beats with each read. */
  InputStream track(InputStream source) {
    return new FilterInputStream(source) {
      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        beat();
        return in.read(bytes, offset, length);
      }
    };
  }

  /** Returns a stream that beats with each write of an array. */
  OutputStream track(OutputStream target) {
    return new FilterOutputStream(target) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        beat();
        out.write(bytes, offset, length);
      }
    };
  }
}
