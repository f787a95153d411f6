// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.Codec;
import io.quorate.client.UrgentCommands;
import io.quorate.model.Bytes;
import java.nio.ByteBuffer;

/**
 * A command with a unique number, by which the simulation recognizes it everywhere.
 *
 * @param release first release that can apply the command
 */
public record NumberedCommand<C>(long number, int release, C command) {
  private static final int NUMBER_BITS = 56;

  /** Returns a codec that writes the number and the release before the bytes of the command. */
  public static <C> Codec<NumberedCommand<C>> codec(Codec<C> commands) {
    Codec<NumberedCommand<C>> numbered = Codec.of(
        tagged -> {
          Bytes bytes = commands.encode(tagged.command);
          ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES + bytes.size());
          return Bytes.wrap(buffer
              .putLong((long) tagged.release << NUMBER_BITS | tagged.number)
              .put(bytes.asByteBuffer())
              .array());
        },
        bytes -> {
          ByteBuffer buffer = bytes.asByteBuffer();
          long tag = buffer.getLong();
          byte[] rest = new byte[buffer.remaining()];
          buffer.get(rest);
          return new NumberedCommand<>(
              tag & ((1L << NUMBER_BITS) - 1),
              (int) (tag >>> NUMBER_BITS),
              commands.decode(Bytes.wrap(rest)));
        });
    return commands instanceof UrgentCommands rule
        ? UrgentCommands.marking(
            numbered, bytes -> bytes.size() >= Long.BYTES && rule.isUrgent(bytes.from(Long.BYTES)))
        : numbered;
  }
}
