// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** The twin of a restore under the current rules, in plain Java. */
@SuppressWarnings({"JavaUtilDate", "JdkObsolete", "unchecked", "UnnecessaryStringBuilder"})
final class DeepCopy {
  /** The copies of the records so far, or null if each place gets its own. */
  private final Map<Object, Object> records;

  DeepCopy(boolean keepsSharing) {
    records = keepsSharing ? new IdentityHashMap<>() : null;
  }

  Object of(Object value) {
    if (records != null && value instanceof Record && !records.containsKey(value)) {
      records.put(value, copyOf(value));
    }
    return records != null && value instanceof Record ? records.get(value) : copyOf(value);
  }

  private Object copyOf(Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> copy = (Map<Object, Object>) emptyLike(map);
      inOrder(map.keySet(), map).forEach(key -> copy.put(key, of(map.get(key))));
      return copy;
    } else if (value instanceof Collection<?> all) {
      Collection<Object> copy = (Collection<Object>) emptyLike(all);
      inOrder(all, all).forEach(element -> copy.add(of(element)));
      return copy;
    } else if (value instanceof Optional<?> optional) {
      return optional.map(this::of);
    } else if (value instanceof Object[] array) {
      Object[] copy = array.clone();
      Arrays.setAll(copy, i -> of(array[i]));
      return copy;
    } else if (value instanceof long[] numbers) {
      return numbers.clone();
    } else if (value instanceof byte[] bytes) {
      return bytes.clone();
    } else if (value instanceof Date date) {
      return date.clone();
    } else if (value instanceof AtomicLong counter) {
      return new AtomicLong(counter.get());
    } else if (value instanceof StringBuilder text) {
      return new StringBuilder(text);
    }
    return value == null || value instanceof Enum || value.getClass().getClassLoader() == null
        ? value
        : ofFields(value);
  }

  private static Stream<?> inOrder(Collection<?> keys, Object container) {
    boolean isHashed = container.getClass() == HashMap.class
        || container.getClass() == HashSet.class
        || container.getClass().getName().matches(".*ImmutableCollections\\$(Map|Set).*");
    return isHashed ? keys.stream().sorted(Comparator.comparing(String::valueOf)) : keys.stream();
  }

  private static Object emptyLike(Object container) {
    if (container instanceof EnumMap) {
      return new EnumMap<>(Color.class);
    } else if (container instanceof TreeMap || container instanceof TreeSet) {
      return container instanceof Map ? new TreeMap<>() : new TreeSet<>();
    } else if (container instanceof Map) {
      return container instanceof ConcurrentHashMap
          ? new ConcurrentHashMap<>()
          : new LinkedHashMap<>();
    } else if (container instanceof Queue) {
      return container instanceof Deque ? new LinkedList<>() : new PriorityQueue<>();
    }
    return container instanceof Set
        ? new LinkedHashSet<>()
        : container instanceof Vector ? new Vector<>() : new ArrayList<>();
  }

  private Object ofFields(Object value) {
    List<Field> fields = Stream.of(value.getClass().getDeclaredFields())
        .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
        .toList();
    try {
      List<Object> parts = new ArrayList<>();
      for (Field field : fields) {
        field.setAccessible(true);
        parts.add(of(field.get(value)));
      }
      Constructor<?> constructor = value.getClass().getDeclaredConstructors()[0];
      if (value instanceof Record) {
        return constructor.newInstance(parts.toArray());
      }
      Object copy = constructor.newInstance();
      for (int i = 0; i < parts.size(); i++) {
        fields.get(i).set(copy, parts.get(i));
      }
      return copy;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
