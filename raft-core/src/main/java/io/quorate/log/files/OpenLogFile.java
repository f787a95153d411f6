// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file. Only one thread at a time may use an object of this type. */
public interface OpenLogFile extends AutoCloseable {
  long size() throws IOException;

  /** Reads bytes from this position until the buffer is full or the file ends. */
  void read(ByteBuffer target, long position) throws IOException;

  /** Writes all remaining bytes of the buffer at this position. */
  void write(ByteBuffer source, long position) throws IOException;

  /** Makes all earlier writes durable. */
  void sync() throws IOException;

  @Override
  void close() throws IOException;
}
