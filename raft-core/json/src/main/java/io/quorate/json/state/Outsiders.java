// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.CollectionBehaviour;
import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.JdkValues;
import io.quorate.json.format.Layout;
import io.quorate.json.format.Reflection;
import java.lang.reflect.Modifier;
import java.security.ProtectionDomain;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects that the application hands to a state from outside, such as settings, beans, loggers
 * and queues. Other threads may use them, so nothing here looks into them.
 *
 * <p>Such an object is told from one of the state's own by its being the same in two states.
 */
@SuppressWarnings("ReferenceEquality")
final class Outsiders {
  private final Set<Object> all = Collections.newSetFromMap(new IdentityHashMap<>());
  private final ProtectionDomain application;

  Outsiders(Class<?> state) {
    application = state.getProtectionDomain();
  }

  boolean contains(Object value) {
    return !all.isEmpty() && all.contains(value);
  }

  /** Returns whether a class in a transient field is made for other threads, as a cache may be. */
  boolean isOfOtherThreads(Class<?> type) {
    if (JdkValues.isOfJdk(type)) {
      return Queue.class.isAssignableFrom(type)
          && type.getPackageName().equals("java.util.concurrent");
    }
    // Kotlin's "by lazy" has a volatile field, but its value belongs to the state.
    return type.getProtectionDomain() != application
        && !type.getPackageName().equals("kotlin")
        && Reflection.hierarchy(type)
            .takeWhile(each -> !JdkValues.isOfJdk(each))
            .flatMap(each -> Stream.of(each.getDeclaredFields()))
            .anyMatch(field -> Modifier.isVolatile(field.getModifiers())
                && !Modifier.isStatic(field.getModifiers()));
  }

  /** Adds what two independent states, or parts of them, have in common. */
  void addCommon(Object one, Object other) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Object[]> open = new ArrayDeque<>();
    open.add(new Object[] {one, other});
    while (!open.isEmpty()) {
      Object[] pair = open.pop();
      Shape shape = Shape.of(pair[0]);
      if (shape.isValue || contains(pair[0]) || isOfOtherThreads(pair[0].getClass())) {
        continue;
      }
      if (pair[0] == pair[1]) {
        add(pair[0]);
      } else if (seen.add(pair[0]) && !Shape.of(pair[1]).isValue) {
        addPairs(pair[0], pair[1], open);
      }
    }
  }

  private static void addPairs(Object one, Object other, Deque<Object[]> open) {
    if (CollectionUnwrapper.isWrapper(one.getClass())
        && CollectionUnwrapper.isWrapper(other.getClass())) {
      open.add(new Object[] {
        CollectionUnwrapper.unwrap(one).collection(),
        CollectionUnwrapper.unwrap(other).collection()
      });
      return;
    }
    @Nullable Object[] ones = Shape.of(one).read(one);
    // The other state may be large.
    @Nullable Object[] others = ones.length == 0 ? ones : Shape.of(other).read(other);
    for (int i = 0; i < Math.min(Shape.of(one).childrenOf(ones), others.length); i++) {
      if (ones[i] != null && others[i] != null) {
        open.add(new Object[] {ones[i], others[i]});
      }
    }
  }

  private void add(Object value) {
    // An empty constant of the JDK is the same everywhere, also in stored fields.
    if (!CollectionBehaviour.isUnmodifiable(value.getClass())
        || CollectionUnwrapper.isWrapper(value.getClass())
        || Contents.elementsOf(value).length > 0) {
      all.add(value);
    }
  }

  /** Adds what the initializers of a class put into its transient fields from static ones. */
  void addInitializersOf(Form form) {
    try {
      Object one =
          form.layout().kind == Layout.Kind.OBJECT ? form.layout().binding().createBlank() : null;
      if (one != null) {
        addCommon(one, requireNonNull(form.layout().binding().createBlank()));
      }
    } catch (IllegalArgumentException _) {
      // No restore can create such an object either.
    }
  }

  /** Adds what a setup has captured, which it may hand to objects that no empty state has. */
  void addCapturedBy(Object setup) {
    for (Object captured : partsOf(setup)) {
      add(captured);
      // A lambda in a method of a bean captures only the bean.
      partsOf(captured).forEach(this::add);
    }
  }

  private static List<Object> partsOf(Object value) {
    return Stream.of(Shape.of(value).fields)
        .map(field -> Reflection.read(field, value))
        .filter(part -> !Shape.of(part).isValue)
        .toList();
  }
}
