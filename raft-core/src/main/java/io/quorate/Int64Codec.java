// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.Bytes;
import io.quorate.runtime.hook.ExactCodec;
import io.quorate.text.SafeLogger;
import java.nio.BufferUnderflowException;
import java.util.concurrent.atomic.AtomicBoolean;

/** The codec of {@link Codec#int64}. */
final class Int64Codec implements Codec<Long>, ExactCodec {
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /** Starts the logging system only when there is something to say. */
  private static final class Log {
    static final SafeLogger LOG = SafeLogger.queued(Codec.class);
  }

  @Override
  public Bytes encode(Long number) {
    byte[] bytes = new byte[Long.BYTES];
    for (int i = 0; i < Long.BYTES; i++) {
      bytes[i] = (byte) (number >>> (Byte.SIZE * (Long.BYTES - 1 - i)));
    }
    return Bytes.wrap(bytes);
  }

  @Override
  public void requireExact(Bytes bytes) {
    if (bytes.size() > Long.BYTES) {
      throw new IllegalArgumentException("Codec.int64() has got " + bytes.size()
          + " bytes instead of 8: use the same codec on both sides");
    }
  }

  @Override
  public Long decode(Bytes bytes) {
    if (bytes.size() < Long.BYTES) {
      throw new BufferUnderflowException();
    }
    // A refusal would change the outcome of commands that are in a log already.
    if (bytes.size() > Long.BYTES && !hasWarned.getAndSet(true)) {
      Log.LOG.warn(
          "Codec.int64() has got {} bytes, and reads only the first 8. If the sender uses another"
              + " codec, the number is wrong: use the same codec on both sides",
          bytes.size());
    }
    return bytes.getLong(0);
  }
}
