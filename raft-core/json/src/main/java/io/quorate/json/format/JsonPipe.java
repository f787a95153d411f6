// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.runtime.worker.StackSize;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a frozen state as a stream, which also passes each byte that is read to a file.
 * Jackson cannot pause in the middle of a value, so it writes on a thread of its own.
 */
final class JsonPipe extends InputStream {
  private static final int BUFFER_BYTES = 1 << 18;

  private final PipedInputStream pipe = new PipedInputStream(BUFFER_BYTES);
  private final OutputStream file;
  private final Thread encoder;
  private final CompletableFuture<@Nullable Throwable> encoded = new CompletableFuture<>();
  private long position;

  /** The failure of the file. Jackson may wrap it, or take it for a fault of the JSON. */
  private @Nullable Exception failure;

  <S> JsonPipe(StoredJson<S> json, FrozenState<S> frozen, OutputStream file) throws IOException {
    this.file = file;
    PipedOutputStream out = new PipedOutputStream(pipe);
    encoder = new Thread(
        null,
        () -> {
          try (out) {
            json.write(frozen.copy(), out);
            encoded.complete(null);
          } catch (Throwable e) {
            encoded.complete(e);
          }
        },
        "quorate-snapshot-encoder",
        StackSize.OF_STATE_MACHINES);
    encoder.setDaemon(true);
    encoder.start();
    frozen.interruptOnClose(encoder);
  }

  long position() {
    return position;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    int count = failure == null ? pipe.read(bytes, from, length) : -1;
    try {
      file.write(bytes, from, Math.max(count, 0));
    } catch (IOException | RuntimeException e) {
      failure = e;
    }
    position += Math.max(count, 0);
    return count;
  }

  /** Passes the rest to the file, and returns why Jackson could not write it all, or null. */
  @Nullable
  Throwable finish() throws IOException {
    transferTo(OutputStream.nullOutputStream());
    if (failure instanceof IOException e) {
      throw e;
    } else if (failure instanceof RuntimeException e) {
      throw e;
    }
    return encoded.join();
  }

  @Override
  public void close() throws IOException {
    pipe.close();
    encoder.interrupt();
  }
}
