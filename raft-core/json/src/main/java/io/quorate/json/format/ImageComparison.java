// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.quorate.json.JsonSharing;
import io.quorate.json.format.CollectionBehaviour.Order;
import io.quorate.json.format.Layout.Kind;
import io.quorate.json.format.StateImage.Node;
import io.quorate.json.format.StateImage.Shared;
import io.quorate.json.format.mapper.DefaultValueFields;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the differences between the {@link StateImage} of a value and that of its copy. */
final class ImageComparison {
  private static final int MAX_DIFFERENCES = 50;

  private static final String OTHER_VALUE = "it comes back with another value. Remove an annotation"
      + " or a constructor that changes it, use a type that docs/use/json.md lists, such as Instant,"
      + " or make the field transient.";

  private final Standard standard;
  private final boolean isInTransit;
  private final JsonSharing sharing;
  private final Consumer<String> onSharedValue;

  /** The fields and the texts such as {@code [*]} that lead to the present images. */
  private final Deque<Object> steps = new ArrayDeque<>();

  /** The hashes of repeated objects, which a graph would otherwise need again for each path. */
  private final IdentityHashMap<@Nullable Node, Integer> hashes = new IdentityHashMap<>();

  /** The paths of the differences that {@link #all} has found already. */
  private final Set<String> known = new HashSet<>();

  /** Creates a comparison that reports the path of each shared value that deserves a warning. */
  ImageComparison(Standard standard, JsonSharing sharing, Consumer<String> onSharedValue) {
    this.standard = standard;
    isInTransit = standard == Standard.TRANSIT;
    this.sharing = sharing;
    this.onSharedValue = onSharedValue;
  }

  /** Creates a comparison for the images of {@link StateImage#inTransit}. */
  static ImageComparison inTransit() {
    return new ImageComparison(Standard.TRANSIT, JsonSharing.ALLOW, path -> {});
  }

  /** Returns the first differences, so that one repair can mend all of them. */
  List<Difference> all(@Nullable Object live, @Nullable Object copy) {
    List<Difference> all = new ArrayList<>();
    Difference next = compare(live, copy);
    while (next != null && known.size() < MAX_DIFFERENCES && known.add(next.path())) {
      all.add(next);
      next = compare(live, copy);
    }
    return all;
  }

  @Nullable
  Difference compare(@Nullable Object live, @Nullable Object copy) {
    if (live instanceof Shared && copy instanceof Shared) {
      return null;
    } else if (live instanceof Shared shared) {
      return accept(shared) ? compare(shared.content(), copy) : differenceOf(shared);
    } else if (copy instanceof Shared shared) {
      return accept(shared)
          ? compare(live, shared.content())
          : here(
              "it comes back shared with another field. Let the constructor create its own.", copy);
    } else if (live == null || copy == null) {
      return live == null && copy == null ? null : ofNull(copy);
    } else if (live instanceof Node one && copy instanceof Node other && isAlike(one, other)) {
      return ofNodes(one, other);
    } else if (classOf(live) == Object.class && isEmptyMap(copy)) {
      return null; // A plain object serves as a lock, and so can the map.
    } else if (classOf(live) != classOf(copy)) {
      return here(
          "a " + classOf(live).getName() + " comes back as a " + classOf(copy).getName()
              + (JsonNode.class.isAssignableFrom(classOf(live))
                  ? ". Keep the document in a String, or declare a record with its fields."
                  : ". Declare its exact class or a sealed interface, and no Object."),
          copy);
    }
    return live.equals(copy) ? null : here(OTHER_VALUE, copy);
  }

  private static boolean isEmptyMap(Object image) {
    return image instanceof Node node
        && node.layout().kind == Kind.MAP
        && node.elements().length == 0;
  }

  /** Returns whether a restore may add or remove this sharing, and reports it if necessary. */
  private boolean accept(Shared shared) {
    if (shared.content() == null || sharing == JsonSharing.REFUSE) {
      return false;
    } else if (sharing == JsonSharing.ALLOW) {
      return true;
    } else if (!shared.isInSharedValues()) {
      return false;
    }
    onSharedValue.accept(path());
    return true;
  }

  private String path() {
    StringBuilder path = new StringBuilder();
    steps.forEach(step -> path.append(step instanceof Field field ? "." + field.getName() : step));
    return path.toString();
  }

  private Difference here(String reason, @Nullable Object copy) {
    String arrival = copy == null
        ? "null"
        : copy instanceof Shared
            ? "a copy"
            : "the " + classOf(copy).getName() + " that JSON gives it";
    return new Difference(path(), reason, arrival);
  }

