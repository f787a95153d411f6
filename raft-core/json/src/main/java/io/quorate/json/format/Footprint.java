// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.CodeSource;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A hash of a state with its transient fields, which tells whether that very object has changed.
 *
 * <p>The walk enters collections, and the classes from the jar or folder of the state. Any other
 * object counts only by its identity, because a registry of meters or a pool changes at any time.
 */
public final class Footprint {
  private final @Nullable CodeSource application;
  private final Map<Class<?>, List<Field>> fields = new HashMap<>();
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> open = new ArrayDeque<>();
  private long hash;

  private Footprint(Class<?> state) {
    application = state.getProtectionDomain().getCodeSource();
  }

  /** Returns the footprint of a state. */
  public static long of(Object state) {
    Footprint walk = new Footprint(state.getClass());
    walk.add(state);
    while (!walk.open.isEmpty()) {
      walk.enter(walk.open.pop());
    }
    return walk.hash;
  }

  /**
   * Fails if a copy of a state has a thread pool or another resource of its own. Nobody closes a
   * copy, so each failed command would leak one.
   */
  public static void requireSameResources(Object state, Object copy) {
    for (Field field : new Footprint(state.getClass()).fieldsOf(state.getClass())) {
      Object own = Reflection.read(field, copy);
      if ((own instanceof Executor || own instanceof Timer || own instanceof AutoCloseable)
          && !(own instanceof ByteArrayOutputStream || own instanceof StringWriter)
          && own != Reflection.read(field, state)) {
        throw new IllegalStateException("each copy of the state would have its own "
            + field.getName() + ". Create it once, and hand it in with withSetup.");
      }
    }
  }

  private void add(@Nullable Object value) {
    boolean isValue = value == null || JdkValues.isImmutable(value.getClass());
    hash =
        hash * 1_000_003 + 1 + (isValue ? Objects.hashCode(value) : System.identityHashCode(value));
    if (value != null && !isValue && seen.add(value)) {
      open.push(value);
    }
  }

  private void enter(Object value) {
    if (value instanceof Map<?, ?> map) {
      map.keySet().forEach(this::add);
      map.values().forEach(this::add);
    } else if (value instanceof Collection || value instanceof Object[]) {
      Layout.elementsOf(value).forEach(this::add);
    } else if (value.getClass().isArray() || value instanceof BitSet) {
      add(Arrays.deepHashCode(new Object[] {value}));
    } else {
      fields
          .computeIfAbsent(value.getClass(), this::fieldsOf)
          .forEach(field -> add(Reflection.read(field, value)));
    }
  }

  private List<Field> fieldsOf(Class<?> type) {
    return Reflection.hierarchy(type)
        .filter(each -> !JdkValues.isOfJdk(each)
            && Objects.equals(each.getProtectionDomain().getCodeSource(), application))
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()) && Reflection.open(field))
        .toList();
  }
}
