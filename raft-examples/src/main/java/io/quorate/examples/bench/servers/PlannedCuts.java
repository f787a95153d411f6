// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The taps of a proxy that cut connections at even distances, until all cuts are made. */
public final class PlannedCuts implements Supplier<OutputStream> {
  private final int planned;
  private final long bytesPerConnection;
  private final AtomicInteger made = new AtomicInteger();

  /** Distributes this number of cuts over the expected number of bytes. */
  public PlannedCuts(int cuts, long bytes) {
    planned = cuts;
    bytesPerConnection = bytes / (cuts + 1);
  }

  public int made() {
    return made.get();
  }

  @Override
  public OutputStream get() {
    return new OutputStream() {
      private long carried;

      @Override
      public void write(int value) throws IOException {
        write(new byte[1], 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        if (carried >= bytesPerConnection && made.get() < planned) {
          made.incrementAndGet();
          throw new IOException("a planned cut");
        }
        carried += length;
      }
    };
  }
}
