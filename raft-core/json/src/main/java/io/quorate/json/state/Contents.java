// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import com.fasterxml.jackson.databind.util.ClassUtil;
import io.quorate.json.format.CollectionBehaviour;
import io.quorate.json.format.JdkValues;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Hashtable;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What an object of the JDK contains, as its methods show it.
 *
 * @param width the number of objects in each element: 2 for a map, and 0 if the array has only a
 *     private copy of the content, such as the time of a {@code Date}
 * @param write replaces the content, or is null if nothing can
 * @param create returns an object like the first argument, with this content
 */
@SuppressWarnings({
  "unchecked",
  "JavaUtilDate",
  "NullAway",
  "JdkObsolete",
  "JavaInstantGetSecondsGetNano"
})
record Contents(
    int width,
    Function<Object, Object[]> read,
    @Nullable BiConsumer<Object, Object[]> write,
    BiFunction<Object, Object[], Object> create) {

  private static final List<Map.Entry<Class<?>, Contents>> CELLS = List.of(
      cell(AtomicBoolean.class, AtomicBoolean::get, AtomicBoolean::set, AtomicBoolean::new),
      cell(AtomicInteger.class, AtomicInteger::get, AtomicInteger::set, AtomicInteger::new),
      cell(AtomicLong.class, AtomicLong::get, AtomicLong::set, AtomicLong::new),
      cell(LongAdder.class, LongAdder::sum, (it, sum) -> it.add(sum - it.sum()), null),
      cell(
          StringBuilder.class,
          StringBuilder::toString,
          (it, text) -> it.replace(0, it.length(), text),
          StringBuilder::new),
      cell(
          StringBuffer.class,
          StringBuffer::toString,
          (it, text) -> it.replace(0, it.length(), text),
          StringBuffer::new),
      cell(
          BitSet.class,
          BitSet::toLongArray,
          (it, bits) -> {
            it.clear();
            it.or(BitSet.valueOf(bits));
          },
          BitSet::valueOf),
      cell(Date.class, it -> (Date) it.clone(), Contents::setDate, saved -> (Date) saved.clone()),
      cell(
          Calendar.class,
          it -> (Calendar) it.clone(),
          (it, saved) -> {
            it.setTimeZone(saved.getTimeZone());
            it.setTimeInMillis(saved.getTimeInMillis());
          },
          saved -> (Calendar) saved.clone()),
      cell(ByteBuffer.class, Contents::copyOf, Contents::setBuffer, Contents::copyOf));

  /** Returns the contents of the objects of a class of the JDK, or null if they never change. */
  static @Nullable Contents of(Class<?> type) {
    if (type.isArray()) {
      return type.getComponentType().isPrimitive() ? ofPrimitives() : ofArray();
    } else if (type == Optional.class) {
      return new Contents(
          1,
          it -> new Object[] {((Optional<?>) it).orElse(null)},
          null,
          (like, parts) -> Optional.ofNullable(parts[0]));
    } else if (AtomicReference.class.isAssignableFrom(type)) {
      return new Contents(
          1,
          it -> new Object[] {((AtomicReference<?>) it).get()},
          (it, parts) -> ((AtomicReference<Object>) it).set(parts[0]),
          (like, parts) -> new AtomicReference<>(parts[0]));
    } else if (Map.Entry.class.isAssignableFrom(type)) {
      return ofEntry(type == AbstractMap.SimpleEntry.class);
    }
    return CELLS.stream()
        .filter(cell -> cell.getKey().isAssignableFrom(type))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(null);
  }

  private static <T, V> Map.Entry<Class<?>, Contents> cell(
      Class<T> type, Function<T, V> get, BiConsumer<T, V> set, @Nullable Function<V, T> create) {
    return Map.entry(
        type,
        new Contents(
            0,
            it -> new Object[] {get.apply((T) it)},
            (it, parts) -> set.accept((T) it, (V) parts[0]),
            (like, parts) -> create == null ? like : create.apply((V) parts[0])));
  }

  /** A {@code Timestamp} has nanoseconds, and this module does not require {@code java.sql}. */
  private static void setDate(Date date, Date saved) {
    date.setTime(saved.getTime());
    try {
      date.getClass()
          .getMethod("setNanos", int.class)
          .invoke(date, saved.toInstant().getNano());
    } catch (ReflectiveOperationException | UnsupportedOperationException noTimestamp) {
      // The milliseconds are all that it has.
    }
  }

  private static ByteBuffer copyOf(ByteBuffer buffer) {
    ByteBuffer copy = ByteBuffer.allocate(buffer.capacity());
    setBuffer(copy, buffer);
    return copy;
  }

  private static void setBuffer(ByteBuffer buffer, ByteBuffer saved) {
    if (!buffer.isReadOnly()) {
      buffer.clear().put(saved.duplicate().clear());
    }
    buffer.limit(saved.limit()).position(saved.position());
  }

  @SuppressWarnings("SuspiciousSystemArraycopy")
  private static Contents ofPrimitives() {
    UnaryOperator<Object> copy = array -> {
      Object other = Array.newInstance(array.getClass().getComponentType(), Array.getLength(array));
      System.arraycopy(array, 0, other, 0, Array.getLength(array));
      return other;
    };
    return new Contents(
        0,
        it -> new Object[] {copy.apply(it)},
        (it, parts) -> System.arraycopy(parts[0], 0, it, 0, Array.getLength(it)),
        (like, parts) -> copy.apply(parts[0]));
  }

  private static Contents ofArray() {
    return new Contents(
        1,
        it -> Arrays.copyOf((Object[]) it, ((Object[]) it).length, Object[].class),
        (it, parts) -> System.arraycopy(parts, 0, it, 0, parts.length),
        (like, parts) -> Arrays.copyOf(parts, parts.length, (Class<Object[]>) like.getClass()));
  }

  private static Contents ofEntry(boolean isMutable) {
    return new Contents(
        2,
        it -> new Object[] {((Map.Entry<?, ?>) it).getKey(), ((Map.Entry<?, ?>) it).getValue()},
        isMutable ? (it, parts) -> ((Map.Entry<Object, Object>) it).setValue(parts[1]) : null,
        (like, parts) -> isMutable
            ? new AbstractMap.SimpleEntry<>(parts[0], parts[1])
            : new AbstractMap.SimpleImmutableEntry<>(parts[0], parts[1]));
  }

  /** Returns the contents of a collection or a map. */
  static Contents ofContainer(boolean isMap, boolean isModifiable) {
    return new Contents(
        isMap ? 2 : 1,
        Contents::elementsOf,
        isModifiable ? Contents::refill : null,
        (like, parts) -> fill(emptyLike(like), parts));
  }

  /** Returns the elements of a collection, or the keys and the values of a map in turn. */
  static Object[] elementsOf(Object container) {
    if (!(container instanceof Map<?, ?> map)) {
      return ((Collection<?>) container).toArray(new Object[0]);
    }
    List<Object> parts = new ArrayList<>(2 * map.size());
    map.forEach((key, value) -> Collections.addAll(parts, key, value));
    return parts.toArray();
  }

  /** Replaces the content of a collection or a map by the result of {@link #elementsOf}. */
  static void refill(Object container, Object[] parts) {
    if (container instanceof List<?> list && list.size() == parts.length) {
      Iterator<Object> next = Arrays.asList(parts).iterator();
      ((List<Object>) list).replaceAll(old -> next.next()); // The list may have a fixed size.
      return;
    }
    (container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container).clear();
    fill(container, parts);
  }

  /** Adds the result of {@link #elementsOf} to a collection or a map, and returns that. */
  static Object fill(Object container, Object[] parts) {
    if (container instanceof Map) {
      for (int i = 0; i < parts.length; i += 2) {
        ((Map<Object, Object>) container).put(parts[i], parts[i + 1]);
      }
    } else {
      ((Collection<Object>) container).addAll(Arrays.asList(parts));
    }
    return container;
  }

  /** Returns an empty container that fits the field of another one, and keeps the same order. */
  private static Object emptyLike(Object like) {
    Comparator<Object> order = (Comparator<Object>) CollectionBehaviour.comparatorOf(like);
    if (like instanceof EnumMap<?, ?> || like instanceof EnumSet<?>) {
      Object copy = like instanceof EnumMap<?, ?> map ? map.clone() : ((EnumSet<?>) like).clone();
      refill(copy, new Object[0]);
      return copy;
    } else if (order == null && !CollectionBehaviour.isHashTable(like)) {
      try {
        return ClassUtil.createInstance(like.getClass(), !JdkValues.isOfJdk(like.getClass()));
      } catch (RuntimeException wrapperOrView) {
        // Such a class is never the type of a field.
      }
    }
    if (like instanceof SortedMap || like instanceof SortedSet) {
      return like instanceof Map ? new TreeMap<>(order) : new TreeSet<>(order);
    } else if (like instanceof ConcurrentMap || like instanceof Hashtable) {
      return like instanceof Hashtable ? new Hashtable<>() : new ConcurrentHashMap<>();
    } else if (like instanceof Map || like instanceof Set) {
      return like instanceof Map ? new LinkedHashMap<>() : new LinkedHashSet<>();
    }
    return like instanceof PriorityQueue ? new PriorityQueue<>(order) : new LinkedList<>();
  }
}
