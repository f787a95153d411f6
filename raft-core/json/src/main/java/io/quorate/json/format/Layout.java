// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.json.Since;
import io.quorate.json.format.mapper.DefaultValueFields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the values of one class in one {@link DeclaredType}. They come from reflection and
 * not from Jackson, so they include what the JSON lacks.
 */
public final class Layout {
  /** What a value has besides the fields that classes outside the JDK declare. */
  public enum Kind {
    /** An immutable value of the JDK. */
    CONSTANT,
    ENUM,
    /** Another value whose content only {@link JdkValues#text} shows. */
    OPAQUE,
    PRIMITIVE_ARRAY,
    ARRAY,
    COLLECTION,
    MAP,
    ENTRY,
    /** An {@code Optional} or an {@code AtomicReference}. */
    REFERENCE,
    OBJECT
  }

  /**
   * A stored field, with the hash of its name.
   *
   * @param isOmittedIfUnused whether null, 0 and empty count as alike
   */
  public record Part(
      Field field,
      DeclaredType type,
      long nameHash,
      boolean isBackReference,
      @Nullable Since since,
      boolean isOmittedIfUnused) {
    @Nullable
    Object of(Object owner) {
      return Reflection.read(field, owner);
    }
  }

  final Class<?> type;
  final DeclaredType declared;
  public final Kind kind;
  public final List<Part> fields;

  /** The declared type of the keys of a map or an entry. */
  public final DeclaredType keys;

  /** The declared type of the elements, or of the values of a map or an entry. */
  public final DeclaredType elements;

  /** The hash of the name of the class, or 0 if the declared type leaves no choice. */
  final long typeHash;

  /** The hashes of the names of an enum's constants. */
  final long[] constantHashes;

  final boolean hasMutableField;

  /** The size of such an object in the heap, without what it refers to. */
  final int shallowBytes;

  /** JSON writes such an object only once, so it may be part of a cycle. */
  public final boolean hasIdentity;

  /** Whether the class is one of the {@link ValueClasses}. */
  public final boolean isValue;

  public final boolean isDataClass;

  /**
   * Whether this is Kotlin's {@code ArrayDeque}, whose ring buffer is not {@code transient}. The
   * position of the elements in that buffer matters only to the digest, which must not change.
   */
  final boolean isKotlinDeque;

  /** Why the fields cannot be read, which a state must allow. Null if they can. */
  private final @Nullable String whyClosed;

  private volatile @Nullable Binding binding;
  private volatile @Nullable Boolean isPlain;

  Layout(DeclaredType declared, Object sample) {
    this.declared = declared;
    type = sample.getClass();
    List<Field> stored = sample instanceof Enum ? List.of() : storedFields(type);
    Optional<Field> closed =
        stored.stream().filter(field -> !Reflection.open(field)).findFirst();
    boolean isOpen = closed.isEmpty();
    kind = kindOf(sample, isOpen);
    whyClosed =
        kind == kindOf(sample, true) ? null : howToOpen(closed.orElseThrow().getDeclaringClass());
    isKotlinDeque = type.getName().equals(CollectionBehaviour.KOTLIN_DEQUE);
    fields = stored.stream()
        .filter(field -> isOpen && !CollectionBehaviour.isUnmodifiable(type))
        .map(field -> new Part(
            field,
            declared.ofField(type, field),
            nameHash(field),
            field.isAnnotationPresent(JsonBackReference.class),
            field.getAnnotation(Since.class),
            DefaultValueFields.isMarked(field) && !field.isAnnotationPresent(Since.class)))
        .toList();
    keys = declared.ofArgument(kind == Kind.ENTRY ? Map.Entry.class : Map.class, 0);
    elements = switch (kind) {
      case ARRAY -> declared.ofArrayElement();
      case MAP -> declared.ofArgument(Map.class, 1);
      case ENTRY -> declared.ofArgument(Map.Entry.class, 1);
      case REFERENCE ->
        declared.ofArgument(sample instanceof Optional ? Optional.class : AtomicReference.class, 0);
      default -> declared.ofArgument(Iterable.class, 0);
    };
    String name = kind == Kind.OBJECT || kind == Kind.ENUM ? declared.typeName(sample) : null;
    typeHash = name == null ? 0 : ValueDigest.ofText(name);
    constantHashes = sample instanceof Enum<?> constant
        ? constantHashes(constant.getDeclaringClass())
        : new long[0];
    hasMutableField =
        fields.stream().anyMatch(part -> !Modifier.isFinal(part.field.getModifiers()));
    shallowBytes = HeapCount.ofFields(type);
    hasIdentity = Reflection.hasAnnotation(type, JsonIdentityInfo.class);
    isValue = kind == Kind.OBJECT && ValueClasses.isValue(type);
    isDataClass = isValue && ValueClasses.isDataClass(type);
  }

