// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Takes space on the disk by writing zeros, before records need it. */
public final class Preallocation {
  private static final int MAX_WRITE_BYTES = 1 << 20;

  private Preallocation() {}

  /**
   * Fills an unused part of a file. Returns false if that fails, because another program may take
   * the space at any moment. The JDK does not tell that from other errors, but a broken disk also
   * fails the next batch.
   */
  public static boolean tryToWrite(OpenLogFile file, long from, long end) {
    ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(MAX_WRITE_BYTES, end - from));
    try {
      for (long offset = from; offset < end; offset += zeros.limit()) {
        file.write(zeros.clear().limit((int) Math.min(zeros.capacity(), end - offset)), offset);
      }
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
