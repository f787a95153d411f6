// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.json.format.CollectionBehaviour;
import io.quorate.json.format.JdkValues;
import io.quorate.json.format.Reflection;
import io.quorate.json.format.ValueClasses;
import io.quorate.json.store.Store;
import io.quorate.json.store.Tracked;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How to save the objects of one class, to put them back, and to copy them. The <em>parts</em> of
 * an object are the values of its fields outside the JDK, and then its {@link Contents}.
 */
@SuppressWarnings("ReferenceEquality")
final class Shape {
  private static final Field[] NO_FIELDS = {};

  /** The shape of what never changes, or changes only in ways that nothing here can see. */
  static final Shape VALUE = new Shape(Object.class, NO_FIELDS, null);

  private static final ClassValue<Shape> ALL = new ClassValue<>() {
    @Override
    protected Shape computeValue(Class<?> type) {
      return shapeOf(type);
    }
  };

  final Field[] fields;
  final @Nullable Contents contents;
  /** Whether a field or the content of such an object can be replaced. */
  final boolean isMutable;

  /** Whether nothing can change in such an object, at any depth. */
  final boolean isValue;

  private final Class<?> type;

  /** The constructor of a record, or one that runs no code of the application. */
  private volatile @Nullable Constructor<?> constructor;

  private Shape(Class<?> type, Field[] fields, @Nullable Contents contents) {
    this.type = type;
    this.fields = fields;
    this.contents = contents;
    isValue = (fields.length == 0 && contents == null)
        || ValueClasses.isImmutable(TypeFactory.defaultInstance().constructType(type));
    isMutable = (contents != null && contents.write() != null)
        || Stream.of(fields).anyMatch(field -> !Modifier.isFinal(field.getModifiers()));
  }

  static Shape of(@Nullable Object value) {
    return value == null || value instanceof String || value instanceof Long
        ? VALUE
        : ALL.get(value.getClass());
  }

  private static Shape shapeOf(Class<?> type) {
    boolean isMap = Map.class.isAssignableFrom(type);
    boolean isContainer = isMap || Collection.class.isAssignableFrom(type);
    Class<?> base =
        Reflection.hierarchy(type).filter(JdkValues::isOfJdk).findFirst().orElseThrow();
    if (Enum.class.isAssignableFrom(type)
        || Proxy.isProxyClass(type)
        || (Store.isOwnView(type)
            && isContainer
            && !Tracked.class.isAssignableFrom(type)
            && !Store.isListPart(type))) {
      return VALUE;
    } else if (isContainer
        && (CollectionBehaviour.isUnmodifiable(type) || CollectionBehaviour.isViewClass(type))) {
      return new Shape(type, NO_FIELDS, Contents.ofContainer(isMap, /* isModifiable= */ false));
    }
    Field[] fields = Reflection.hierarchy(type)
        .takeWhile(each -> !JdkValues.isOfJdk(each))
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .toArray(Field[]::new);
    boolean isOpen = Stream.of(fields).allMatch(Reflection::open);
    if (isContainer
        && (!isOpen || !Modifier.isAbstract(base.getModifiers()))
        && (base != Object.class || !isOpen)) {
      return new Shape(
          type, isOpen ? fields : NO_FIELDS, Contents.ofContainer(isMap, /* isModifiable= */ true));
    }
    // A collection of a library is its fields, which is the only exact way to put it back.
    Contents contents = type.isArray() ? Contents.of(type) : Contents.of(base);
    boolean isKnown = contents != null
        || isContainer
        || base == Object.class
        || base == Record.class
        || base == Number.class;
    return isOpen && isKnown && (contents != null || fields.length > 0)
        ? new Shape(type, fields, contents)
        : VALUE;
  }

  boolean isRecord() {
    return type.isRecord();
  }

  /** Returns whether a call or a commit can replace a part of such an object. */
  boolean mayChange() {
    return isMutable || isWritable();
  }

  /** Returns an object of this class with the fields among these parts, and without a content. */
  Object withFields(@Nullable Object[] parts) {
    Object copy = construct();
    for (int i = 0; i < fields.length; i++) {
      writeField(copy, i, parts[i]);
    }
    return copy;
  }

  /** Returns the number of parts that may be objects of the state. */
  int childrenOf(@Nullable Object[] parts) {
    return contents != null && contents.width() == 0 ? fields.length : parts.length;
  }

