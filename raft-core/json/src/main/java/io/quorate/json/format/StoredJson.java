// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.PackageVersion;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.Codec;
import io.quorate.json.JsonSharing;
import io.quorate.json.format.mapper.LiteralReading;
import io.quorate.json.format.mapper.Mappers;
import io.quorate.json.format.mapper.SharedTexts;
import io.quorate.json.format.mapper.TransientContentCheck;
import io.quorate.json.format.mapper.UnicodeSurrogates;
import io.quorate.json.format.mapper.Variants;
import io.quorate.runtime.hook.Rules;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of one declared type: its codec, its images and its digest.
 *
 * @param <T> the declared type
 */
public final class StoredJson<T> {
  private final JsonMapper mapper;
  private final JavaType root;
  private final ObjectWriter writer;
  private final ObjectWriter sorting;
  private final ObjectReader reader;

  /** The reader that skips every unknown field. */
  private final ObjectReader skipping;

  private final DeclaredType declared;

  /** The form for a {@link PiecewiseRestore}, once that has been needed. */
  private volatile @Nullable StoredJson<T> piecewise;

  /** Creates the form of a class. */
  public static <T> StoredJson<T> of(Class<T> type) {
    return new StoredJson<>(types -> types.constructType(type));
  }

  /**
   * Creates the form of a type, whose type arguments count too.
   *
   * @param type builds the type with the mapper's factory, because only that knows {@code Optional}
   */
  public StoredJson(Function<TypeFactory, JavaType> type) {
    this(type, mapper -> {});
  }

  private StoredJson(Function<TypeFactory, JavaType> type, Consumer<JsonMapper.Builder> variant) {
    try {
      JsonMapper.Builder builder = Mappers.builder()
          .addModule(TransientContentCheck.module())
          .addModule(
              new SimpleModule("since").setSerializerModifier(new SinceFields(this::declare)))
          .addModule(new SimpleModule("order").setSerializerModifier(new HashOrder(this::mapper)));
      variant.accept(builder);
      mapper = builder.build();
    } catch (LinkageError e) {
      throw new IllegalStateException(
          "raft-json needs all parts of Jackson 2.18 or later, and has" + " jackson-databind "
              + PackageVersion.VERSION + ". Import Jackson's BOM.",
          e);
    }
    root = type.apply(mapper.getTypeFactory());
    declared = DeclaredType.root(mapper, root);
    writer = mapper.writerFor(root);
    sorting = writer.withAttribute(HashOrder.class, true);
    reader = mapper.readerFor(root);
    skipping = skipping(reader);
  }

