// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import io.quorate.json.format.CollectionBehaviour;
import io.quorate.json.format.DeclaredType;
import io.quorate.json.store.Store;
import io.quorate.runtime.hook.StrictChecks;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The places of one state machine's state, which come into being as its values are met. */
@SuppressWarnings("ReferenceEquality")
final class Places {
  private record Key(String name, DeclaredType type, Place.Role role) {}

  final Journal journal;
  final Outsiders outsiders;
  final Place root;

  /** The one place of all that no snapshot has. */
  final Place transients = new Place(this, "a transient field", null, Place.Role.TRANSIENT, null);

  private final Map<Key, Place> all = new HashMap<>();

  /** The first form of each class of the application that has been seen in a stored place. */
  private final Map<Class<?>, Form> stored = new ConcurrentHashMap<>();

  /** The classes whose forms differ from place to place, as those of a generic class can. */
  private final Set<Class<?>> ambiguous = new HashSet<>();

  /** The classes of all objects that have been seen in a stored place. */
  private final Set<Class<?>> storedClasses = ConcurrentHashMap.newKeySet();

  private boolean hasTransients;

  /** Whether a stored set, map or heap has had keys that can change. */
  boolean hasMutableKeys;

  /** Whether a stored object has had a constructor that checks parts which can change. */
  boolean hasCheckedParts;

  /** Whether a transient field may lead to a stored object that can change. */
  boolean hasIndexes;

  /**
   * Whether an object below the root has had a field that no snapshot has, and may refer to its
   * parent.
   */
  boolean hasNestedTransients;

  /** Whether a transient field has had an object that nothing enters, such as a library's cache. */
  boolean hasForeignHolders;

  /** Whether a frozen state can read all stored objects so far. */
  volatile boolean canFreeze = true;

  /** Whether copies of all stored objects so far have their JSON. */
  volatile boolean canCopy = true;

  Places(DeclaredType state, Outsiders outsiders, StrictChecks strict) {
    this.outsiders = outsiders;
    journal = new Journal(this, strict);
    root = new Place(this, "state", state, Place.Role.CHECKED, null);
  }

  /** Returns the place of a field or of elements in the objects of another place. */
  Place below(
      Place parent, String name, DeclaredType type, Place.Role role, @Nullable Field dataProperty) {
    Place place = all.computeIfAbsent(
        new Key(name, type, role), key -> new Place(this, name, type, role, dataProperty));
    place.addParent(parent);
    return place;
  }

  /**
   * Returns whether a frozen state can read a collection, and notes it if not. It cannot find what
   * lies behind a view.
   */
  boolean canFreeze(Object collection) {
    Class<?> type = collection.getClass();
    boolean isKnown = Store.of(collection) != null
        || (Shape.of(collection).contents != null
            && !CollectionBehaviour.isViewClass(type)
            && !CollectionBehaviour.isView(collection)
            && !Store.isView(collection));
    if (!isKnown) {
      canFreeze = false;
    }
    return isKnown;
  }

  void onCreated(Form form) {
    if (form.place.isStored()) {
      storedClasses.add(form.type);
      hasMutableKeys |= form.hasMutableKeys;
      hasCheckedParts |= form.checksParts;
      hasNestedTransients |= form.place != root && form.hasTransientFields();
      // A copy has no transient fields, and no identity.
      if (form.layout().hasIdentity || form.mayWriteTransientFields()) {
        canCopy = false;
      }
    }
    if (form.place.isStored() && form.shape.fields.length > 0) {
      Form first = stored.putIfAbsent(form.type, form);
      if (first != null && !first.hasFieldsLike(form)) {
        ambiguous.add(form.type);
      }
      if (first == null && form.hasTransientFields()) {
        hasTransients = true;
        outsiders.addInitializersOf(form);
      }
    }
  }

  /**
   * Returns the form of an object that a transient index has handed out. If its class is stored
   * anywhere, it is most likely a stored object.
   */
  Form likelyFormOf(Object value) {
    Form form = stored.get(value.getClass());
    return form != null ? form : transients.formOf(value);
  }

  /** Returns false only if an object from a transient field is certainly not stored. */
  boolean mayBeStored(Object value) {
    return storedClasses.contains(value.getClass());
  }

  boolean isAmbiguous(Form form) {
    return ambiguous.contains(form.type);
  }

  /** Returns whether any object so far has had a field that no snapshot has. */
  boolean hasTransients() {
    return hasTransients;
  }
}
