// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.PackageVersion;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.Codec;
import io.quorate.json.JsonSharing;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of one declared type: its codec, its images and its digest.
 *
 * @param <T> the declared type
 */
public final class StoredJson<T> {
  private final Frontend frontend;
  private final JsonMapper mapper;
  private final JavaType root;
  private final ObjectWriter writer;
  private final ObjectReader reader;
  private final DeclaredType declared;
  private final SerializedValueVisitor values;

  /** Creates the form of a class for the API of this module. */
  public static <T> StoredJson<T> of(Class<T> type) {
    return new StoredJson<>(types -> types.constructType(type), Frontend.PLAIN);
  }

  /**
   * Creates the form of a type, whose type arguments count too.
   *
   * @param type builds the type with the mapper's factory, because only that knows {@code Optional}
   */
  public StoredJson(Function<TypeFactory, JavaType> type, Frontend frontend) {
    this(type, frontend, List.of());
  }

  private StoredJson(
      Function<TypeFactory, JavaType> type, Frontend frontend, List<SimpleModule> more) {
    try {
      mapper = Mappers.builder(frontend)
          .addModule(TransientContentCheck.module())
          .addModules(more)
          .build();
    } catch (LinkageError e) {
      throw new IllegalStateException(
          "raft-json needs all parts of Jackson 2.18 or later, and has" + " jackson-databind "
              + PackageVersion.VERSION + ". Import Jackson's BOM.",
          e);
    }
    this.frontend = frontend;
    root = type.apply(mapper.getTypeFactory());
    writer = mapper.writerFor(root);
    reader = mapper.readerFor(root);
    declared = DeclaredType.root(mapper, frontend, root);
    values = new SerializedValueVisitor(mapper, root);
  }

  /** Returns the declared type. */
  public JavaType type() {
    return root;
  }

  /** Returns the form of the same type with one of the {@link Variants}. */
  public StoredJson<T> with(SimpleModule variant) {
    return new StoredJson<>(types -> root, frontend, List.of(variant));
  }

  JsonMapper mapper() {
    return mapper;
  }

  Frontend frontend() {
    return frontend;
  }

  /** Returns the codec, which refuses what would lose data, and warns of other changes. */
  public Codec<T> codec() {
    return codec(EncodeCheck.warning(frontend, values, this::read));
  }

  /** Returns a codec that refuses the values about which {@link #codec()} warns. */
  public Codec<T> strictCodec() {
    return codec(EncodeCheck.strict(frontend, values, this::read));
  }

  /**
   * Returns a codec that skips every unknown field. An old caller may get a result of a later
   * release, and no server applies what it reads.
   */
  public Codec<T> resultCodec() {
    EncodeCheck check = EncodeCheck.warning(frontend, values, this::read);
    ObjectReader skipping = reader
        .with(reader.getConfig().withNoProblemHandlers())
        .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    return Codec.<T>serializing(value -> encode(value, check), json -> read(skipping, json));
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

  /** Returns the JSON of a value, without the checks of the codec. */
  public byte[] write(T value) throws IOException {
    return writer.writeValueAsBytes(value);
  }

  ObjectWriter writer() {
    return writer;
  }

  /** Returns a new writer that omits the content that {@link TransientContentCheck} refuses. */
  ObjectWriter lossyWriter() {
    return Mappers.builder(frontend).build().writerFor(root);
  }

  /** Reads what {@link #write} has returned. */
  public T read(byte[] json) throws IOException {
    return read(reader, json);
  }

  private T read(ObjectReader reader, byte[] json) throws IOException {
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
    return measure(state).digest();
  }

  /** Returns a hash of a value that also ignores the order of its lists. */
  public long digestInAnyOrder(T value) {
    return walking(() -> ValueDigest.of(declared, value, /* hasOrder= */ false)).digest();
  }

  /** The digest of a state, and a rough size of its JSON. */
  public record Measure(long digest, long bytes) {}

  /** Returns the digest of a state together with its size. */
  public Measure measure(T state) {
    return walking(() -> ValueDigest.of(declared, state, /* hasOrder= */ true));
  }

  /** Returns the highest {@code Since} that a value uses. */
  public VersionMarks marksOf(T value) {
    return marksOf(value, Integer.MAX_VALUE);
  }

  /** Returns the highest {@code Since} outside the fields that are later than a version. */
  public VersionMarks marksOf(T value, int version) {
    return walking(() -> VersionMarks.usedBy(declared, value, version));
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
