// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.quorate.json.format.Binding;
import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.DeclaredType;
import io.quorate.json.format.Layout;
import io.quorate.json.format.NewValues;
import io.quorate.json.store.Owner;
import io.quorate.json.store.Store;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The objects of one class in one {@link Place}. For a tracked collection, it is the owner. */
final class Form implements Owner {
  final Place place;
  final Class<?> type;
  final Shape shape;

  /** Whether a transaction has nothing to save and nothing to convert in these objects. */
  final boolean isValue;

  /** Whether these objects only guard another collection, as a synchronized list does. */
  final boolean isWrapper;

  /** The place of the keys of a map, or of the elements of a set or a heap. */
  final Place keys;

  /** The place of the values of a map, or of any other elements. */
  final Place values;

  /** Number of levels that such an object adds to the JSON. */
  final int levels;

  /** Whether the JSON of such an object has each stored field, and nothing else. */
  final boolean isFieldwise;

  /** Whether a restore passes fields to a constructor, which may change or reject them. */
  final boolean hasCreator;

  /** Whether a serializer or an annotation decides the JSON of all fields, or of some. */
  final boolean hasOwnFormat;

  /** Whether these objects are stored sets, maps or heaps whose keys can change. */
  final boolean hasMutableKeys;

  /** Whether a constructor with code of its own gets parts that can change. The root has none. */
  final boolean checksParts;

  private final Place[] fields;
  private final @Nullable Layout layout;

  @SuppressWarnings("ReferenceEquality")
  Form(Place place, Object sample) {
    this.place = place;
    type = sample.getClass();
    Places places = place.places;
    layout = place.isStored() ? place.type().layoutOf(sample) : null;
    if (layout != null) {
      layout.requireOpen();
    }
    boolean isForeign = layout == null && places.outsiders.isOfOtherThreads(type);
    places.hasForeignHolders |= isForeign;
    shape = isForeign ? Shape.VALUE : Shape.of(sample);
    isValue = shape.isValue || (layout != null && layout.isImmutable());
    isWrapper = CollectionUnwrapper.isWrapper(type);
    fields = new Place[shape.fields.length];
    Arrays.fill(fields, places.transients);
    if (layout == null) {
      keys = places.transients;
      values = places.transients;
      levels = 0;
      isFieldwise = false;
      hasCreator = false;
      hasOwnFormat = false;
      hasMutableKeys = false;
      checksParts = false;
      return;
    }
    Binding binding =
        layout.kind == Layout.Kind.OBJECT && !layout.fields.isEmpty() ? bindingOf(layout) : null;
    isFieldwise = binding != null && binding.isFieldwise();
    for (Layout.Part part : layout.fields) {
      int index = Arrays.asList(shape.fields).indexOf(part.field());
      if (index >= 0 && !part.isBackReference()) {
        fields[index] =
            placeOf(part, binding != null && isFieldwise && !binding.hasOwnFormat(part));
      }
    }
    values = elements(layout.elements, "[*]");
    keys = sample instanceof Map || sample instanceof Map.Entry
        ? elements(layout.keys, "[key]")
        : values;
    levels = switch (layout.kind) {
      case CONSTANT, ENUM, OPAQUE, REFERENCE -> 0;
      default -> sample instanceof byte[] || sample instanceof char[] ? 0 : 1;
    };
    boolean isChecked = place.role == Place.Role.CHECKED;
    hasCreator = isChecked && binding != null && isFieldwise && binding.hasCreator();
    hasOwnFormat = isChecked && Stream.of(fields).anyMatch(each -> each.role == Place.Role.COVERED);
    hasMutableKeys = !keys.isImmutable
        && (sample instanceof Set || sample instanceof Map || sample instanceof PriorityQueue);
    checksParts = hasCreator
        && place != places.root
        && !requireNonNull(binding).onlyAssigns()
        && hasMutableParts();
  }

  private static @Nullable Binding bindingOf(Layout layout) {
    try {
      return layout.binding();
    } catch (IllegalArgumentException contradictoryAnnotations) {
      return null;
    }
  }

  private Place placeOf(Layout.Part part, boolean hasDeclaredFormat) {
    Field field = part.field();
    JsonDeserialize chosen = field.getAnnotation(JsonDeserialize.class);
    return place.places.below(
        place,
        field.getDeclaringClass().getSimpleName() + "." + field.getName(),
        chosen == null || chosen.as() == Void.class ? part.type() : part.type().as(chosen.as()),
        hasDeclaredFormat ? place.role : Place.Role.COVERED,
        layout().isDataClass ? field : null);
  }

