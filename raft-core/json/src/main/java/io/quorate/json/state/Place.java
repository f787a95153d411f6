// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.DeclaredType;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Where a value lies in the state: in one field, or among the keys or the elements there. */
final class Place {
  /** How a commit finds out whether a value in this place would come back from a snapshot. */
  enum Role {
    /** It checks each new value by its declared type. */
    CHECKED,

    /** An annotation or a serializer decides the JSON, so it checks the object that has that. */
    COVERED,

    /** No snapshot has the value. */
    TRANSIENT
  }

  final Places places;

  /** The name for messages, such as {@code Ledger.accounts[*]}. */
  final String name;

  final Role role;

  /** Whether nothing can change in any value here. */
  final boolean isImmutable;

  /** Whether each value here is also sure to come back from a snapshot. */
  final boolean isTrivial;

  /** The field of a Kotlin data class that this place is, or null. */
  final @Nullable Field dataProperty;

  private final @Nullable DeclaredType type;
  private final Map<Class<?>, Form> forms = new ConcurrentHashMap<>();

  /** The places of the objects that have this one. */
  private final Set<Place> parents = new HashSet<>();

  /** Most places have one class. A race does no harm, because a form has only final fields. */
  private @Nullable Form lastForm;

  private boolean isRecursive;

  Place(
      Places places,
      String name,
      @Nullable DeclaredType type,
      Role role,
      @Nullable Field dataProperty) {
    this.places = places;
    this.name = name;
    this.type = type;
    this.role = role;
    this.dataProperty = dataProperty;
    isImmutable = type != null && type.isImmutable();
    isTrivial = type != null && type.isTrivial() && role == Role.CHECKED;
  }

  boolean isStored() {
    return role != Role.TRANSIENT;
  }

  /** Returns the declared type of a stored place. */
  DeclaredType type() {
    return requireNonNull(type);
  }

  /** Returns whether a value that has been checked in one place needs no check in this one. */
  boolean isLike(Place other) {
    return role == other.role && Objects.equals(type, other.type);
  }

  Form formOf(Object value) {
    Form form = lastForm;
    if (form == null || form.type != value.getClass()) {
      form = forms.get(value.getClass());
      if (form == null) {
        form = create(value);
      }
      lastForm = form;
    }
    return form;
  }

  private Form create(Object value) {
    synchronized (places) {
      Form form = new Form(this, value);
      forms.put(form.type, form);
      places.onCreated(form);
      return form;
    }
  }

  /** Notes that the objects in another place have this one. */
  void addParent(Place parent) {
    if (isStored() && parents.add(parent)) {
      Set<Place> above = ancestors();
      if (above.contains(this)) {
        above.stream()
            .filter(each -> each.ancestors().contains(each))
            .forEach(each -> each.isRecursive = true);
      }
    }
  }

  private Set<Place> ancestors() {
    Set<Place> all = new HashSet<>(parents);
    for (Deque<Place> open = new ArrayDeque<>(parents); !open.isEmpty(); ) {
      open.pop().parents.stream().filter(all::add).forEach(open::add);
    }
    return all;
  }

  /** Returns whether the values here have been seen to nest, so that their depth has no bound. */
  boolean isRecursive() {
    return isRecursive;
  }
}
