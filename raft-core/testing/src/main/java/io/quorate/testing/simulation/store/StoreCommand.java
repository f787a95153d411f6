// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.store;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.testing.history.Action;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A command for a {@link KeyedStore}.
 *
 * @param key key of the register, list or counter
 */
public record StoreCommand(int key, Action action) {
  private static final int BYTES = 1 + Integer.BYTES + 2 * Long.BYTES;

  /** Number that stands for no value, as in a register that was never written. */
  private static final long NOTHING = Long.MIN_VALUE;

  static Codec<StoreCommand> codec() {
    return Codec.of(StoreCommand::encode, StoreCommand::decode);
  }

  private static Bytes encode(StoreCommand command) {
    ByteBuffer buffer = ByteBuffer.allocate(BYTES);
    switch (command.action) {
      case Action.Write write -> put(buffer, 1, command.key, write.value(), NOTHING);
      case Action.CompareAndSet cas -> put(buffer, 2, command.key, cas.next(), cas.expected());
      case Action.Append append -> put(buffer, 3, command.key, append.value(), NOTHING);
      case Action.Add add -> put(buffer, 4, command.key, add.delta(), NOTHING);
      case Action.Read _ ->
        throw new IllegalArgumentException("a store cannot do " + command.action);
    }
    return Bytes.wrap(buffer.array());
  }

  private static void put(
      ByteBuffer buffer, int kind, int key, @Nullable Object value, @Nullable Object other) {
    buffer.put((byte) kind).putInt(key).putLong(number(value)).putLong(number(other));
  }

  /** Returns the number for a value or for no value. */
  static long number(@Nullable Object value) {
    return value instanceof Long number ? number : NOTHING;
  }

  private static StoreCommand decode(Bytes bytes) {
    ByteBuffer buffer = bytes.asByteBuffer();
    int kind = buffer.get();
    int key = buffer.getInt();
    long value = buffer.getLong();
    long other = buffer.getLong();
    return new StoreCommand(
        key,
        switch (kind) {
          case 1 -> new Action.Write(value);
          case 2 -> new Action.CompareAndSet(other, value);
          case 3 -> new Action.Append(value);
          case 4 -> new Action.Add(value);
          default -> throw new IllegalArgumentException("there is no command of kind " + kind);
        });
  }
}