  private Difference differenceOf(Shared shared) {
    Field first = shared.firstPlace();
    if (first == null) {
      return here(
          "it is shared with another collection or is a view of one, and comes back as a"
              + " copy. Create a view in a method, or store a copy.",
          shared);
    }
    return here(
        "this mutable object also occurs in "
            + first.getDeclaringClass().getSimpleName()
            + "." + first.getName()
            + ", and comes back as two objects. Store it once and refer to it"
            + " by a key. If it never changes, make it immutable, for example with List.copyOf in"
            + " the constructor of a record, or pass JsonSharing.ALLOW. In a typed"
            + " service, declare an index transient, and rebuild it in withSetup.",
        shared);
  }

  private Difference ofNull(@Nullable Object copy) {
    return copy == null
        ? here(OTHER_VALUE, null)
        : here(
            "null comes back as a " + classOf(copy).getName() + ". Use that value instead.", copy);
  }

  private static Class<?> classOf(Object image) {
    if (image instanceof Enum<?> constant) {
      return constant.getDeclaringClass();
    }
    if (image instanceof Node node) {
      return node.content() instanceof CollectionBehaviour behaviour
          ? behaviour.type()
          : node.layout().type;
    }
    return image.getClass();
  }

  private boolean isAlike(Node live, Node copy) {
    Kind kind = live.layout().kind;
    return CollectionBehaviour.withoutInitializer(live.layout().type) == copy.layout().type
        || (live.content() instanceof JdkValues.Content one
            && copy.content() instanceof JdkValues.Content other
            && one.type() == other.type())
        || (kind == copy.layout().kind
            && (kind == Kind.COLLECTION
                || kind == Kind.MAP
                || (kind == Kind.ENTRY && (isInTransit || JdkValues.isOfJdk(live.layout().type)))));
  }

  private @Nullable Difference ofNodes(Node live, Node copy) {
    boolean hasOrder = true;
    if (live.content() instanceof CollectionBehaviour one
        && copy.content() instanceof CollectionBehaviour other) {
      DeclaredType declared = copy.layout().declared;
      String loss = isInTransit
          ? one.lossInTransit(other, live.elements().length / width(live), declared)
          : standard != Standard.PLAIN && one.isConversionOf(other)
              ? null
              : one.lossIn(other, declared);
      boolean canGoOn = live.fields().length == copy.fields().length && !known.isEmpty();
      if (loss != null && !(canGoOn && known.contains(path()))) {
        return here(loss, copy);
      }
      hasOrder = one.order() != Order.ANY && other.order() != Order.ANY;
    } else if (!Objects.deepEquals(live.content(), copy.content())) {
      return here(OTHER_VALUE, copy);
    }
    if (live.elements().length != copy.elements().length) {
      return here(
          "it comes back with other elements. Keys and elements of sets must stay different"
              + " in JSON, and an Optional must not contain another.",
          copy);
    }
    if (live.layout().isKotlinDeque
        && !isInTransit
        && (live.fields().length != copy.fields().length || ofFields(live, copy) != null)) {
      return here(
          "the digest includes the buffer of Kotlin's ArrayDeque, which comes back changed."
              + " Use java.util.ArrayDeque, and raise digestVersion.",
          copy);
    }
    // The fields of a container that comes back as another class only hold its elements.
    boolean hasFields = !live.layout().isKotlinDeque
        && (live.layout().kind == Kind.OBJECT || live.layout().type == copy.layout().type);
    Difference inFields = hasFields ? ofFields(live, copy) : null;
    if (inFields != null) {
      return inFields;
    }
    return hasOrder || haveSameKeys(live, copy) ? inOrder(live, copy) : inAnyOrder(live, copy);
  }

  private @Nullable Difference ofFields(Node live, Node copy) {
    for (int i = 0; i < live.fields().length; i++) {
      Layout.Part part = live.layout().fields.get(i);
      if (isSkipped(part, live.fields()[i], copy.fields()[i])) {
        continue;
      }
      steps.addLast(part.field());
      Difference found = compare(live.fields()[i], copy.fields()[i]);
      if (found != null && live.content() instanceof CollectionBehaviour) {
        found = here(
            "JSON stores only the elements of a collection. Move this field and the"
                + " collection into a class of their own.",
            copy.fields()[i]);
      }
      steps.removeLast();
      if (found != null && !known.contains(found.path())) {
        return found;
      }
    }
    return null;
  }

