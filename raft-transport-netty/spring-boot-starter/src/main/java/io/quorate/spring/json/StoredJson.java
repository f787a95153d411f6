// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.Codec;
import io.quorate.StateMachine.Capture;
import io.quorate.model.Internal;
import io.quorate.spring.json.ImageComparison.Difference;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;

/**
 * The stored form of one declared type: its codec, its checked snapshots and its digest.
 *
 * @param <T> the declared type
 */
@Internal
public final class StoredJson<T> {
  private static final String REMEDY =
      "Store only the types that docs/use/json.md lists, or make the field transient.";

  private final ObjectWriter writer;
  private final ObjectReader reader;
  private final DeclaredType declared;

  /** Creates the form of a type, whose type arguments count too. */
  public StoredJson(ResolvableType type) {
    JsonMapper mapper = Mappers.create();
    JavaType root = javaType(mapper.getTypeFactory(), type);
    writer = mapper.writerFor(root);
    reader = mapper.readerFor(root);
    declared = DeclaredType.root(mapper, root);
  }

  private static JavaType javaType(TypeFactory types, ResolvableType type) {
    if (type.isArray()) {
      return types.constructArrayType(javaType(types, type.getComponentType()));
    }
    JavaType[] arguments = Stream.of(type.getGenerics())
        .map(argument -> javaType(types, argument))
        .toArray(JavaType[]::new);
    return arguments.length == 0
        ? types.constructType(type.toClass())
        : types.constructParametricType(type.toClass(), arguments);
  }

  /** Returns the codec, which does not check whether a value comes back unchanged. */
  public Codec<T> codec() {
    return Codec.<T>serializing(writer::writeValueAsBytes, this::read);
  }

  private T read(byte[] json) throws IOException {
    CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(json));
    try (var parser = reader.createParser(text.array(), 0, Surrogates.unescape(text))) {
      return reader.readValue(parser);
    }
  }

  /** Returns a hash of the values in a state, which is never 0. */
  public long digest(T state) {
    return walking(() -> ValueDigest.of(declared, state));
  }

  /**
   * Captures a state. The library deletes the log behind a snapshot, so the capture writes nothing
   * unless a restore gives the same state.
   */
  public Capture capture(T state) {
    byte[] json = write(state);
    Object image = walking(() -> StateImage.of(declared, state));
    return out -> {
      Difference difference = compare(image, json);
      if (difference != null) {
        throw new IllegalStateException(difference.text());
      }
      out.write(json);
    };
  }

  /**
   * Checks the state of an empty log, and returns what its copy lacks, or null.
   *
   * @throws IllegalStateException if no server may start with that copy
   */
  public @Nullable String checkEmpty(T state) {
    byte[] json = write(state);
    Difference difference = compare(StateImage.of(declared, state), json);
    if (difference != null && difference.preventsStart()) {
      throw new IllegalStateException(difference.text());
    }
    return difference == null ? null : difference.text();
  }

  /** A cycle is a fault of the state, whereas an {@code Error} would stop the server. */
  private static <V extends @Nullable Object> V walking(Supplier<V> walk) {
    try {
      return walk.get();
    } catch (StackOverflowError e) {
      throw new IllegalStateException("the state has a cycle, or is nested too deeply", e);
    }
  }

  private byte[] write(T state) {
    try {
      return writer.writeValueAsBytes(state);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the state cannot be written. " + REMEDY + " " + e, e);
    }
  }

  private @Nullable Difference compare(@Nullable Object image, byte[] json) {
    try {
      return ImageComparison.compare(image, StateImage.of(declared, read(json)));
    } catch (IOException e) {
      throw new IllegalStateException("a restore could not read the state. " + REMEDY + " " + e, e);
    }
  }
}
