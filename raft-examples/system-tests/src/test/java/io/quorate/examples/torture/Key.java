// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.testing.history.SequentialModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An object that clients use for a short time.
 *
 * @param uses number of operations on this key
 * @param lastSeen last value that a client has read or written, for compare-and-set, or the last
 *     token
 */
record Key(String name, Kind kind, AtomicLong uses, AtomicLong lastSeen) {
  /** The kinds of objects. Each has a history of its own. */
  enum Kind {
    REGISTER(SequentialModel.casRegister()),
    LIST(SequentialModel.list()),
    LOCK(new LockModel()),
    COUNTER(SequentialModel.counter()),
    /** An entry of a map. */
    MAP(SequentialModel.casRegister()),
    /** Several entries of a map, which are written together and so form one register. */
    TRANSACTION(SequentialModel.casRegister());

    @SuppressWarnings("ImmutableEnumChecker") // Models have no state.
    final SequentialModel<?> model;

    Kind(SequentialModel<?> model) {
      this.model = model;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Key(String name, Kind kind) {
    this(name, kind, new AtomicLong(), new AtomicLong());
  }

  boolean isList() {
    return kind == Kind.LIST;
  }

  /**
   * The keys in use. After a certain number of operations, a new key replaces the old one, because
   * the linearizability checker is slow for keys with many operations.
   */
  static final class Pool {
    private static final int MOST_USES = 80;

    private final List<Key> keys = new ArrayList<>();
    private int created;

    private Pool(Kind... kinds) {
      for (Kind kind : kinds) {
        keys.add(create(kind));
      }
    }

    static Pool ofStore() {
      return new Pool(
          Kind.LIST, Kind.REGISTER, Kind.REGISTER, Kind.LIST, Kind.REGISTER, Kind.REGISTER);
    }

    static Pool ofStructures() {
      return new Pool(
          Kind.LOCK, Kind.COUNTER, Kind.COUNTER, Kind.MAP, Kind.MAP, Kind.MAP, Kind.TRANSACTION);
    }

    private Key create(Kind kind) {
      return new Key(kind.toString() + ++created, kind);
    }

    /** Returns a random key for one operation. */
    synchronized Key pick(Random random) {
      int slot = random.nextInt(keys.size());
      if (keys.get(slot).uses.incrementAndGet() > MOST_USES) {
        keys.set(slot, create(keys.get(slot).kind));
      }
      return keys.get(slot);
    }
  }
}
