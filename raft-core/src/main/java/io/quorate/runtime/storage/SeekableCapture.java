// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.StateMachine.Capture;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A capture whose bytes can be read again, so that a server can send them without a copy. */
public interface SeekableCapture extends Capture {
  /**
   * Fills a buffer with the bytes that {@link #writeTo} has written from this offset on. They are
   * not verified. One thread at a time calls this method, and none after {@link #close}.
   */
  void read(long offset, ByteBuffer target) throws IOException;
}