  private static boolean isSkipped(Layout.Part part, @Nullable Object live, @Nullable Object copy) {
    return part.field().getType() == JsonNodeFactory.class
        || (part.isOmittedIfUnused()
            && (live == null || copy == null)
            && isUnused(live)
            && isUnused(copy));
  }

  private static boolean isUnused(@Nullable Object image) {
    if (image instanceof Shared shared) {
      return isUnused(shared.content());
    } else if (image instanceof Node node) {
      // A value of any other kind is omitted only if it is unused, so it cannot come back as null.
      return node.layout().kind != Kind.OBJECT && node.elements().length == 0;
    }
    return DefaultValueFields.isUnused(image);
  }

  /** Returns the number of images that one element has: a key and a value for a map. */
  private static int width(Node node) {
    return node.layout().kind == Kind.MAP || node.layout().kind == Kind.ENTRY ? 2 : 1;
  }

  private @Nullable Difference inOrder(Node live, Node copy) {
    for (int i = 0; i < live.elements().length; i += width(live)) {
      Difference found = ofElement(live, i, copy, i);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /**
   * Returns whether two sets or maps have the same strings or numbers as keys, in the same order.
   */
  private static boolean haveSameKeys(Node live, Node copy) {
    for (int i = 0; i < live.elements().length; i += width(live)) {
      Object key = live.elements()[i];
      if (key instanceof Node
          || key instanceof Shared
          || !Objects.equals(key, copy.elements()[i])) {
        return false;
      }
    }
    return true;
  }

  /**
   * Finds a partner for each element among those whose key has the same hash. It compares no pair
   * twice, because a set of sets would then cost twice for each level.
   */
  private @Nullable Difference inAnyOrder(Node live, Node copy) {
    Map<Integer, List<Integer>> unmatched = new HashMap<>();
    for (int i = 0; i < copy.elements().length; i += width(copy)) {
      unmatched
          .computeIfAbsent(hash(copy.elements()[i]), _ -> new ArrayList<>())
          .add(i);
    }
    for (int i = 0; i < live.elements().length; i += width(live)) {
      Object key = live.elements()[i];
      List<Integer> candidates = unmatched.getOrDefault(hash(key), List.of());
      Difference found = null;
      int partner = -1;
      for (int next = 0; partner < 0 && next < candidates.size(); next++) {
        found = ofPart(live, 0, key, copy.elements()[candidates.get(next)]);
        partner = found == null ? candidates.remove(/* index */ next) : -1;
      }
      if (partner >= 0 && width(live) == 2) {
        found = ofPart(live, 1, live.elements()[i + 1], copy.elements()[partner + 1]);
      } else if (partner < 0 && found == null) {
        // The element has no partner, so another one can only suggest the cause.
        found = Objects.requireNonNullElse(
            ofElement(live, i, copy, i),
            new Difference(path() + "[*]", OTHER_VALUE, "what JSON gives it"));
      }
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private @Nullable Difference ofElement(Node live, int at, Node copy, int partner) {
    for (int i = 0; i < width(live); i++) {
      Difference found = ofPart(live, i, live.elements()[at + i], copy.elements()[partner + i]);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Compares one of the images that make up an element of a container. */
  private @Nullable Difference ofPart(
      Node container, int index, @Nullable Object live, @Nullable Object copy) {
    if (container.layout().kind == Kind.REFERENCE) {
      return compare(live, copy);
    }
    steps.addLast(index + 1 < width(container) ? "[key]" : "[*]");
    Difference found = compare(live, copy);
    steps.removeLast();
    return found;
  }

  /** Returns a hash that is the same for images without a difference. */
  private int hash(@Nullable Object image) {
    if (image instanceof Shared shared) {
      Integer hash = hashes.get(shared.content());
      if (hash == null) {
        hash = hash(shared.content());
        hashes.put(shared.content(), hash);
      }
      return hash;
    }
    if (!(image instanceof Node node)) {
      return Objects.hashCode(image);
    }
    int hash = node.content() == null || node.content() instanceof CollectionBehaviour
        ? 0
        : Arrays.deepHashCode(new Object[] {node.content()});
    for (int i = 0; node.layout().kind == Kind.OBJECT && i < node.fields().length; i++) {
      hash = hash * 1_000_003 + (isUnused(node.fields()[i]) ? 0 : hash(node.fields()[i]));
    }
    for (Object element : node.elements()) {
      hash += Integer.rotateLeft(hash(element) * 0x9e3779b9, 15) * 0x9e3779b9;
    }
    return hash;
  }
}
