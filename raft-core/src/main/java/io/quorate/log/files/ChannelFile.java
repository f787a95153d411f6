// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import io.quorate.spi.disk.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * An open file of the file system, which survives the interrupts of its callers.
 *
 * <p>A {@link FileChannel} closes itself if its thread is interrupted, and all groups share the
 * files of the log. So the file is also open as an {@link AsynchronousFileChannel}, which ignores
 * interrupts. That channel does every sync, because an interrupted sync would hide its error and
 * must not be repeated. It reads and writes only after the loss of the other channel, because it
 * needs a second thread for that.
 */
public final class ChannelFile implements OpenLogFile {
  /**
   * Most bytes in one system call. The JDK copies them through a direct buffer of the same size,
   * which the thread keeps.
   */
  private static final int MAX_BYTES = 1 << 20;

  private final FileChannel fast;
  private final AsynchronousFileChannel steady;

  private ChannelFile(FileChannel fast, AsynchronousFileChannel steady) {
    this.fast = fast;
    this.steady = steady;
  }

  static ChannelFile open(Path file, OpenOption... options) throws IOException {
    FileChannel fast = PrivateFiles.open(file, options);
    try {
      return new ChannelFile(fast, AsynchronousFileChannel.open(file, options));
    } catch (IOException | RuntimeException | Error e) {
      try (fast) {
        throw e;
      }
    }
  }

  /** An operation on files. */
  public interface Operation {
    void run() throws IOException;
  }

  /** Runs an operation without an earlier interrupt of the thread, and restores the interrupt. */
  public static void uninterrupted(Operation operation) throws IOException {
    boolean interrupted = Thread.interrupted();
    try {
      operation.run();
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public long size() throws IOException {
    return steady.size();
  }

  @Override
  public void read(ByteBuffer target, long position) throws IOException {
    uninterrupted(() -> transfer(Direction.READ, target, position));
  }

  @Override
  public void write(ByteBuffer source, long position) throws IOException {
    uninterrupted(() -> transfer(Direction.WRITE, source, position));
  }

  private enum Direction {
    READ,
    WRITE
  }

  private void transfer(Direction direction, ByteBuffer bytes, long position) throws IOException {
    int limit = bytes.limit();
    long next = position;
    int done = 0;
    while (done >= 0 && bytes.position() < limit) {
      bytes.limit(Math.min(limit, bytes.position() + MAX_BYTES));
      done = transferPart(direction, bytes, next);
      next += Math.max(0, done);
      bytes.limit(limit);
    }
  }

  private int transferPart(Direction direction, ByteBuffer bytes, long at) throws IOException {
    int start = bytes.position();
    if (fast.isOpen()) {
      try {
        return direction == Direction.READ ? fast.read(bytes, at) : fast.write(bytes, at);
      } catch (ClosedByInterruptException _) {
        bytes.position(start);
      }
    }
    return await(direction == Direction.READ ? steady.read(bytes, at) : steady.write(bytes, at));
  }

  private static int await(Future<Integer> result) throws IOException {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return result.get();
        } catch (InterruptedException _) {
          interrupted = true;
        } catch (ExecutionException e) {
          throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void sync() throws IOException {
    steady.force(false);
  }

  @Override
  public void close() throws IOException {
    try (steady) {
      fast.close();
    }
  }
}