  /** Returns whether a value has more than its fields, and may change. */
  boolean hasContent() {
    return kind != Kind.OBJECT && kind != Kind.CONSTANT && kind != Kind.ENUM;
  }

  /** Returns whether this is a record in which nothing can change. */
  public boolean isImmutable() {
    return type.isRecord() && fields.stream().allMatch(part -> part.type.isImmutable());
  }

  /** Throws an {@code IllegalStateException} if the module of the class hides its fields. */
  public void requireOpen() {
    if (whyClosed != null) {
      throw new IllegalStateException(whyClosed);
    }
  }

  /**
   * Returns how Jackson creates an object of this class.
   *
   * @throws IllegalArgumentException if the annotations of the class contradict each other
   */
  public Binding binding() {
    Binding known = binding;
    if (known == null) {
      ObjectMapper mapper = declared.mapper();
      known =
          new Binding(mapper, DeclaredType.specialized(mapper, declared.javaType(), type), fields);
      binding = known;
    }
    return known;
  }

  /** Returns whether a restore creates this class, and gives it each field by its declared type. */
  boolean isPlain() {
    Boolean known = isPlain;
    if (known == null) {
      try {
        known = !JdkValues.isOfJdk(type)
            && declared.names(type)
            && !hasIdentity
            && binding().isFieldwise()
            && !binding().callsAccessors()
            && !binding().hasOwnFormats();
      } catch (IllegalArgumentException _) {
        known = false;
      }
      isPlain = known;
    }
    return known;
  }

  /** Returns whether the JSON may lack a field that has {@link Since} and an unused value. */
  boolean omits(Object owner, String name) {
    for (int i = 0; i < fields.size(); i++) {
      if (fields.get(i).field.getName().equals(name)) {
        return binding().restoresUnwritten(owner, i);
      }
    }
    return true;
  }

  /** Returns the text for a class whose module keeps its fields closed. */
  static String howToOpen(Class<?> closed) {
    return "the fields of " + closed.getName() + " cannot be read. Add \"opens "
        + closed.getPackageName() + " to com.fasterxml.jackson.databind;\" to the "
        + closed.getModule() + ", or use --add-opens.";
  }

  /** Returns the fields of an instance that are declared outside the JDK and are not transient. */
  public static List<Field> storedFields(Class<?> type) {
    return Reflection.instanceFields(type).stream()
        .filter(field -> !Modifier.isTransient(field.getModifiers()))
        .toList();
  }

  private static Kind kindOf(Object value, boolean isOpen) {
    Class<?> type = value.getClass();
    if (type.isArray()) {
      return type.getComponentType().isPrimitive() ? Kind.PRIMITIVE_ARRAY : Kind.ARRAY;
    } else if (value instanceof Enum) {
      return Kind.ENUM;
    } else if (JdkValues.isImmutable(type)) {
      return Kind.CONSTANT;
    } else if (value instanceof Collection) {
      return Kind.COLLECTION;
    } else if (value instanceof Map) {
      return Kind.MAP;
    } else if (value instanceof Map.Entry) {
      return Kind.ENTRY;
    } else if (value instanceof Optional || value instanceof AtomicReference) {
      return Kind.REFERENCE;
    }
    Class<?> base = type;
    while (!JdkValues.isOfJdk(base)) {
      base = base.getSuperclass();
    }
    boolean isPlain = base == Object.class || base == Record.class || base == Number.class;
    return isOpen && isPlain ? Kind.OBJECT : Kind.OPAQUE;
  }

  /** Returns the elements of an array, a collection or a reference. */
  static Collection<?> elementsOf(Object value) {
    if (value instanceof Object[] array) {
      return Arrays.asList(array);
    } else if (value instanceof Optional<?> optional) {
      return optional.stream().toList();
    } else if (value instanceof AtomicReference<?> reference) {
      return Stream.ofNullable(reference.get()).toList();
    }
    return (Collection<?>) value;
  }

  /** A name stays the same for the digest if {@code @JsonProperty} keeps it for JSON. */
  private static long nameHash(Field field) {
    JsonProperty property = field.getAnnotation(JsonProperty.class);
    return ValueDigest.ofText(
        property == null || property.value().isEmpty() ? field.getName() : property.value());
  }

  private static long[] constantHashes(Class<? extends Enum<?>> type) {
    return Stream.of(type.getEnumConstants())
        .mapToLong(constant -> {
          try {
            return nameHash(type.getField(constant.name()));
          } catch (NoSuchFieldException renamed) {
            return ValueDigest.ofText(constant.name());
          }
        })
        .toArray();
  }
}
