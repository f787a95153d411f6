// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.json.JsonSharing;
import io.quorate.json.format.Layout.Kind;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * An immutable tree of everything that a state contains. Another thread can compare it with the
 * image of a restored copy, while commands change the state. An image is null, an immutable value
 * itself, a {@link Node} or a {@link Shared}.
 *
 * <p>JSON is a tree, so a mutable object that two fields share comes back as two objects, and a
 * restored server would then behave differently. The walk therefore marks such places as
 * {@code Shared}. It judges nothing: {@link ImageComparison} reports a difference if only one of
 * the two images has such a mark, unless {@link JsonSharing} allows it.
 *
 * <p>A <em>value</em> is an object that programs treat as immutable ({@link Layout#isValue}). Two
 * fields may share it even if it contains a mutable list, so {@link AncestorTracker} notes whether
 * each occurrence of a mutable object lies inside such a shared value.
 */
final class StateImage {
  private static final Object[] NONE = {};

  /**
   * A value with parts.
   *
   * @param content a text, a copy of an array of primitives, or a {@link CollectionBehaviour}
   * @param elements the elements, or the keys and the values of a map in turn
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Node(
      Layout layout,
      @Nullable Object content,
      @Nullable Object[] fields,
      @Nullable Object[] elements) {}

  /**
   * A mutable object that has occurred before, or a view such as {@code keySet()}, whose backing
   * collection the walk cannot find.
   *
   * @param earlier the first occurrence, or those of its wrappers. A view has none.
   * @param content the image of the object, or null for a view and in a cycle
   */
  record Shared(
      List<Occurrence> earlier,
      AncestorTracker.Scope scope,
      @Nullable Node content) {
    /** Returns whether all occurrences are shared values, or lie inside such values. */
    boolean isInSharedValues() {
      return !earlier.isEmpty()
          && scope.isInSharedValue()
          && earlier.stream().allMatch(each -> each.scope.isInSharedValue());
    }

    @Nullable
    Field firstPlace() {
      return earlier.isEmpty() ? null : earlier.get(0).place;
    }
  }

  /** A place where a mutable object, or a wrapper of it, occurs. */
  static final class Occurrence {
    private final @Nullable Field place;
    private final AncestorTracker.Scope scope;

    /** Null until the walk has left the object. */
    private @Nullable Node image;

    private Occurrence(@Nullable Field place, AncestorTracker.Scope scope) {
      this.place = place;
      this.scope = scope;
    }
  }

  private final Standard standard;

  private final boolean allowsViews;
  private final boolean hasDigest;
  private final Reading reading;
  private final AncestorTracker ancestors = new AncestorTracker();
  private final IdentityHashMap<Object, Occurrence> mutables = new IdentityHashMap<>();

  /** The collections behind unmodifiable wrappers. Several wrappers may share one. */
  private final IdentityHashMap<Object, List<Occurrence>> viewed = new IdentityHashMap<>();

  private StateImage(Standard standard, JsonSharing sharing, boolean hasDigest, Reading reading) {
    this.reading = reading;
    this.standard = standard;
    this.hasDigest = hasDigest;
    allowsViews = sharing == JsonSharing.ALLOW;
  }

  /** Returns the image. For a state with a digest, it has everything that the digest reads. */
  static @Nullable Object of(
      DeclaredType type,
      @Nullable Object state,
      Standard standard,
      JsonSharing sharing,
      boolean hasDigest) {
    return new StateImage(standard, sharing, hasDigest, Reading.DIRECT).image(type, state, null);
  }

  /** Returns the image of a typed state under the current rules. */
  static @Nullable Object of(DeclaredType type, FrozenState<?> frozen, JsonSharing sharing) {
    return new StateImage(Standard.TRACKED, sharing, true, frozen).image(type, frozen.root(), null);
  }

  /** Returns the image of a command, a query or a result. */
  static @Nullable Object inTransit(DeclaredType type, @Nullable Object value) {
    return new StateImage(Standard.TRANSIT, JsonSharing.ALLOW, false, Reading.DIRECT)
        .image(type, value, null);
  }

  private @Nullable Object image(DeclaredType type, @Nullable Object value, @Nullable Field place) {
    if (value == null || value instanceof String) {
      return value;
    }
    Layout layout = type.layoutOf(value);
    if (layout.kind == Kind.CONSTANT || layout.kind == Kind.ENUM) {
      return value;
    } else if (standard == Standard.TRANSIT) {
      return ofObject(layout, value, place);
    }
    layout.requireOpen();
    if (layout.isValue || isRestoredMonitor(value, place)) {
      ancestors.enter();
      Object image = ofObject(layout, value, place);
      ancestors.leaveValue(value);
      return image;
    } else if ((layout.kind == Kind.COLLECTION || layout.kind == Kind.MAP)
        && CollectionUnwrapper.isWrapper(layout.type)) {
      return ofWrapper(layout, value, place);
    } else if (layout.kind == Kind.COLLECTION && isRefusedView(value)) {
      return new Shared(List.of(), ancestors.ofMutable(), null);
    }
    return ofObject(layout, value, place);
  }

  /**
   * Returns whether this was a {@code new Object()} for {@code synchronized}. It comes back as an
   * empty map, which nobody changes, so it counts as a value.
   */
  private static boolean isRestoredMonitor(Object value, @Nullable Field place) {
    return place != null
        && place.getGenericType() == Object.class
        && value instanceof LinkedHashMap<?, ?> map
        && map.isEmpty();
  }

  private boolean isRefusedView(Object collection) {
    return !allowsViews && CollectionBehaviour.isView(collection);
  }

  private @Nullable Object ofWrapper(Layout layout, Object wrapper, @Nullable Field place) {
    CollectionUnwrapper.Content content = CollectionUnwrapper.unwrap(wrapper);
    Object inner = content.collection();
    if (!content.isReadOnly() && !CollectionUnwrapper.isWrapper(inner.getClass())) {
      return image(layout.declared, inner, place);
    }
    AncestorTracker.Scope scope = ancestors.ofMutable();
    Occurrence first = mutables.get(inner);
    if (first != null) {
      return new Shared(List.of(first), scope, first.image);
    } else if (isRefusedView(inner)) {
      return new Shared(List.of(), scope, null);
    }
    viewed.computeIfAbsent(inner, _ -> new ArrayList<>(1)).add(new Occurrence(place, scope));
    return ofObject(layout, wrapper, place);
  }

  private Object ofObject(Layout layout, Object value, @Nullable Field place) {
    if (!isMutable(layout, value)) {
      return node(layout, value, place);
    }
    Occurrence here = new Occurrence(place, ancestors.ofMutable());
    Occurrence first = mutables.putIfAbsent(value, here);
    if (first != null) {
      return new Shared(List.of(first), here.scope, first.image);
    }
    List<Occurrence> wrappers = viewed.get(value);
    Node image = node(layout, value, place);
    here.image = image;
    return wrappers == null ? image : new Shared(wrappers, here.scope, image);
  }

  private Node node(Layout layout, Object value, @Nullable Field place) {
    @Nullable
    Object[] fields = new Object[layout.isKotlinDeque && !hasDigest ? 0 : layout.fields.size()];
    Object owner = fields.length == 0 ? value : reading.fieldsOf(value);
    for (int i = 0; i < fields.length; i++) {
      Layout.Part part = layout.fields.get(i);
      Object content =
          part.isBackReference() && standard == Standard.NEW_VALUE ? null : part.of(owner);
      if (layout.isDataClass && content != null) {
        ancestors.enter();
        fields[i] = image(part.type(), content, part.field());
        ancestors.leaveProperty(part.field(), content);
      } else {
        fields[i] = image(part.type(), content, part.field());
      }
    }
    Object content = layout.hasContent() ? reading.contentOf(value) : value;
    boolean isContainer = layout.kind == Kind.COLLECTION || layout.kind == Kind.MAP;
    return new Node(
        layout,
        content(layout, isContainer ? value : content),
        fields,
        elements(layout, content, place));
  }

  /** Programs use a {@code byte[]} and a {@code Date} as values, and share them. */
  private static boolean isMutable(Layout layout, Object value) {
    return layout.hasMutableField
        || layout.hasIdentity
        || switch (layout.kind) {
          case COLLECTION, MAP -> !CollectionBehaviour.isUnmodifiable(layout.type);
          case ARRAY, PRIMITIVE_ARRAY -> !(value instanceof byte[]) && Array.getLength(value) > 0;
          case REFERENCE -> value instanceof AtomicReference;
          case OPAQUE ->
            value instanceof Appendable
                || layout.type.getPackageName().equals("java.util.concurrent.atomic");
          case CONSTANT, ENUM, ENTRY, OBJECT -> false;
        };
  }

  private @Nullable Object content(Layout layout, Object value) {
    return switch (layout.kind) {
      case OPAQUE ->
        standard == Standard.TRANSIT ? JdkValues.contentOf(value) : JdkValues.text(value);
      case COLLECTION, MAP ->
        switch (standard) {
          case TRANSIT -> CollectionBehaviour.inTransit(value);
          case PLAIN -> CollectionBehaviour.of(value);
          case TRACKED, NEW_VALUE -> CollectionBehaviour.beforeConversion(value);
        };
      case PRIMITIVE_ARRAY -> {
        int length = Array.getLength(value);
        Object copy = Array.newInstance(layout.type.getComponentType(), length);
        System.arraycopy(value, 0, copy, 0, length);
        yield copy;
      }
      case CONSTANT, ENUM, ARRAY, ENTRY, REFERENCE, OBJECT -> null;
    };
  }

  private @Nullable Object[] elements(Layout layout, Object value, @Nullable Field place) {
    return switch (layout.kind) {
      case ARRAY, COLLECTION, REFERENCE -> {
        @Nullable Object[] images = Layout.elementsOf(value).toArray(new Object[0]);
        for (int i = 0; i < images.length; i++) {
          images[i] = image(layout.elements, images[i], place);
        }
        yield images;
      }
      case MAP -> entries(layout, ((Map<?, ?>) value).entrySet(), place);
      case ENTRY -> entries(layout, List.of((Map.Entry<?, ?>) value), place);
      case CONSTANT, ENUM, OPAQUE, PRIMITIVE_ARRAY, OBJECT -> NONE;
    };
  }

  private @Nullable Object[] entries(
      Layout layout, Collection<? extends Map.Entry<?, ?>> entries, @Nullable Field place) {
    @Nullable Object[] images = new Object[2 * entries.size()];
    int next = 0;
    for (Map.Entry<?, ?> entry : entries) {
      images[next++] = image(layout.keys, entry.getKey(), place);
      images[next++] = image(layout.elements, entry.getValue(), place);
    }
    return images;
  }
}
