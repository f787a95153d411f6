// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;

import io.quorate.model.Bytes;
import java.util.function.Function;

/**
 * The serializer of your commands, which converts them to bytes and back. Every server must be able
 * to decode the bytes, and so must every later release of your application that reads the same log.
 *
 * <pre>{@code
 * Codec<Command> commands = Codec.serializing(Command::toByteArray, Command::parseFrom);
 * }</pre>
 *
 * <p>Guide: {@code docs/use/state-machines.md}.
 *
 * <p>If a method throws an exception, the caller of {@link RaftNode#propose} gets a
 * {@link CommandFailedException} that contains it.
 *
 * <p>Several threads can use a codec at the same time.
 *
 * @param <C> type of the commands
 */
public interface Codec<C> {
  /** Returns the bytes of a command. The library calls this method once, for each proposal. */
  Bytes encode(C command);

  /**
   * Returns the command that these bytes contain.
   *
   * <p>The library calls this method already when you propose a command, so a command that cannot
   * be decoded never enters the log. If another server cannot decode the command, the servers vote
   * whether it has failed, as after an exception of {@link StateMachine#apply}. That holds for
   * every type of exception, also for an {@link java.io.UncheckedIOException}.
   */
  C decode(Bytes bytes);

  /** Returns a codec that consists of two functions. */
  static <C> Codec<C> of(Function<C, Bytes> encode, Function<Bytes, C> decode) {
    return new Codec<>() {
      @Override
      public Bytes encode(C command) {
        return encode.apply(command);
      }

      @Override
      public C decode(Bytes bytes) {
        return decode.apply(bytes);
      }
    };
  }

  /**
   * Returns a codec that uses a serializer, such as Jackson or protobuf:
   *
   * <pre>{@code
   * Codec.serializing(mapper::writeValueAsBytes, bytes -> mapper.readValue(bytes, Command.class));
   * Codec.serializing(Command::toByteArray, Command::parseFrom);
   * }</pre>
   *
   * <p>A checked exception becomes the cause of an {@link IllegalArgumentException}.
   *
   * @param encode must return a new array
   */
  static <C> Codec<C> serializing(Conversion<C, byte[]> encode, Conversion<byte[], C> decode) {
    requireNonNull(encode, "encode");
    requireNonNull(decode, "decode");
    return of(
        command -> Bytes.wrap(convert(encode, command)),
        bytes -> convert(decode, bytes.toByteArray()));
  }

  /**
   * A function that may throw a checked exception.
   *
   * @param <F> type of the argument
   * @param <T> type of the result
   */
  @FunctionalInterface
  interface Conversion<F, T> {
    /** Converts a value. */
    T apply(F from) throws Exception;
  }

  private static <F, T> T convert(Conversion<F, T> conversion, F from) {
    try {
      return conversion.apply(from);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Returns a codec for commands that are bytes already. */
  static Codec<Bytes> bytes() {
    return of(Function.identity(), Function.identity());
  }

  /** Returns a codec for strings in UTF-8. */
  static Codec<String> utf8() {
    return of(Bytes::utf8, Bytes::toUtf8);
  }

  /**
   * Returns a codec for longs, as eight bytes in big-endian order. A server refuses a client's
   * command or question with further bytes. Elsewhere, as in an old log, the codec ignores them,
   * and warns once.
   */
  static Codec<Long> int64() {
    return new Int64Codec();
  }
}
