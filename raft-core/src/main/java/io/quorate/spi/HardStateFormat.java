// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The binary format of a hard state, for implementations of {@link LogStorage} that write to files.
 * The storage adds its own checksum and version.
 *
 * <p>Sizes are in bytes, and numbers are big-endian:
 *
 * <pre>
 * term (8)  applied index (8)  disk id (8)  promise in ns (8)  failed index (8)
 * count (4)  left-out indexes (8 each, perhaps with a mark)  cluster secret (16)
 * fork number (8)  fork index (8)  fork term (8)  entry time (8)  vote size (1)  vote
 * </pre>
 */
public final class HardStateFormat {
  /** Size of a hard state without a vote and without left-out commands. */
  private static final int FIXED_BYTES = 93;

  private HardStateFormat() {}

  /** Returns the number of bytes that {@link #write} writes. */
  public static int size(HardState state) {
    NodeId vote = state.votedFor();
    return FIXED_BYTES
        + Long.BYTES * state.leftOut().size()
        + (vote == null ? 0 : vote.value().length());
  }

  /** Writes a hard state. */
  public static void write(HardState state, ByteBuffer target) {
    target.putLong(state.term()).putLong(state.appliedIndex()).putLong(state.diskId());
    target.putLong(state.promiseNanos()).putLong(state.failedIndex());
    target.putInt(state.leftOut().size());
    state.leftOut().forEach(target::putLong);
    target.putLong(state.cluster().high()).putLong(state.cluster().low());
    EntryId fork = state.fork().entry();
    target.putLong(state.fork().number()).putLong(fork.index()).putLong(fork.term());
    target.putLong(state.entryTime());
    String vote = state.votedFor() == null ? "" : state.votedFor().value();
    target.put((byte) vote.length()).put(vote.getBytes(StandardCharsets.US_ASCII));
  }

  /** Reads a hard state. Throws an unchecked exception if the bytes are not a valid hard state. */
  public static HardState read(ByteBuffer source) {
    long term = source.getLong();
    long appliedIndex = source.getLong();
    long diskId = source.getLong();
    long promiseNanos = source.getLong();
    long failedIndex = source.getLong();
    List<Long> leftOut = LongStream.range(0, source.getInt())
        .map(number -> source.getLong())
        .boxed()
        .toList();
    ClusterNumber cluster = new ClusterNumber(source.getLong(), source.getLong());
    Fork fork = new Fork(source.getLong(), new EntryId(source.getLong(), source.getLong()));
    long entryTime = source.getLong();
    byte[] vote = new byte[source.get()];
    source.get(vote);
    NodeId votedFor =
        vote.length == 0 ? null : NodeId.of(new String(vote, StandardCharsets.US_ASCII));
    return new HardState(
        term,
        votedFor,
        appliedIndex,
        diskId,
        promiseNanos,
        failedIndex,
        leftOut,
        cluster,
        fork,
        entryTime);
  }
}
