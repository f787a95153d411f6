// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.runtime.hook.StateReleasedException;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One part of what a frozen state keeps, by the identities of the objects. An object that a call
 * has created and a later one has removed must not stay here, so the keys are weak. Its user locks
 * it.
 */
final class KeptVersions {
  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object value, ReferenceQueue<Object> gone) {
      super(value, gone);
      hash = System.identityHashCode(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return super.equals(other);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /** A map calls {@code equals} of the key that it looks for. */
  private record Wanted(Object value) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key && key.refersTo(value);
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(value);
    }
  }

  private final ReferenceQueue<Object> gone = new ReferenceQueue<>();

  /** Null once the state has been released. */
  private @Nullable Map<Object, Object> versions = new HashMap<>();

  /** Returns the version of an object, or null if it has not changed. */
  @Nullable
  Object get(Object value) {
    if (versions == null) {
      throw new StateReleasedException();
    }
    return versions.isEmpty() ? null : versions.get(new Wanted(value));
  }

  /** Returns whether the version of an object must be kept now. */
  boolean lacks(Object value) {
    return versions != null && get(value) == null;
  }

  void put(Object value, Object version) {
    Map<Object, Object> open = requireNonNull(versions);
    for (Object key = gone.poll(); key != null; key = gone.poll()) {
      open.remove(key);
    }
    open.put(new Key(value, gone), version);
  }

  void release() {
    versions = null;
  }
}