  private Place elements(DeclaredType elements, String step) {
    boolean hasNone = shape.contents == null
        && !Collection.class.isAssignableFrom(type)
        && !Map.class.isAssignableFrom(type);
    if (hasNone) {
      return place.places.transients;
    }
    // Lists in lists of the type Object would otherwise get a place for each level.
    String name = elements == place.type() ? place.name : place.name + step;
    return place.places.below(place, name, elements, place.role, null);
  }

  /** Returns the layout of the objects in a stored place. */
  Layout layout() {
    return requireNonNull(layout);
  }

  /** Returns the place of one of the {@link Shape}'s parts. */
  Place placeOf(int part) {
    if (part < fields.length) {
      return fields[part];
    }
    return requireNonNull(shape.contents).width() == 2 && (part - fields.length) % 2 == 0
        ? keys
        : values;
  }

  /** Returns whether these objects are unmodifiable collections of immutable elements. */
  boolean isConstant() {
    return shape.contents != null && !shape.isMutable && keys.isImmutable && values.isImmutable;
  }

  /** Returns whether a place is that of mutable keys in these objects. */
  @SuppressWarnings("ReferenceEquality")
  boolean isKey(Place part) {
    return hasMutableKeys && part == keys;
  }

  boolean hasFieldsLike(Form other) {
    return IntStream.range(0, fields.length).allMatch(i -> fields[i].isLike(other.fields[i]));
  }

  boolean hasTransientFields() {
    return Stream.of(fields).anyMatch(each -> !each.isStored());
  }

  /** Returns whether a serializer or an annotation could put a transient field into the JSON. */
  boolean mayWriteTransientFields() {
    if (!hasTransientFields()) {
      return false;
    }
    Binding binding = layout().kind == Layout.Kind.OBJECT ? bindingOf(layout()) : null;
    return place.role == Place.Role.COVERED
        || binding == null
        || !binding.isFieldwise()
        || binding.hasOwnFormats();
  }

  /** Returns whether anything below the fields of such an object can change. */
  boolean hasMutableParts() {
    for (Place field : fields) {
      if (field.isStored() && !field.isImmutable) {
        return true;
      }
    }
    return shape.contents != null;
  }

  /** Shows each stored part of an object that is not trivial, with its place. */
  void forEachStored(Object value, BiConsumer<Place, Object> action) {
    BiConsumer<Place, @Nullable Object> visit = (where, part) -> {
      if (part != null && where.isStored() && !where.isTrivial) {
        action.accept(where, part);
      }
    };
    Store store = Store.of(value);
    if (store != null) {
      if (!keys.isTrivial || !values.isTrivial) {
        store.forEach((key, element) -> {
          visit.accept(keys, key);
          visit.accept(values, element);
        });
      }
    } else if (shape != Shape.VALUE) {
      @Nullable Object[] parts = shape.read(value);
      for (int i = 0; i < shape.childrenOf(parts); i++) {
        visit.accept(placeOf(i), parts[i]);
      }
    }
  }

  @Override
  public void beforeWrite(Store store) {
    place.places.journal.beforeWrite(store);
  }

  @Override
  public void onStored(Object value) {
    if (!(keys.isImmutable && values.isImmutable) && !Shape.of(value).isValue) {
      place.places.journal.onStored(value);
    }
  }

  @Override
  public void onKeyAdded(Store store, Object key) {
    if (hasMutableKeys) {
      place.places.journal.tellHashes(store, key, KeyHashes::onAdded);
    }
  }

  @Override
  public void onKeyFound(Store store, Object key) {
    if (hasMutableKeys) {
      place.places.journal.tellHashes(store, key, KeyHashes::onFound);
    }
  }

  @Override
  public void onTwinUsed(Store store) {
    place.places.journal.onTwinUsed(store);
  }

  @Override
  public void onIndexed(Store store) {
    if (!keys.isImmutable) {
      place.places.journal.onIndexed(store);
    }
  }

  @Override
  public ConcurrentModificationException onChangedDuringLoop() {
    return place.isStored()
        ? place.places.journal.onChangedDuringLoop(place)
        : new ConcurrentModificationException();
  }

  @Override
  public Object handOutValue(Store store, @Nullable Object key, Object value) {
    if (!values.isImmutable && place.places.journal.isSaving()) {
      place.places.journal.onHandedOut(store, values, key, value, Journal.NO_KEY);
    }
    return value;
  }

  @Override
  public Object handOutKey(Store store, Object key, int index) {
    if (!keys.isImmutable && place.places.journal.isSaving()) {
      place.places.journal.onHandedOut(store, keys, key, key, index);
    }
    return key;
  }

  @Override
  public @Nullable Map<?, ?> sorted(Map<?, ?> table) {
    try {
      return place.isStored() ? (Map<?, ?>) NewValues.sorted(place.type(), table) : null;
    } catch (IOException noJson) {
      return null;
    }
  }
}
