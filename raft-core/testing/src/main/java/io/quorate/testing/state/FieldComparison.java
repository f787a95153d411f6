// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import io.quorate.WatchKeys;
import io.quorate.model.Bytes;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A comparison of two objects by reflection, which finds the first field that differs. It ignores
 * static and transient fields, and the order of maps and sets.
 *
 * <p>If the fields differ, a second pass excuses caches and the insides of {@link Libraries}. It
 * does not trust the application's own {@code equals}, because an entity often compares only its
 * id.
 */
public final class FieldComparison {
  private static final int MAX_DEPTH = 200;
  private static final int MAX_TEXT = 200;

  private final Set<Field> ignored = new HashSet<>();
  private final Set<String> unreadable = new TreeSet<>();

  /** Pairs that are equal or being compared, so that cycles end. */
  private final IdentityHashMap<Object, Object> pairs = new IdentityHashMap<>();

  private final Deque<Field> fields = new ArrayDeque<>();
  private final Libraries libraries;
  private int depth;

  /** The first pass has found a difference. An excuse there could match the wrong set elements. */
  private boolean isExcusing;

  /** The comparison is below an object of a library, which is judged as a whole. */
  private boolean isInLibrary;

  public FieldComparison() {
    this(FieldComparison.class);
  }

  /** Creates a comparison for the application that has this class. */
  FieldComparison(Class<?> application) {
    libraries = new Libraries(application);
  }

  /**
   * A place at which two objects differ.
   *
   * @param path such as {@code jobs[7].owner}, or empty for the objects themselves
   * @param field the last field on the path
   */
  public record Difference(String path, @Nullable Field field, String first, String second) {
    private Difference below(String step) {
      return new Difference(
          step + (path.isEmpty() || path.startsWith("[") ? "" : ".") + path, field, first, second);
    }

    @Override
    public String toString() {
      return (path.isEmpty() ? "the value" : path) + " is " + second + " instead of " + first;
    }
  }

  /** Returns the first difference, if there is one. */
  public Optional<Difference> between(@Nullable Object first, @Nullable Object second) {
    Set<String> noted = Set.copyOf(unreadable);
    isExcusing = false;
    pairs.clear();
    if (compare(first, second).isEmpty()) {
      return Optional.empty();
    }
    unreadable.retainAll(noted);
    isExcusing = true;
    pairs.clear();
    return compare(first, second);
  }

  void ignore(Field field) {
    ignored.add(field);
  }

  Set<Field> ignored() {
    return ignored;
  }

  /** Returns the fields whose content could not be read so far. */
  Set<String> unreadable() {
    return unreadable;
  }

  static String nameOf(@Nullable Field field) {
    return field == null
        ? "the result"
        : field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }

  private Optional<Difference> compare(@Nullable Object a, @Nullable Object b) {
    if (a == null || b == null) {
      // A mapper or a statement may be created at its first use.
      Object present = a == null ? b : a;
      return present != null && isExcusable(present) && isTool(present)
          ? skipLibrary(present)
          : byEquals(a, b);
    }
    if (a == b || pairs.get(a) == b) {
      return Optional.empty();
    }
    if (depth == MAX_DEPTH) {
      return skip("is nested too deeply");
    }
    pairs.put(a, b);
    depth++;
    Optional<Difference> found;
    try {
      found = byType(a, b);
    } catch (RuntimeException | LinkageError e) {
      found = skip("cannot be read: " + e.getClass().getName());
    }
    depth--;
    found.ifPresent(_ -> pairs.remove(a));
    return found;
  }

