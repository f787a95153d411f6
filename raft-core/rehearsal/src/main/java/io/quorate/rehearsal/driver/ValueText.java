// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import static java.util.stream.Collectors.joining;

import io.quorate.model.Bytes;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a value so that equal values have the same text in every JVM. Sets and maps are sorted,
 * and arrays and objects show their content. A {@code toString} may leave out a field or depend on
 * a hash order, so it counts only where the fields are closed, as in the JDK, or lead too far.
 */
final class ValueText {
  private static final int MAX_DEPTH = 64;

  /** Objects whose fields are read in place of one {@code toString}. */
  private static final int MAX_OBJECTS = 1000;

  /** The end of what {@code Object.toString} returns, which differs between JVMs. */
  private static final Pattern IDENTITY = Pattern.compile("(?<=[\\w;$])@[0-9a-f]{4,8}(?![\\w.])");

  /** What looks like JSON, or like a refusal or a lost result of a typed command. */
  private static final Pattern JSON =
      Pattern.compile("[\\[{\"!][^\\x00-\\x08\\uFFFD]*|-?\\d[\\d.eE+-]*|true|false|null|\\?");

  /** The fields that a message of protobuf fills when it is serialised, hashed or unpacked. */
  private static final Pattern CACHE = Pattern.compile(
      "memoized(Size|SerializedSize|HashCode|IsInitialized)|\\w+MemoizedSerializedSize"
          + "|cachedUnpackValue");

  /** The public class of a byte string or a map of protobuf, which may be shaded. */
  private static final ClassValue<Optional<Class<?>>> PROTOBUF_BASE = new ClassValue<>() {
    @Override
    protected Optional<Class<?>> computeValue(Class<?> type) {
      return Stream.<Class<?>>iterate(type, each -> each != null, Class::getSuperclass)
          .filter(each -> each.getName().matches(".*\\.protobuf\\.(ByteString|MapField)"))
          .findFirst();
    }
  };