  @Nullable
  Object[] read(Object value) {
    @Nullable Object[] content = contents == null ? null : contents.read().apply(value);
    if (fields.length == 0) {
      return requireNonNull(content);
    }
    @Nullable Object[] parts = new Object[fields.length + (content == null ? 0 : content.length)];
    for (int i = 0; i < fields.length; i++) {
      parts[i] = Reflection.read(fields[i], value);
    }
    if (content != null) {
      System.arraycopy(content, 0, parts, fields.length, content.length);
    }
    return parts;
  }

  /** Returns whether an object still has these parts. */
  boolean has(Object value, @Nullable Object[] parts) {
    for (int i = 0; i < fields.length; i++) {
      if (!isSame(Reflection.read(fields[i], value), parts[i], i)) {
        return false;
      }
    }
    return contents == null || hasContent(value, parts);
  }

  /** Returns whether two values of a part are the same. Each read boxes a primitive anew. */
  boolean isSame(@Nullable Object one, @Nullable Object other, int part) {
    return one == other
        || (part < fields.length
            && fields[part].getType().isPrimitive()
            && Objects.equals(one, other));
  }

  private boolean hasContent(Object value, @Nullable Object[] parts) {
    Contents known = requireNonNull(contents);
    Object[] now = known.read().apply(value);
    boolean isSame = now.length == parts.length - fields.length;
    for (int i = 0; isSame && i < now.length; i++) {
      Object before = parts[fields.length + i];
      isSame = known.width() == 0
          ? !(value instanceof ByteBuffer) && Objects.deepEquals(now[i], before)
          : now[i] == before;
    }
    return isSame;
  }

  /** Gives an object these parts. */
  void write(Object value, @Nullable Object[] parts) {
    for (int i = 0; i < fields.length; i++) {
      writeField(value, i, parts[i]);
    }
    if (contents != null && contents.write() != null && !hasContent(value, parts)) {
      contents.write().accept(value, Arrays.copyOfRange(parts, fields.length, parts.length));
    }
  }

  /**
   * Refills a set or a map that does not find a key among these parts. A call may have added that
   * very key again under another hash code, which {@link #write} cannot see.
   */
  void refile(Object value, @Nullable Object[] parts) {
    // A copy-on-write set has no order or hash codes, and each search would scan it.
    if (contents == null
        || contents.write() == null
        || !(value instanceof Map || value instanceof Set)
        || value instanceof CopyOnWriteArraySet) {
      return;
    }
    Set<?> keys = value instanceof Map<?, ?> map ? map.keySet() : (Set<?>) value;
    for (int i = fields.length; i < parts.length; i += contents.width()) {
      if (!of(parts[i]).isValue && !keys.contains(parts[i])) {
        contents.write().accept(value, Arrays.copyOfRange(parts, fields.length, parts.length));
        return;
      }
    }
  }

  void writeField(Object value, int field, @Nullable Object part) {
    try {
      if (!isSame(fields[field].get(value), part, field)) {
        fields[field].set(value, part);
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns whether {@link #write} can replace the parts, even those in final fields. */
  boolean isWritable() {
    return contents != null ? contents.write() != null : !type.isRecord() && !type.isHidden();
  }

  /**
   * Returns an object with empty fields for {@link #write}, or null if only {@link #create} works.
   */
  @Nullable
  Object createBlank() {
    return contents == null && isWritable() ? construct() : null;
  }

  /** Returns an object like this one with other parts. Only a record runs its constructor. */
  Object create(Object like, @Nullable Object[] parts) {
    if (type.isRecord()) {
      return construct(parts);
    } else if (type.isHidden()) {
      return like;
    }
    Object copy = contents == null
        ? construct()
        : contents.create().apply(like, Arrays.copyOfRange(parts, fields.length, parts.length));
    for (int i = 0; type.isInstance(copy) && i < fields.length; i++) {
      writeField(copy, i, parts[i]);
    }
    return copy;
  }

  private Object construct(@Nullable Object... arguments) {
    try {
      Constructor<?> known = constructor;
      if (known == null) {
        known = type.isRecord()
            ? type.getDeclaredConstructor(
                Stream.of(fields).map(Field::getType).toArray(Class<?>[]::new))
            : withoutCode();
        Reflection.open(known);
        constructor = known;
      }
      return known.newInstance(arguments);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(
          "the constructor of " + type.getName() + " rejects its own fields", e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the constructor that Java's serialization would use. */
  private Constructor<?> withoutCode() throws ReflectiveOperationException {
    // The compiler would warn of this class, although the JDK exports it for this very purpose.
    Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
    return (Constructor<?>) factory
        .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
        .invoke(
            factory.getMethod("getReflectionFactory").invoke(null),
            type,
            Object.class.getConstructor());
  }
}
