// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * The result of a {@link ClosedLoop}.
 *
 * @param latencies latencies of the commands that succeeded, in nanoseconds
 * @param seconds duration of the measurement
 * @param failed number of commands that failed, including those of the warm-up
 * @param firstFailure reason of the first failure, or an empty text if no command failed
 */
public record LoadResult(Histogram latencies, double seconds, long failed, String firstFailure) {
  /** Returns one line of text that {@link #parse} reads in another process. */
  public String toLine() {
    ByteBuffer buffer = ByteBuffer.allocate(latencies.getNeededByteBufferCapacity());
    int size = latencies.encodeIntoCompressedByteBuffer(buffer);
    String encoded = Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), size));
    return encoded + " " + seconds + " " + failed + " " + firstFailure.replaceAll("\\R", " ");
  }

  public static LoadResult parse(String line) {
    String[] words = line.split(" ", 4);
    ByteBuffer encoded = ByteBuffer.wrap(Base64.getDecoder().decode(words[0]));
    try {
      return new LoadResult(
          Histogram.decodeFromCompressedByteBuffer(encoded, 0),
          Double.parseDouble(words[1]),
          Long.parseLong(words[2]),
          words[3]);
    } catch (DataFormatException e) {
      throw new IllegalArgumentException("cannot decode the latencies in: " + line, e);
    }
  }
}