  private static final ClassValue<Boolean> HAS_TO_STRING = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      try {
        return type.getMethod("toString").getDeclaringClass() != Object.class;
      } catch (NoSuchMethodException e) {
        return false;
      }
    }
  };

  private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
    @Override
    protected List<Field> computeValue(Class<?> type) {
      List<Field> fields = new ArrayList<>();
      for (Class<?> each = type; each != null; each = each.getSuperclass()) {
        for (Field field : each.getDeclaredFields()) {
          if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
              && !field.isSynthetic()
              && !CACHE.matcher(field.getName()).matches()) {
            fields.add(field);
          }
        }
      }
      // A release may reorder its fields.
      fields.sort(Comparator.comparing(Field::getName));
      return fields;
    }
  };

  private static final ClassValue<Boolean> IS_OPEN = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      // An option such as --add-opens must not expose the caches inside the classes of the JDK.
      return !type.getName().startsWith("java.")
          && FIELDS.get(type).stream().allMatch(Field::trySetAccessible);
    }
  };

  /** The texts of null, 0, false and the empty values. */
  private static final Set<String> UNUSED =
      Set.of("null", "0", "0.0", "false", "\"\"", "[]", "Optional[]", "0x");

  private final boolean omitsUnusedFields;
  private final List<Object> path = new ArrayList<>();
  private boolean isComplete = true;
  private boolean hasOmitted;

  /** Whether the fields of an object with a {@code toString} are being read. */
  private boolean isCounting;

  private int objects;

  ValueText() {
    this(false);
  }

  private ValueText(boolean omitsUnusedFields) {
    this.omitsUnusedFields = omitsUnusedFields;
  }

  /**
   * Returns a writer for which a class with an added, unused field has the texts of the old one.
   */
  static ValueText omittingUnusedFields() {
    return new ValueText(true);
  }

  /** Returns the text of a command, as its own {@code toString} gives it if that is of use. */
  static String ofCommand(@Nullable Object command) {
    return command == null || command instanceof Bytes || !HAS_TO_STRING.get(command.getClass())
        ? shown(command)
        : command.toString();
  }

  /** Returns the text of a value for people, who read bytes of JSON as JSON. */
  static String shown(@Nullable Object value) {
    String text = value instanceof Bytes bytes ? bytes.toUtf8() : "";
    return JSON.matcher(text).matches()
        ? text.replaceFirst("^!", "refused: ")
        : new ValueText().of(value);
  }

  /** Returns whether the texts so far show the whole values. */
  boolean isComplete() {
    return isComplete;
  }

  /** Returns whether the texts so far lack an unused field, and so are not meant for people. */
  boolean hasOmitted() {
    return hasOmitted;
  }

  @SuppressWarnings("ReferenceEquality") // A cycle returns to the same object.
  String of(@Nullable Object value) {
    if (value == null || value instanceof Number || value instanceof Boolean) {
      return String.valueOf(value);
    } else if (value instanceof CharSequence text) {
      return "\"" + text + "\"";
    } else if (value instanceof Enum<?> constant) {
      return constant.name();
    } else if (path.stream().anyMatch(outer -> outer == value)) {
      return "(cycle)";
    } else if (path.size() == MAX_DEPTH || objects > MAX_OBJECTS) {
      return opaque();
    }
    path.add(value);
    try {
      return content(value);
    } catch (ReflectiveOperationException | RuntimeException e) {
      return opaque();
    } finally {
      path.remove(path.size() - 1);
    }
  }

  private String content(Object value) throws ReflectiveOperationException {
    Class<?> type = value.getClass();
    if (value instanceof byte[] bytes) {
      return "0x" + HexFormat.of().formatHex(bytes);
    } else if (value instanceof Bytes bytes) {
      return content(bytes.toByteArray());
    } else if (value instanceof ByteBuffer buffer) {
      return content(Bytes.copyOf(buffer.duplicate()));
    } else if (value instanceof Optional<?> optional) {
      return "Optional" + list(optional.stream().map(this::of));
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return of(entry.getKey()) + "=" + of(entry.getValue());
    } else if (value instanceof Map<?, ?> map) {
      return content(map.entrySet());
    } else if (value instanceof Set<?> set) {
      return list(set.stream().map(this::of).sorted());
    } else if (value instanceof Collection<?> collection) {
      return list(collection.stream().map(this::of));
    } else if (type.isArray()) {
      return list(
          IntStream.range(0, Array.getLength(value)).mapToObj(i -> of(Array.get(value, i))));
    } else if (PROTOBUF_BASE.get(type).isPresent()) {
      return ofProtobuf(value, PROTOBUF_BASE.get(type).get());
    } else if (type.isHidden()) {
      return opaque();
    } else if (type.isRecord() || !HAS_TO_STRING.get(type)) {
      return fields(value);
    } else if (!IS_OPEN.get(type)) {
      return printed(value);
    }
    return isCounting ? fields(value) : fieldsUnlessHuge(value);
  }

  /** Getters of a message replace a string by its bytes, or a list by a map, and back. */
  private String ofProtobuf(Object value, Class<?> base) throws ReflectiveOperationException {
    if (base.getSimpleName().equals("MapField")) {
      return of(base.getMethod("getMap").invoke(value));
    }
    boolean isText = (Boolean) base.getMethod("isValidUtf8").invoke(value);
    return of(base.getMethod(isText ? "toStringUtf8" : "toByteArray").invoke(value));
  }

  private String fieldsUnlessHuge(Object value) throws IllegalAccessException {
    isCounting = true;
    try {
      String text = fields(value);
      isComplete &= objects <= MAX_OBJECTS;
      return objects <= MAX_OBJECTS ? text : printed(value);
    } finally {
      isCounting = false;
      objects = 0;
    }
  }

  private String printed(Object value) {
    String text = value.toString();
    String stable = text.indexOf('@') < 0 ? text : IDENTITY.matcher(text).replaceAll("@");
    isComplete &= stable.length() == text.length();
    return stable;
  }

  private String fields(Object value) throws IllegalAccessException {
    Class<?> type = value.getClass();
    objects += isCounting ? 1 : 0;
    StringJoiner text = new StringJoiner(", ", type.getSimpleName() + "[", "]");
    for (Field field : FIELDS.get(type)) {
      String content = field.trySetAccessible() ? of(field.get(value)) : opaque();
      if (!omitsUnusedFields || !UNUSED.contains(content)) {
        text.add(field.getName() + "=" + content);
      } else {
        hasOmitted = true;
      }
    }
    return text.toString();
  }

  private static String list(Stream<String> elements) {
    return elements.collect(joining(", ", "[", "]"));
  }

  private String opaque() {
    isComplete = false;
    return "?";
  }
}
