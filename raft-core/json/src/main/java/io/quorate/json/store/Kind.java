// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The classes of the JDK that can be tracked. */
public enum Kind {
  ARRAY_LIST(ArrayList.class, ListView.class),
  LINKED_LIST(LinkedList.class, DequeView.class),
  ARRAY_DEQUE(ArrayDeque.class, DequeView.class),
  HEAP(PriorityQueue.class, HeapView.class),
  TREE_MAP(TreeMap.class, SortedView.class),
  TREE_SET(TreeSet.class, SortedKeyView.class),
  LINKED_MAP(LinkedHashMap.class, LinkedMapView.class),
  LINKED_SET(LinkedHashSet.class, LinkedSetView.class),
  HASH_MAP(HashMap.class, TableMapView.class),
  HASH_SET(HashSet.class, TableSetView.class),
  CONCURRENT_MAP(ConcurrentHashMap.class, TableMapView.class);

  final Class<?> type;
  final Class<?> view;

  Kind(Class<?> type, Class<?> view) {
    this.type = type;
    this.view = view;
  }

  /** Returns the kind of exactly this class, or null if it has none on this JDK. */
  public static @Nullable Kind of(Class<?> type) {
    for (Kind kind : values()) {
      if (kind.type == type) {
        return Shells.exists(kind) ? kind : null;
      }
    }
    return null;
  }

  /** Returns the class of the JDK. */
  public Class<?> type() {
    return type;
  }

  /** Returns whether the collection has both keys and values. */
  public boolean isMap() {
    return this == TREE_MAP || this == LINKED_MAP || this == HASH_MAP || this == CONCURRENT_MAP;
  }

  /** Returns whether the elements decide their own places, as keys do. */
  public boolean hasKeys() {
    return this != ARRAY_LIST && this != LINKED_LIST && this != ARRAY_DEQUE;
  }

  /** Returns whether the content stays in a hash table of the JDK, with that table's order. */
  public boolean isTable() {
    return this == HASH_MAP || this == HASH_SET || this == CONCURRENT_MAP;
  }

  boolean hasPairs() {
    return hasKeys() && this != HEAP;
  }

  /** Returns whether the hash code of a key decides where it is found. */
  public boolean isHashed() {
    return hasPairs() && !isSorted();
  }

  /** Returns whether the keys are in their natural order, or in that of a comparator. */
  public boolean isSorted() {
    return this == TREE_MAP || this == TREE_SET;
  }
}
