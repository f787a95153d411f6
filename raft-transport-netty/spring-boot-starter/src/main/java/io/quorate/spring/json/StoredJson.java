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
import io.quorate.spring.JsonSharing;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;

/**
 * The stored form of one declared type: its codec, its images and its digest.
 *
 * @param <T> the declared type
 */
@Internal
public final class StoredJson<T> {
  private final JavaType root;
  private final ObjectWriter writer;
  private final ObjectReader reader;
  private final DeclaredType declared;
  private final SerializedValueVisitor values;

  /** Creates the form of a type, whose type arguments count too. */
  public StoredJson(ResolvableType type) {
    JsonMapper mapper =
        Mappers.builder().addModule(TransientContentCheck.module()).build();
    root = javaType(mapper.getTypeFactory(), type);
    writer = mapper.writerFor(root);
    reader = mapper.readerFor(root);
    declared = DeclaredType.root(mapper, root);
    values = new SerializedValueVisitor(mapper, root);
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

  /** Returns the codec, which refuses what would lose data, and warns of other changes. */
  public Codec<T> codec() {
    return codec(EncodeCheck.warning(values, this::read));
  }

  /** Returns a codec that refuses the values about which {@link #codec()} warns. */
  public Codec<T> strictCodec() {
    return codec(EncodeCheck.strict(values, this::read));
  }

  private Codec<T> codec(EncodeCheck check) {
    return Codec.<T>serializing(value -> encode(value, check), this::read);
  }

  private byte[] encode(T value, EncodeCheck check) throws IOException {
    try {
      byte[] json = writer.writeValueAsBytes(value);
      check.verify(value, json);
      return json;
    } catch (TransientContentCheck.Refusal e) {
      throw new IllegalArgumentException(
          "JSON would change " + root.getRawClass().getSimpleName() + e.pathAndReason());
    }
  }

  ObjectWriter writer() {
    return writer;
  }

  /** Returns a new writer that accepts {@link TransientContentCheck}, and leaves it out. */
  ObjectWriter lossyWriter() {
    return Mappers.builder().build().writerFor(root);
  }

  T read(byte[] json) throws IOException {
    CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(json));
    try (var parser = reader.createParser(text.array(), 0, UnicodeSurrogates.unescape(text))) {
      return reader.readValue(parser);
    }
  }

  /**
   * Decodes like the codec, without keeping the text in memory.
   *
   * @throws IOException only if the stream fails
   */
  public T decode(InputStream json) throws IOException {
    Reader text = new InputStreamReader(json, StandardCharsets.UTF_8.newDecoder());
    try (var parser = reader.createParser(UnicodeSurrogates.unescaping(text))) {
      return reader.readValue(parser);
    } catch (JsonProcessingException | CharacterCodingException e) {
      // Jackson may have wrapped a failure of the stream, and a damaged file fails at its end.
      json.transferTo(OutputStream.nullOutputStream());
      if (e.getCause() instanceof IOException cause
          && !(cause instanceof JsonProcessingException
              || cause instanceof CharacterCodingException)) {
        throw cause;
      }
      throw new IllegalArgumentException(e.toString(), e);
    }
  }

  /** Returns a hash of the values in a state, which is never 0. */
  public long digest(T state) {
    return walking(() -> ValueDigest.of(declared, state));
  }

  /**
   * Captures a state, and refuses all sharing.
   *
   * @deprecated Use {@link CheckedSnapshots#capture}.
   */
  @Deprecated
  public Capture capture(T state) {
    return strictSnapshots().capture(state, /* hasDigest= */ true);
  }

  /**
   * Checks the state of an empty log, and returns what its copy lacks, or null.
   *
   * @throws IllegalStateException if no server may start with that copy
   * @deprecated Use {@link CheckedSnapshots#copyOfEmpty}.
   */
  @Deprecated
  public @Nullable String checkEmpty(T state) {
    CheckedSnapshots<T> snapshots = strictSnapshots();
    var difference = snapshots.firstDifferenceOrSharing(state, snapshots.copyOfEmpty(state));
    return difference == null ? null : difference.text();
  }

  private CheckedSnapshots<T> strictSnapshots() {
    return new CheckedSnapshots<>(this, JsonSharing.REFUSE, root.getRawClass().getName());
  }

  @Nullable
  Object image(T state, JsonSharing sharing, boolean hasDigest) {
    return walking(() -> StateImage.of(declared, state, sharing, hasDigest));
  }

  /** A cycle is a fault of the state, whereas an {@code Error} would stop the server. */
  private static <V extends @Nullable Object> V walking(Supplier<V> walk) {
    try {
      return walk.get();
    } catch (StackOverflowError e) {
      throw new IllegalStateException("the state has a cycle, or is nested too deeply", e);
    }
  }
}
