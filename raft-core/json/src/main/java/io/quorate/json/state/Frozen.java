// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.FrozenState;
import io.quorate.json.store.Owner;
import io.quorate.json.store.Store;
import io.quorate.runtime.hook.StateReleasedException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A state as it was between two calls. While it is open, the {@link Journal} gives it the parts of
 * each object before a call can change them, and the version of each store.
 *
 * <p>The reader looks for kept parts, and otherwise reads the live object, all under the lock that
 * the journal needs to keep those parts. So it reads an object either before any change, or not at
 * all.
 *
 * @param <S> type of the state
 */
final class Frozen<S> implements FrozenState<S> {
  /** A larger table would make one command wait while it grows. */
  private static final int SHARDS = 64;

  /** The parts of an object that is newer than this state. */
  static final Object[] NEW = {};

  /** One part of the kept versions. Its user locks it. */
  private static final class Shard {
    /** Null once the state has been released. */
    private @Nullable WeakIdentityMap<Object> versions = new WeakIdentityMap<>();

    /** Returns the version of an object, or null if it has not changed. */
    @Nullable
    Object get(Object value) {
      if (versions == null) {
        throw new StateReleasedException();
      }
      return versions.get(value);
    }

    void keep(Object value, Supplier<Object> version) {
      if (versions != null && versions.get(value) == null) {
        versions.put(value, version.get());
      }
    }
  }

  private final Places places;
  private final Shard[] kept = new Shard[SHARDS];
  private volatile @Nullable S root;
  private volatile @Nullable Thread reader;

  Frozen(Places places, S root) {
    this.places = places;
    this.root = root;
    Arrays.setAll(kept, _ -> new Shard());
  }

  private Shard shardOf(Object value) {
    // The table itself uses the lowest bits.
    return kept[
        (System.identityHashCode(value) * 0x9e3779b9) >>> Integer.numberOfLeadingZeros(SHARDS - 1)];
  }

  /** Keeps the parts of an object, unless it has earlier ones. */
  void keep(Object value, @Nullable Object[] parts) {
    Shard shard = shardOf(value);
    synchronized (shard) {
      shard.keep(value, () -> parts);
    }
  }

  /** Keeps the content of a store, unless it has an earlier one. */
  void keep(Store store) {
    Shard shard = shardOf(store);
    synchronized (shard) {
      shard.keep(store, () -> store.fork(Owner.NONE));
    }
  }

  /** Returns the parts of an object, which the caller must not change. */
  @Nullable
  Object[] partsOf(Object value, Shape shape) {
    if (!shape.mayChange()) {
      return shape.read(value);
    }
    Shard shard = shardOf(value);
    synchronized (shard) {
      Object parts = shard.get(value);
      return parts != null ? (Object[]) parts : shape.read(value);
    }
  }

  /** Returns the group that a twin has had. */
  Twins.@Nullable Group groupOf(Twins.@Nullable Twin twin) {
    if (twin == null) {
      return null;
    }
    Shard shard = shardOf(twin);
    synchronized (shard) {
      return shard.get(twin) instanceof Object[] kept ? (Twins.Group) kept[0] : twin.group;
    }
  }

  /** Returns a store that nothing changes, with the content of another one. */
  Store versionOf(Store store, Owner owner) {
    Shard shard = shardOf(store);
    synchronized (shard) {
      return ((Store) Objects.requireNonNullElse(shard.get(store), store)).fork(owner);
    }
  }

  @Override
  public S root() {
    S open = root;
    if (open == null) {
      throw new StateReleasedException();
    }
    return open;
  }

  @Override
  public Object fieldsOf(Object value) {
    Shape shape = Shape.of(value);
    return shape.isValue || !shape.mayChange() ? value : shape.withFields(partsOf(value, shape));
  }

  @Override
  public Object contentOf(Object value) {
    Store store = Store.of(value);
    if (store != null) {
      return versionOf(store, Owner.NONE).forIteration();
    }
    Shape shape = Shape.of(value);
    if (!(value instanceof Collection || value instanceof Map)) {
      return shape.contents == null || !shape.isMutable
          ? value
          : shape.create(value, partsOf(value, shape));
    }
    Object inner = CollectionUnwrapper.innermost(value);
    if (inner.getClass() != value.getClass()) {
      Object content = contentOf(inner);
      return value instanceof Set && content instanceof Map<?, ?> map ? map.keySet() : content;
    } else if (!places.canFreeze(value)) {
      throw new IllegalStateException(
          "a " + value.getClass().getName() + " can be read only by the applying thread");
    }
    @Nullable Object[] parts = partsOf(value, shape);
    parts = Arrays.copyOfRange(parts, shape.fields.length, parts.length);
    return value instanceof Map ? Store.mapForIteration(parts) : Arrays.asList(parts);
  }

  @Override
  @SuppressWarnings("unchecked")
  public S copy() {
    return (S) requireNonNull(new FrozenCopies(this).copy(root()));
  }

  @Override
  public void onCopyFailed() {
    places.canCopy = false;
  }

  @Override
  public void interruptOnClose(Thread thread) {
    reader = thread;
  }

  @Override
  public void close() {
    root = null;
    // The journal may stop keeping only when no reader can go on.
    for (Shard shard : kept) {
      synchronized (shard) {
        shard.versions = null;
      }
    }
    places.journal.frozen.remove(this);
    Thread thread = reader;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