  private Optional<Difference> byType(Object a, Object b) {
    Class<?> type = a.getClass();
    if (a instanceof Map<?, ?> one && b instanceof Map<?, ?> other) {
      return byKey(one, other).or(() -> noteRest(one, one.keySet(), other.keySet()));
    } else if (a instanceof Collection<?> one && b instanceof Collection<?> other) {
      Optional<Difference> found = isOrdered(one) && isOrdered(other)
          ? inOrder(one.toArray(), other.toArray())
          : inAnyOrder(one, other);
      return found.or(() -> noteRest(one, one, other));
    } else if (a instanceof Map.Entry<?, ?> one && b instanceof Map.Entry<?, ?> other) {
      return compare(one.getKey(), other.getKey())
          .or(() -> compare(one.getValue(), other.getValue()));
    } else if (a instanceof Optional<?> one && b instanceof Optional<?> other) {
      return compare(one.orElse(null), other.orElse(null));
    } else if (a instanceof AtomicReference<?> one && b instanceof AtomicReference<?> other) {
      return compare(one.get(), other.get());
    } else if (a instanceof Bytes one && b instanceof Bytes other) {
      return compare(one.toByteArray(), other.toByteArray());
    } else if (a instanceof Enum || a instanceof Class) {
      return byEquals(a, b);
    } else if (type == Object.class || a instanceof WatchKeys) {
      return Optional.empty();
    } else if (type.isHidden() || Proxy.isProxyClass(type)) {
      return skip("is a lambda or a proxy");
    } else if (type != b.getClass()) {
      return a.equals(b)
          ? Optional.empty()
          : differ("a " + type.getName(), "a " + b.getClass().getName());
    } else if (type.isArray()) {
      return type.componentType().isPrimitive() && Objects.deepEquals(a, b)
          ? Optional.empty()
          : inOrder(a, b);
    }
    if (isOfJdk(type) || (isExcusing && Libraries.isOfProtobuf(type) && hasEquals(a))) {
      return asValue(a, b);
    }
    if (isExcusing && !isInLibrary) {
      fillHashCaches(a, b);
    }
    return isExcusable(a) ? inLibrary(a, b) : byFields(a, b);
  }

  private static void fillHashCaches(Object a, Object b) {
    try {
      var _ = Objects.hash(a, b);
    } catch (RuntimeException | StackOverflowError _) {
      // An object that is never hashed may be part of a cycle. Its fields still count.
    }
  }

  private boolean isExcusable(Object value) {
    return isExcusing
        && !isInLibrary
        && (libraries.contain(value.getClass()) || Libraries.isOfProtobuf(value.getClass()));
  }

  /** Returns whether an object of a library is no value, but a mapper, a connection or the like. */
  private static boolean isTool(Object value) {
    return value instanceof AutoCloseable || !hasEquals(value);
  }

  /** Keeps a difference only if equals confirms it, or if it is in a field of the application. */
  private Optional<Difference> inLibrary(Object a, Object b) {
    Set<String> noted = Set.copyOf(unreadable);
    Optional<Difference> found;
    isInLibrary = true;
    try {
      found = byFields(a, b);
    } finally {
      isInLibrary = false;
    }
    Field field = found.map(Difference::field).orElse(null);
    if (field == null
        || (!isTool(a) && (!libraries.contain(field.getDeclaringClass()) || !a.equals(b)))) {
      return found;
    }
    unreadable.retainAll(noted);
    return skipLibrary(a);
  }

  private Optional<Difference> skipLibrary(Object value) {
    return skip("differs in a " + value.getClass().getName() + ", whose fields may be no state");
  }

  private static boolean hasEquals(Object value) {
    return Arrays.stream(value.getClass().getMethods())
        .anyMatch(method ->
            method.getName().equals("equals") && method.getDeclaringClass() != Object.class);
  }

  /** Notes what equal elements do not show of a map or a collection. */
  private Optional<Difference> noteRest(Object container, Collection<?> one, Collection<?> other) {
    if ((container instanceof LinkedHashMap || container instanceof LinkedHashSet)
        && inOrder(one.toArray(), other.toArray()).isPresent()) {
      return skip("has equal elements in another order");
    }
    return isOfJdk(container.getClass())
        ? Optional.empty()
        : skip("is a " + container.getClass().getName() + ", of which only the elements count");
  }

  private static boolean isOrdered(Collection<?> elements) {
    return elements instanceof List
        || (elements instanceof Queue
            && !(elements instanceof PriorityQueue || elements instanceof PriorityBlockingQueue));
  }

  /** The tracked collections of a typed state stand in for those of the JDK. */
  private static boolean isOfJdk(Class<?> type) {
    return type.getClassLoader() == null
        || type.getPackageName().equals("io.quorate.json.store")
        || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
  }

  private Optional<Difference> asValue(Object a, Object b) {
    if (a.equals(b)) {
      return Optional.empty();
    }
    if (a instanceof CharSequence
        || a.getClass().getPackageName().equals("java.util.concurrent.atomic")) {
      return byEquals(a.toString(), b.toString());
    }
    return hasEquals(a)
        ? differ(a, b)
        : skip("is a " + a.getClass().getName()
            + ", which has no equals and whose module is not open");
  }

