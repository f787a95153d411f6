// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the {@linkplain Variant variants} that the classes of the commands have, and makes up a
 * sample for each. A sample is a real command with one changed field where that is possible,
 * because a constructor may refuse made-up values.
 */
final class CommandVariants {
  /** Puts a value into its place in a command. */
  private interface Frame {
    Object around(Object value) throws ReflectiveOperationException;
  }

  private interface Value {
    Object get() throws ReflectiveOperationException;
  }

  /** Limits of the search, because a type can contain itself. */
  private static final int MAX_DEPTH = 6;

  private static final int MAX_VARIANTS = 10_000;

  /** Values that are in use, unlike null, 0, false and empty ones. */
  private static final List<Object> VALUES = List.of(
      "a",
      true,
      'a',
      (byte) 1,
      (short) 1,
      1,
      1L,
      1f,
      1d,
      BigDecimal.ONE,
      Duration.ofSeconds(1),
      Instant.ofEpochSecond(1),
      LocalDate.ofEpochDay(1),
      new UUID(1, 1));

  private final Codec<Object> codec;
  private final Map<Class<?>, Object> real;
  private final List<Variant> variants = new ArrayList<>();

  /** Whether made-up values leave out what has the mark {@code @Since}. */
  private boolean avoidsMarks;

  private CommandVariants(Codec<Object> codec, Map<Class<?>, Object> real) {
    this.codec = codec;
    this.real = real;
  }

  /**
   * Returns the variants, each before those that it contains.
   *
   * @param real a command of each class that the log has
   */
  static List<Variant> of(Class<?> commands, Codec<Object> codec, Map<Class<?>, Object> real)
      throws ReflectiveOperationException {
    CommandVariants all = new CommandVariants(codec, real);
    for (Class<?> kind : kindsOf(commands)) {
      all.add(kind.getSimpleName(), kind, real.get(kind), command -> command, 0);
    }
    return all.variants;
  }

  private static List<Class<?>> kindsOf(Class<?> type) {
    List<Class<?>> kinds = new ArrayList<>();
    if (type.isEnum() || !type.isSealed() || !Modifier.isAbstract(type.getModifiers())) {
      kinds.add(type);
    }
    if (hasKinds(type)) {
      Stream.of(type.getPermittedSubclasses()).forEach(each -> kinds.addAll(kindsOf(each)));
    }
    return kinds;
  }

  /** The sealed classes of the JDK differ between its versions. */
  private static boolean hasKinds(Class<?> type) {
    return type.isSealed() && !type.isEnum() && !isOfJdk(type);
  }

  private static boolean isOfJdk(Class<?> type) {
    return type.getName().startsWith("java.");
  }

