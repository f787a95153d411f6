// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.rehearsal.JsonValue.Child;
import io.quorate.rehearsal.JsonValue.Equality;
import io.quorate.rehearsal.data.StateFile;
import io.quorate.text.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The first path at which two snapshots in JSON differ. It only explains a difference that the
 * rehearsal has found in another way. The order of an array and a field that is null, 0, false or
 * empty count only if nothing else differs, because equal states often differ in them.
 *
 * @param one value of the first snapshot at the path, or "missing"
 */
record JsonDifference(String path, String one, String other) {
  /** Larger snapshots get no path, because both must fit into the heap of the caller. */
  private static final int MAX_BYTES = 16 << 20;

  private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z_]\\w*");

  /** Returns the difference, or null if there is none or a snapshot is no JSON of a usable size. */
  static @Nullable JsonDifference of(@Nullable StateFile one, @Nullable StateFile other)
      throws IOException {
    return one == null || other == null ? null : of(read(one), read(other));
  }

  static @Nullable JsonDifference of(byte[] one, byte[] other) {
    try {
      for (Equality equality : Equality.values()) {
        JsonValue first = new JsonValue(one, 0, equality);
        JsonValue second = new JsonValue(other, 0, equality);
        if (first.hash() != second.hash()) {
          return first.isObject() || first.isArray() ? at("$", first, second, equality) : null;
        }
      }
      return null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  private static byte[] read(StateFile state) throws IOException {
    if (Files.size(state.path()) - state.offset() > MAX_BYTES) {
      return new byte[0];
    }
    try (InputStream in = Files.newInputStream(state.path())) {
      in.skipNBytes(state.offset());
      return in.readAllBytes();
    }
  }

  /** Descends into two values that differ. */
  private static JsonDifference at(
      String path, @Nullable JsonValue one, @Nullable JsonValue other, Equality equality) {
    Step step = null;
    if (one != null && other != null && one.isObject() && other.isObject()) {
      step = firstField(one.children(), other.children());
    } else if (one != null && other != null && one.isArray() && other.isArray()) {
      step = firstElement(one.children(), other.children(), equality);
    }
    return step == null
        ? new JsonDifference(Printable.of(path), textOf(one), textOf(other))
        : at(path + step.name, step.one, step.other, equality);
  }

  /** A further part of the path, with the two values there. */
  private record Step(
      String name, @Nullable JsonValue one, @Nullable JsonValue other) {}

  private static @Nullable Step firstField(List<Child> one, List<Child> other) {
    Map<String, JsonValue> rest = new LinkedHashMap<>();
    other.forEach(field -> rest.put(field.name(), field.value()));
    for (Child field : one) {
      JsonValue twin = rest.remove(field.name());
      boolean isIgnored = field.value().isIgnored() && (twin == null || twin.isIgnored());
      if (!isIgnored && (twin == null || twin.hash() != field.value().hash())) {
        return new Step(nameOf(field.name()), field.value(), twin);
      }
    }
    return rest.entrySet().stream()
        .filter(field -> !field.getValue().isIgnored())
        .map(field -> new Step(nameOf(field.getKey()), null, field.getValue()))
        .findFirst()
        .orElse(null);
  }

  private static @Nullable Step firstElement(
      List<Child> one, List<Child> other, Equality equality) {
    int first = firstWithoutTwin(one, other, equality);
    int second = firstWithoutTwin(other, one, equality);
    return first < 0 && second < 0
        ? null
        : new Step(
            "[" + (first < 0 ? second : first) + "]",
            first < 0 ? null : one.get(first).value(),
            second < 0 ? null : other.get(second).value());
  }

  /** Returns the index of the first element that the other array lacks, or -1. */
  private static int firstWithoutTwin(List<Child> own, List<Child> other, Equality equality) {
    Map<Long, Integer> spare = new HashMap<>();
    for (int i = 0; i < other.size() && equality == Equality.LOOSE; i++) {
      if (!areEqualAt(i, other, own)) {
        spare.merge(other.get(i).value().hash(), 1, Integer::sum);
      }
    }
    for (int i = 0; i < own.size(); i++) {
      if (!areEqualAt(i, own, other)
          && spare.merge(own.get(i).value().hash(), -1, Integer::sum) < 0) {
        return i;
      }
    }
    return -1;
  }

  private static boolean areEqualAt(int index, List<Child> own, List<Child> other) {
    return index < other.size()
        && own.get(index).value().hash() == other.get(index).value().hash();
  }

  private static String nameOf(String field) {
    return PLAIN_NAME.matcher(field).matches() ? "." + field : "[\"" + field + "\"]";
  }

  private static String textOf(@Nullable JsonValue value) {
    return value == null ? "missing" : Printable.line(value.toString());
  }

  /** Returns a sentence in lower case, with the words that tell the two states apart. */
  String describe(String inOne, String inOther) {
    return "the states differ at " + path + ", which is " + one + " " + inOne + " and " + other
        + " " + inOther + ".";
  }
}