  private Optional<Difference> byFields(Object a, Object b) {
    TypedProbe typed = JsonStateMachines.probeOf(a).orElse(null);
    if (typed != null) {
      return compare(typed.state(), JsonStateMachines.probeOf(b).orElseThrow().state())
          .map(difference -> difference.below("state"));
    }
    for (Class<?> type = a.getClass(); !isOfJdk(type); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!isState(field)) {
          continue;
        }
        if (!field.trySetAccessible()) {
          return asValue(a, b);
        }
        fields.push(field);
        Optional<Difference> found;
        try {
          found = compare(read(field, a), read(field, b));
        } finally {
          fields.pop();
        }
        if (found.isPresent()) {
          return found.map(difference -> difference.below(field.getName()));
        }
      }
    }
    return Optional.empty();
  }

  private boolean isState(Field field) {
    boolean isOfJson = JsonStateMachines.includes(field.getDeclaringClass());
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
        && !ignored.contains(field)
        && (!isOfJson || field.getName().equals("state"));
  }

  private static @Nullable Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private Optional<Difference> inOrder(Object array, Object other) {
    int size = Array.getLength(array);
    int otherSize = Array.getLength(other);
    for (int i = 0; i < Math.min(size, otherSize); i++) {
      Optional<Difference> found = compare(Array.get(array, i), Array.get(other, i));
      if (found.isPresent()) {
        return Optional.of(found.get().below("[" + i + "]"));
      }
    }
    return bySize(size, otherSize);
  }

  private Optional<Difference> byKey(Map<?, ?> one, Map<?, ?> other) {
    // A get would change a map that has an access order.
    Map<?, ?> values = new HashMap<>(other);
    if (values.size() != other.size() || !values.keySet().containsAll(one.keySet())) {
      return inAnyOrder(one.entrySet(), other.entrySet());
    }
    for (Map.Entry<?, ?> entry : one.entrySet()) {
      Optional<Difference> found = compare(entry.getValue(), values.get(entry.getKey()));
      if (found.isPresent()) {
        return found.map(difference -> difference.below("[" + textOf(entry.getKey()) + "]"));
      }
    }
    return bySize(one.size(), other.size());
  }

  private Optional<Difference> inAnyOrder(Collection<?> one, Collection<?> other) {
    if (one.size() != other.size()) {
      return bySize(one.size(), other.size());
    }
    // Equal hash codes bring most partners to the front, so the search is short.
    Deque<Optional<?>> left = byHash(other);
    for (Optional<?> element : byHash(one)) {
      Iterator<Optional<?>> candidates = left.iterator();
      Optional<Difference> nearest = compare(element, candidates.next());
      boolean isFound = nearest.isEmpty();
      while (!isFound && candidates.hasNext()) {
        isFound = compare(element, candidates.next()).isEmpty();
      }
      if (!isFound) {
        return nearest.map(difference -> difference.below("[an element]"));
      }
      candidates.remove();
    }
    return Optional.empty();
  }

  private static Deque<Optional<?>> byHash(Collection<?> elements) {
    return elements.stream()
        .<Optional<?>>map(Optional::ofNullable)
        .sorted(Comparator.comparingInt(Object::hashCode))
        .collect(Collectors.toCollection(ArrayDeque::new));
  }

  private Optional<Difference> bySize(int one, int other) {
    return byEquals(one, other).map(difference -> difference.below("size"));
  }

  private Optional<Difference> byEquals(@Nullable Object a, @Nullable Object b) {
    return Objects.equals(a, b) ? Optional.empty() : differ(a, b);
  }

  private Optional<Difference> differ(@Nullable Object a, @Nullable Object b) {
    return Optional.of(new Difference("", fields.peek(), textOf(a), textOf(b)));
  }

  private Optional<Difference> skip(String reason) {
    unreadable.add(nameOf(fields.peek()) + " " + reason);
    return Optional.empty();
  }

  /** Returns the beginning of the text of a value. */
  public static String textOf(@Nullable Object value) {
    String text;
    try {
      text = String.valueOf(value);
    } catch (RuntimeException _) {
      text = "a value whose toString fails"; // That must not hide a difference.
    }
    return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "..." : text;
  }
}