  private void add(String name, Type type, @Nullable Object base, Frame frame, int depth)
      throws ReflectiveOperationException {
    if (depth > MAX_DEPTH || variants.size() >= MAX_VARIANTS) {
      return;
    }
    addSample(name, () -> frame.around(madeUp(type, depth)));
    Class<?> raw = classOf(type);
    if (raw.isEnum()) {
      for (Object constant : raw.getEnumConstants()) {
        addSample(name + "." + ((Enum<?>) constant).name(), () -> frame.around(constant));
      }
    } else if (raw.isRecord()) {
      addComponents(name, raw, base, frame, depth);
    } else if (hasKinds(raw) && Modifier.isAbstract(raw.getModifiers())) {
      for (Class<?> kind : kindsOf(raw)) {
        Object own = kind.isInstance(base) ? base : real.get(kind);
        add(name + "." + kind.getSimpleName(), kind, own, frame, depth + 1);
      }
    } else if (!isOfJdk(raw)) {
      for (Field field : raw.getDeclaredFields()) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
          variants.add(new Variant(name + "." + field.getName(), Bytes.EMPTY, Bytes.EMPTY));
        }
      }
    }
  }

  private void addComponents(
      String name, Class<?> type, @Nullable Object base, Frame frame, int depth)
      throws ReflectiveOperationException {
    RecordComponent[] components = type.getRecordComponents();
    for (int i = 0; i < components.length; i++) {
      int changed = i;
      Frame inner = value -> {
        Object[] values = valuesOf(type, base, depth);
        values[changed] = value;
        return frame.around(create(type, values));
      };
      add(
          name + "." + components[i].getName(),
          components[i].getGenericType(),
          base == null ? null : valuesOf(type, base, depth)[i],
          inner,
          depth + 1);
    }
  }

  private void addSample(String name, Value command) {
    Bytes full = encode(command);
    avoidsMarks = true;
    variants.add(new Variant(name, full, encode(command)));
    avoidsMarks = false;
  }

  private Bytes encode(Value command) {
    try {
      return codec.encode(command.get());
    } catch (ReflectiveOperationException | RuntimeException e) {
      return Bytes.EMPTY;
    }
  }

  /** Returns the components of a record, or made-up ones if it is null. */
  private Object[] valuesOf(Class<?> type, @Nullable Object base, int depth)
      throws ReflectiveOperationException {
    RecordComponent[] components = type.getRecordComponents();
    Object[] values = new Object[components.length];
    for (int i = 0; i < values.length; i++) {
      Field field = type.getDeclaredField(components[i].getName());
      if (base != null && field.trySetAccessible()) {
        values[i] = field.get(base);
      } else if (isAvoided(field)) {
        values[i] = Array.get(Array.newInstance(field.getType(), 1), 0);
      } else {
        values[i] = madeUp(field.getGenericType(), depth + 1);
      }
    }
    return values;
  }

  private boolean isAvoided(AnnotatedElement part) {
    return avoidsMarks
        && Stream.of(part.getAnnotations())
            .anyMatch(mark -> mark.annotationType().getName().equals("io.quorate.json.Since"));
  }

  private static Object create(Class<?> type, Object[] values) throws ReflectiveOperationException {
    Constructor<?> constructor = type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
        .map(RecordComponent::getType)
        .toArray(Class<?>[]::new));
    constructor.setAccessible(true);
    return constructor.newInstance(values);
  }

  private Object madeUp(Type type, int depth) throws ReflectiveOperationException {
    Class<?> raw = classOf(type);
    if (depth > MAX_DEPTH || isAvoided(raw)) {
      throw new InstantiationException(raw.getName());
    } else if (raw.isEnum()) {
      for (Object constant : raw.getEnumConstants()) {
        if (!isAvoided(raw.getField(((Enum<?>) constant).name()))) {
          return constant;
        }
      }
    } else if (raw.isRecord()) {
      return create(raw, valuesOf(raw, null, depth));
    } else if (hasKinds(raw)) {
      return anyKind(raw, depth);
    } else if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      Object first = madeUp(arguments[0], depth + 1);
      Object last = madeUp(arguments[arguments.length - 1], depth + 1);
      return fitting(
          raw, List.of(List.of(first), Set.of(first), Optional.of(first), Map.of(first, last)));
    }
    return fitting(MethodType.methodType(raw).wrap().returnType(), VALUES);
  }

  private Object anyKind(Class<?> type, int depth) throws InstantiationException {
    for (Class<?> kind : type.getPermittedSubclasses()) {
      try {
        return madeUp(kind, depth + 1);
      } catch (ReflectiveOperationException e) {
        // Another kind may accept made-up values.
      }
    }
    throw new InstantiationException(type.getName());
  }

  private static Object fitting(Class<?> type, List<Object> values) throws InstantiationException {
    return values.stream()
        .filter(type::isInstance)
        .findFirst()
        .orElseThrow(() -> new InstantiationException(type.getName()));
  }

  private static Class<?> classOf(Type type) {
    Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return raw instanceof Class<?> known ? known : Object.class;
  }
}