  static ObjectReader skipping(ObjectReader reader) {
    return reader
        .with(reader.getConfig().withNoProblemHandlers())
        .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  private DeclaredType declare(JavaType type) {
    return declared.of(type);
  }

  /** Returns the declared type. */
  public JavaType type() {
    return root;
  }

  /** Returns the form of the same type with one of the {@link Variants}. */
  public StoredJson<T> with(SimpleModule variant) {
    return new StoredJson<>(types -> root, mapper -> mapper.addModule(variant));
  }

  /**
   * Returns the form of the same type for JSON that a person may type, and that is never stored.
   */
  public StoredJson<T> withoutGuesses() {
    return new StoredJson<>(types -> root, LiteralReading::configure);
  }

  /** Returns the declared type, with the layouts of its values. */
  public DeclaredType declared() {
    return declared;
  }

  JsonMapper mapper() {
    return mapper;
  }

  /** Returns the codec, whose {@code encode} refuses a value that would not arrive alike. */
  public Codec<T> codec() {
    return Codec.<T>serializing(value -> encode(value, reader), this::read);
  }

  /**
   * Returns a codec that skips every unknown field. An old caller may get a result of a later
   * release, and no server applies what it reads.
   */
  public Codec<T> resultCodec() {
    return Codec.<T>serializing(value -> encode(value, skipping), json -> read(skipping, json));
  }

  /** Returns a value as its receiver gets it, or throws as the codec does. */
  public T copyOf(T value) {
    if (value != null && declared.layoutOf(value).isImmutable() && isExact(value)) {
      return value;
    }
    Codec<T> codec = codec();
    return codec.decode(codec.encode(value));
  }

  /** Returns true only if the codec would accept a value without reading it back. */
  public boolean isExact(T value) {
    return Exactness.IN_TRANSIT.holds(declared, value);
  }

  /** Returns what the codec makes of a value that {@link #isExact}. */
  public byte[] writeExact(T value) throws IOException {
    return sorting.writeValueAsBytes(value);
  }

  private byte[] encode(T value, ObjectReader receiver) {
    byte[] json;
    Difference difference;
    try {
      json = sorting.writeValueAsBytes(value);
      difference = isExact(value) ? null : compare(value, json, receiver);
    } catch (IOException | RuntimeException e) {
      throw new IllegalArgumentException("JSON would change " + explain(e, nameOf(value)), e);
    }
    if (difference != null) {
      throw new IllegalArgumentException("JSON would change " + difference.text(nameOf(value)));
    }
    return json;
  }

  private String nameOf(T value) {
    boolean isDeclared = value == null || root.isContainerType() || root.isReferenceType();
    return (isDeclared ? root.getRawClass() : value.getClass()).getSimpleName();
  }

  /** Returns the place, the reason and the repair of a failure to write or to read a value. */
  String explain(Exception failure, String name) {
    JavaType type = failure instanceof InvalidDefinitionException invalid
        ? invalid.getType()
        : failure instanceof MismatchedInputException input && input.getTargetType() != null
            ? mapper.constructType(input.getTargetType())
            : null;
    Difference difference = Difference.of(failure);
    if (type == null) {
      return difference.text(name);
    }
    Class<?> raw = type.getRawClass();
    if (!JdkValues.isOfJdk(raw)
        && !raw.getModule().isOpen(raw.getPackageName(), ObjectWriter.class.getModule())) {
      return name + difference.path() + ": " + Layout.howToOpen(raw);
    }
    // The declared type has the more exact repair.
    FormatWalk walk = new FormatWalk(this, record -> null);
    walk.describe(type, name + difference.path());
    return walk.problems().isEmpty() ? difference.text(name) : walk.problems().get(0);
  }

  private @Nullable Difference compare(T value, byte[] json, ObjectReader receiver)
      throws IOException {
    try {
      return compare(value, read(receiver, json));
    } catch (UnrecognizedPropertyException e) {
      // The field may be that of a subclass, for which the comparison knows the repair.
      return Objects.requireNonNullElse(compare(value, read(skipping, json)), Difference.of(e));
    }
  }

  private @Nullable Difference compare(T value, T copy) {
    return walking(() -> ImageComparison.inTransit()
        .compare(StateImage.inTransit(declared, value), StateImage.inTransit(declared, copy)));
  }

  /** Returns the JSON of a result as preview 9 has delivered it; see {@link LostMembers}. */
  public byte[] writeAsPreview9(T value) throws IOException {
    byte[] json = sorting.writeValueAsBytes(value);
    if (!isExact(value)) {
      T copy;
      try {
        copy = read(skipping, json);
      } catch (IOException _) {
        return json; // Nothing is lost in silence, because the caller fails alike.
      }
      LostMembers.refuse(
          StateImage.inTransit(declared, value), StateImage.inTransit(declared, copy));
    }
    return json;
  }

  /** Returns the JSON of a value, without the checks of the codec. */
  public byte[] write(T value) throws IOException {
    return writer.writeValueAsBytes(value);
  }

  void write(T value, OutputStream out) throws IOException {
    writer.writeValue(out, value);
  }

  /** Reads what {@link #write} has returned. */
  public T read(byte[] json) throws IOException {
    return read(reader, json);
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // The reader has the type.
  static <T> T read(ObjectReader reader, byte[] json) throws IOException {
    CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(json));
    try (var parser = reader.createParser(text.array(), 0, UnicodeSurrogates.unescape(text))) {
      return reader.readValue(parser);
    }
  }

  /**
   * Decodes like the codec, without keeping the text in memory.
   *
   * @param rules the rules of a typed state, or null. Only the current ones track collections.
   * @throws IOException only if the stream fails
   */
  public T decode(InputStream json, @Nullable Rules rules) throws IOException {
    return decode(json, rules == Rules.CURRENT ? reader.withAttribute(Rules.class, rules) : reader);
  }

  T decode(InputStream json, PiecewiseRestore pieces) throws IOException {
    StoredJson<T> form = piecewise == null ? with(PiecewiseRestore.module()) : piecewise;
    piecewise = form;
    return decode(
        json,
        form.reader
            .withAttribute(Rules.class, Rules.CURRENT)
            .withAttribute(PiecewiseRestore.class, pieces));
  }

  private T decode(InputStream json, ObjectReader reader) throws IOException {
    Reader text = new InputStreamReader(json, StandardCharsets.UTF_8.newDecoder());
    try (var parser = new SharedTexts(reader.createParser(UnicodeSurrogates.unescaping(text)))) {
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
    return measure(state, Reading.DIRECT).digest();
  }

  /** Returns a hash of a value that also ignores the order of its lists. */
  public long digestInAnyOrder(T value) {
    return walking(() -> ValueDigest.of(declared, value, Reading.DIRECT, /* hasOrder= */ false))
        .digest();
  }

  /** Returns the digest of a state together with its size. */
  public Measure measure(T state, Reading reading) {
    return walking(() -> ValueDigest.of(declared, state, reading, /* hasOrder= */ true));
  }

  /** Returns the highest {@code Since} that a value uses. */
  public VersionMarks marksOf(T value) {
    return marksOf(value, Integer.MAX_VALUE);
  }

  /** Returns the highest {@code Since} in the JSON of a value, which may have a boxed 0. */
  public VersionMarks writtenMarksOf(T value) {
    return walking(() -> VersionMarks.writtenBy(declared, value));
  }

  /** Returns the highest {@code Since} outside the fields that are later than a version. */
  public VersionMarks marksOf(T value, int version) {
    return walking(() -> VersionMarks.usedBy(declared, value, version));
  }

  @Nullable
  Object image(T state, Standard standard, JsonSharing sharing, boolean hasDigest) {
    return walking(() -> StateImage.of(declared, state, standard, sharing, hasDigest));
  }

  /** A cycle is a fault of the state, whereas an {@code Error} would stop the server. */
  static <V extends @Nullable Object> V walking(Supplier<V> walk) {
    try {
      return walk.get();
    } catch (StackOverflowError e) {
      throw new IllegalStateException("the state has a cycle, or is nested too deeply", e);
    }
  }
}
