// SPDX-License-Identifier: Apache-2.0
package io.quorate.backup.output;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Syncs a file at each flush and every few MiB, because the syncs of a log on the same disk would
 * wait behind one large sync at the end.
 */
final class SyncingOutput extends OutputStream {
  static final int SYNC_BYTES = 4 << 20;

  /** Makes the content of the file durable. */
  @FunctionalInterface
  interface Sync {
    void run() throws IOException;
  }

  private final OutputStream file;
  private final Sync sync;
  private long unsynced;

  SyncingOutput(OutputStream file, Sync sync) {
    this.file = file;
    this.sync = sync;
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    file.write(bytes, offset, length);
    unsynced += length;
    if (unsynced >= SYNC_BYTES) {
      flush();
    }
  }

  @Override
  public void flush() throws IOException {
    if (unsynced > 0) {
      sync.run();
      unsynced = 0;
    }
  }
}
