// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.json.store.Store;
import io.quorate.json.store.Tracked;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a collection or a map does with its next element. JSON has only the present elements, and a
 * restore takes the class from the declared type.
 *
 * @param capacity the most elements of a bounded queue, or 0
 * @param isTracked whether the collection is part of a typed state
 */
public record CollectionBehaviour(
    Class<?> type,
    Order order,
    @Nullable Comparator<?> comparator,
    long capacity,
    boolean isTracked) {
  /** The order of the elements. All but the first two belong to sets and maps. */
  public enum Order {
    SEQUENCE,
    HEAP,
    /** The program must not depend on the order. */
    ANY,
    INSERTION,
    ACCESS,
    SORTED,
    /** The content depends on the identities of the keys. */
    IDENTITY
  }

  static final String KOTLIN_DEQUE = "kotlin.collections.ArrayDeque";

  /** The classes that a class with the same order can replace. */
  private static final Set<String> PLAIN = Set.of(
      "java.util.ArrayDeque",
      "java.util.ArrayList",
      "java.util.Arrays$ArrayList",
      "java.util.HashMap",
      "java.util.HashSet",
      "java.util.Hashtable",
      "java.util.LinkedHashMap",
      "java.util.LinkedHashSet",
      "java.util.LinkedList",
      "java.util.Stack",
      "java.util.TreeMap",
      "java.util.TreeSet",
      "java.util.Vector",
      "java.util.concurrent.ConcurrentHashMap",
      "java.util.concurrent.ConcurrentHashMap$KeySetView",
      "java.util.concurrent.ConcurrentLinkedDeque",
      "java.util.concurrent.ConcurrentLinkedQueue",
      "java.util.concurrent.ConcurrentSkipListMap",
      "java.util.concurrent.ConcurrentSkipListSet",
      "java.util.concurrent.CopyOnWriteArrayList",
      "java.util.concurrent.CopyOnWriteArraySet",
      "java.util.concurrent.LinkedBlockingDeque",
      "java.util.concurrent.LinkedBlockingQueue",
      KOTLIN_DEQUE);

  private static final ClassValue<Boolean> UNMODIFIABLE = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))
          && type.getName()
              .matches("java\\.util\\.ImmutableCollections\\$.*"
                  + "|java\\.util\\.Collections\\$(Unmodifiable|Empty|Singleton|Copies).*"
                  + "|kotlin\\.collections\\.(Empty.*|builders\\..*)"
                  + "|com\\.google\\.common\\.collect\\.\\w*Immutable(List|Set|Map|BiMap).*");
    }
  };

  private static final ClassValue<Boolean> HASH_TABLES = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      String base = Reflection.hierarchy(type)
          .filter(each -> JdkValues.isOfJdk(each) && !Store.isOwn(each))
          .findFirst()
          .orElseThrow()
          .getName();
      return base.matches("java\\.util\\.(concurrent\\.)?"
          + "((Concurrent|Identity|Weak)?HashMap|Hashtable|HashSet|Properties)(\\$(Key|Entry)Set(View)?)?"
          + "|java\\.util\\.ImmutableCollections\\$(Set|Map).*");
    }
  };

  static CollectionBehaviour of(Object value) {
    if (CollectionUnwrapper.isSetFromMap(value.getClass())) {
      Object map = CollectionUnwrapper.unwrap(value).collection();
      if (map instanceof Map) {
        return of(map);
      }
    }
    Comparator<?> comparator = comparatorOf(value);
    return new CollectionBehaviour(
        classOf(value),
        orderOf(value),
        Comparator.naturalOrder().equals(comparator) ? null : comparator,
        capacityOf(value),
        value instanceof Tracked);
  }

  /** Returns the behaviour that a conversion must keep, which a wrapper's comparator is part of. */
  static CollectionBehaviour beforeConversion(Object value) {
    if (!CollectionUnwrapper.isWrapper(value.getClass())) {
      return of(value);
    }
    CollectionUnwrapper.Content content = CollectionUnwrapper.unwrap(value);
    return of(
        content.isReadOnly() && !hasComparator(content.collection())
            ? value
            : content.collection());
  }

  /** Returns the class of a collection as the application knows it. */
  static Class<?> classOf(Object value) {
    return value instanceof Tracked
        ? value.getClass().getSuperclass()
        : withoutInitializer(value.getClass());
  }

  /**
   * Returns what counts of a collection that is sent: its comparator, and the kind of its order.
   * Its receiver gets a copy, so the rest does not matter.
   */
  static CollectionBehaviour inTransit(Object value) {
    Object inner = CollectionUnwrapper.innermost(value);
    Order ordered = isHeap(inner) ? Order.HEAP : Order.SEQUENCE;
    return new CollectionBehaviour(
        classOf(value),
        isHashTable(inner) ? Order.ANY : ordered,
        hasComparator(inner) ? comparatorOf(inner) : null,
        0,
        inner instanceof Tracked);
  }

  /** Returns whether the order of a set or a map is an accident of its hash codes. */
  public static boolean isHashTable(Object value) {
    Object inner = CollectionUnwrapper.innermost(value);
    return HASH_TABLES.get(inner.getClass());
  }

  /**
   * An anonymous class without fields and methods only fills the object of the class that it
   * extends.
   */
  static Class<?> withoutInitializer(Class<?> type) {
    boolean isInitializer = !JdkValues.isOfJdk(type)
        && type.isAnonymousClass()
        && Layout.storedFields(type).stream().noneMatch(field -> field.getDeclaringClass() == type)
        && Stream.of(type.getDeclaredMethods()).allMatch(Method::isSynthetic);
    return isInitializer ? type.getSuperclass() : type;
  }

  /** Returns whether the collections of a class reject every change. */
  public static boolean isUnmodifiable(Class<?> type) {
    return UNMODIFIABLE.get(type);
  }

  /** Returns whether a collection is a list or a queue that keeps its elements where they are. */
  static boolean isSequence(Object collection) {
    return !(collection instanceof Set || isHeap(collection));
  }

  private static boolean isHeap(Object value) {
    return value instanceof PriorityQueue || value instanceof PriorityBlockingQueue;
  }

  /** Returns whether a collection shows a part of another, like the keys of a map. */
  public static boolean isView(Object value) {
    if (value instanceof ConcurrentHashMap.KeySetView<?, ?> keys) {
      return keys.getMappedValue() == null; // The result of newKeySet() has the same class.
    }
    return isViewClass(value.getClass()) || (Store.isView(value) && !(value instanceof Tracked));
  }

  /** Returns whether all collections of a class are such views. */
  public static boolean isViewClass(Class<?> type) {
    return JdkValues.isOfJdk(type)
        && !Serializable.class.isAssignableFrom(type)
        && !isUnmodifiable(type)
        && (type.isMemberClass() || Store.isOwnView(type));
  }

  private static Order orderOf(Object value) {
    if (value instanceof LinkedHashMap<?, ?> map) {
      return hasAccessOrder(map) ? Order.ACCESS : Order.INSERTION;
    } else if (value instanceof LinkedHashSet || value instanceof CopyOnWriteArraySet) {
      return Order.INSERTION;
    } else if (value instanceof SortedSet
        || value instanceof SortedMap
        || value instanceof EnumSet
        || value instanceof EnumMap) {
      return Order.SORTED;
    } else if (value instanceof IdentityHashMap || value instanceof WeakHashMap) {
      return Order.IDENTITY;
    } else if (value instanceof Set || value instanceof Map) {
      return Order.ANY;
    }
    return isHeap(value) ? Order.HEAP : Order.SEQUENCE;
  }

  /** Returns whether a collection moves each entry that is read to its end. */
  public static boolean hasAccessOrder(Object collection) {
    return collection instanceof LinkedHashMap<?, ?> map && movesOnAccess(map);
  }

  /** No method tells the order, so this one tries it on a clone. */
  @SuppressWarnings({"unchecked", "NonApiType"})
  private static boolean movesOnAccess(LinkedHashMap<?, ?> map) {
    if (map instanceof Tracked) {
      return false;
    }
    Map<Object, Object> clone = (Map<Object, Object>) map.clone();
    if (clone.size() < 2) {
      if (map.getClass() != LinkedHashMap.class) {
        return false; // A subclass may refuse foreign keys. Its constructor chooses the order.
      }
      clone.put(Order.ACCESS, "");
      clone.put(Order.INSERTION, "");
    }
    Object first = clone.keySet().iterator().next();
    var _ = clone.get(first);
    return !Objects.equals(first, clone.keySet().iterator().next());
  }

  private static boolean hasComparator(Object value) {
    Comparator<?> comparator = comparatorOf(value);
    return comparator != null && !Comparator.naturalOrder().equals(comparator);
  }

  /** Returns the comparator of a sorted collection or a heap, or null. */
  public static @Nullable Comparator<?> comparatorOf(Object value) {
    if (value instanceof SortedSet<?> set) {
      return set.comparator();
    } else if (value instanceof SortedMap<?, ?> map) {
      return map.comparator();
    } else if (value instanceof PriorityQueue<?> queue) {
      return queue.comparator();
    }
    return value instanceof PriorityBlockingQueue<?> queue ? queue.comparator() : null;
  }

  private static long capacityOf(Object value) {
    long capacity = value instanceof BlockingQueue<?> queue
        ? (long) queue.size() + queue.remainingCapacity()
        : 0;
    return capacity < Integer.MAX_VALUE ? capacity : 0;
  }

  /**
   * A view of keys or elements gets this far only if the application allows all sharing. The
   * reversed view of a tracked map or set is never replaced, because logs depend on that verdict.
   */
  private boolean isReplaceable() {
    return PLAIN.contains(type.getName())
        || isUnmodifiable(type)
        || (isViewClass(type) && !Store.isReversedView(type));
  }

  /** Returns whether this is a result of {@code reversed()}, {@code sequencedKeySet()} or so. */
  private boolean isSequencedView() {
    return Store.isReversedView(type)
        || type.getName().matches("java\\.util\\.(.*Reverse|SequencedMap\\$).*");
  }

  /**
   * Returns what a restored collection does differently and the remedy, or null.
   *
   * @param declared the declared type of both
   */
  @Nullable
  String lossIn(CollectionBehaviour restored, DeclaredType declared) {
    if (order == Order.IDENTITY) {
      return "its keys lose their identities. Use a HashMap.";
    } else if (order == Order.ACCESS && restored.order != order) {
      return "it loses its access order. Use the order of insertion, and remove and put an entry to"
          + " move it to the end.";
    } else if (!isAlike(comparator, restored.comparator)) {
      return "it loses its comparator. Use the natural order, with elements that are Comparable.";
    } else if (capacity != restored.capacity) {
      return "it loses its capacity. Use an ArrayDeque, and check its size in apply.";
    }
    boolean isKept = type == restored.type
        ? order == restored.order
        : isReplaceable() && restored.isReplaceable() && allows(restored, declared);
    if (isKept) {
      return null;
    }
    return isSequencedView()
        ? "it is a view of another collection, and comes back as a copy. Store a copy, as in new "
            + restored.type.getSimpleName() + "<>(view)."
        : "a " + type.getName() + " comes back as a " + restored.type.getName()
            + ". Declare its exact class, or copy it into a plain collection of the declared type.";
  }

  /**
   * Returns whether a restore converts what a constructor has made into this tracked collection.
   */
  boolean isConversionOf(CollectionBehaviour made) {
    return isTracked
        && !made.isTracked
        && made.isReplaceable()
        && isAlike(comparator, made.comparator)
        && (order == made.order || (order == Order.INSERTION && made.order == Order.ANY));
  }

  /** Returns what the receiver's copy of a collection lacks and the remedy, or null. */
  @Nullable
  String lossInTransit(CollectionBehaviour copy, int size, DeclaredType declared) {
    if (!isAlike(comparator, copy.comparator)) {
      return "it loses its comparator. To keep the order, copy it into an ArrayList, a"
          + " LinkedHashSet or a LinkedHashMap, and declare a List, a Set or a Map.";
    } else if (order != Order.ANY && copy.order == Order.ANY && size > 1 && !isTracked) {
      // A state keeps each hash table in an order, which nobody has asked for.
      return "it loses its order in a " + copy.type.getName() + ". Declare a Set or a Map.";
    } else if (order == Order.HEAP
        && copy.order != Order.HEAP
        && size > 1
        && declared.javaType().isTypeOrSubTypeOf(Queue.class)) {
      return "it loses its priorities in a " + copy.type.getName() + ". Declare a PriorityQueue.";
    }
    // A subclass of a class such as ArrayList has its fields beside the elements.
    boolean hasMore = type != copy.type
        && !Layout.storedFields(type).isEmpty()
        && Reflection.hierarchy(type)
            .anyMatch(each -> JdkValues.isOfJdk(each) && PLAIN.contains(each.getName()));
    boolean isEqual = !declared.is(Object.class)
        || List.class.isAssignableFrom(type)
        || Map.class.isAssignableFrom(type);
    return hasMore || !isEqual
        ? "a " + type.getName() + " comes back as a " + copy.type.getName()
            + ". Declare a List, a Set or a Map, and keep other data in fields beside it."
        : null;
  }

  private boolean allows(CollectionBehaviour restored, DeclaredType declared) {
    if (isUnmodifiable(restored.type) && !isUnmodifiable(type)) {
      return false;
    } else if (order == Order.ANY) {
      return restored.order == Order.ANY
          || restored.order == Order.INSERTION
          // Nobody can add a duplicate to an unmodifiable set.
          || (restored.order == Order.SEQUENCE
              && isUnmodifiable(type)
              && declared.isAnyCollection());
    }
    return order == restored.order;
  }

  /** The constructor of a subclass creates its comparator anew. */
  private static boolean isAlike(@Nullable Comparator<?> one, @Nullable Comparator<?> other) {
    return (one == null || other == null)
        ? one == null && other == null
        : one.getClass() == other.getClass();
  }
}
