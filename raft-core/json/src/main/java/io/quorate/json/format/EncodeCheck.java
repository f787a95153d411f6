// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.quorate.Codec.Conversion;
import java.io.File;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds what a command or a result would lose in its JSON. A walk looks for objects that may come
 * back changed. Annotations and creators can preserve each of them, so if there is one, the check
 * reads the JSON and counts the classes at each place of the copy.
 */
final class EncodeCheck {
  private static final Map<Class<?>, String> WARNINGS = Map.of(
      BigDecimal.class,
      "a BigDecimal comes back as another class, such as a rounded Double. Declare it as a BigDecimal.",
      RelativePath.class,
      "a relative path comes back absolute, with the working directory of the process that has"
          + " encoded it. Store it as a String.",
      Comparator.class,
      "a sorted collection loses its comparator. Declare a List or a LinkedHashMap to keep the order.");

  /** Stands for a relative {@code Path} or {@code File} among the counted classes. */
  private interface RelativePath {}

  private final Frontend frontend;
  private final Logger log;
  private final SerializedValueVisitor values;
  private final Conversion<byte[], ?> reader;
  private final boolean isStrict;

  /** The places that the log has named. They are fields, so the classes bound their number. */
  private final Set<Suspect> reported = ConcurrentHashMap.newKeySet();

  /**
   * An object that may come back changed.
   *
   * @param value the object, if its class stays but its content may be lost
   */
  private record Suspect(
      Class<?> type, String place, @Nullable Object value) {
    boolean isSubclass() {
      return value == null && !WARNINGS.containsKey(type);
    }
  }

  private EncodeCheck(
      Frontend frontend,
      SerializedValueVisitor values,
      Conversion<byte[], ?> reader,
      boolean isStrict) {
    this.frontend = frontend;
    log = LoggerFactory.getLogger(frontend.codec());
    this.values = values;
    this.reader = reader;
    this.isStrict = isStrict;
  }

  static EncodeCheck warning(
      Frontend frontend, SerializedValueVisitor values, Conversion<byte[], ?> reader) {
    return new EncodeCheck(frontend, values, reader, false);
  }

  static EncodeCheck strict(
      Frontend frontend, SerializedValueVisitor values, Conversion<byte[], ?> reader) {
    return new EncodeCheck(frontend, values, reader, true);
  }

  /** Throws an {@link IllegalArgumentException} if the JSON of a value must not be stored. */
  void verify(@Nullable Object value, byte[] json) {
    Set<Suspect> suspects = new LinkedHashSet<>();
    values.forEach(value, (each, declared, place) -> {
      if (Subclasses.hasDataInTarget(each, frontend)) {
        throw new IllegalArgumentException(
            text(place, "a proxy keeps its data in its target. Encode that target instead."));
      } else if (mayChange(each, declared) || mayLoseContent(each, declared)) {
        suspects.add(suspectOf(each, declared, place));
      }
    });
    // At a generic place, the same subclass may come back as another superclass next time.
    suspects.removeIf(suspect -> !suspect.isSubclass() && reported.contains(suspect));
    if (!suspects.isEmpty()) {
      compareWithCopy(value, json, suspects);
    }
  }

  private static boolean mayChange(Object value, JavaType declared) {
    return isRelative(value)
        || (CollectionBehaviour.hasComparator(value) && TypeRules.isSorted(declared))
        || ((value instanceof BigDecimal || Subclasses.hasConcreteSuperclass(value))
            && !declared.hasRawClass(Subclasses.classWithData(value)));
  }

  private static boolean isRelative(Object value) {
    return (value instanceof Path path && !path.isAbsolute())
        || (value instanceof File file && !file.isAbsolute());
  }

  private boolean mayLoseContent(Object value, JavaType declared) {
    return !(value instanceof StackTraceElement) // It loses only the name of its class loader.
        && declared.hasRawClass(value.getClass())
        && values.isWrittenByGetters(declared);
  }

  private Suspect suspectOf(Object value, JavaType declared, String place) {
    Class<?> type = CollectionBehaviour.hasComparator(value)
        ? Comparator.class
        : Subclasses.classWithData(value);
    return new Suspect(
        isRelative(value) ? RelativePath.class : type,
        place,
        mayLoseContent(value, declared) ? value : null);
  }

  private void compareWithCopy(@Nullable Object value, byte[] json, Set<Suspect> suspects) {
    Object copy;
    try {
      copy = reader.apply(json);
    } catch (UnrecognizedPropertyException e) {
      suspects.forEach(suspect -> checkSubclass(suspect, e.getReferringClass()));
      return;
    } catch (Exception e) {
      return; // Nothing is lost in silence, because decode fails alike.
    }
    Map<Suspect, Integer> gains = new HashMap<>();
    count(value, -1, gains);
    count(copy, 1, gains);
    for (Suspect suspect : suspects) {
      if (gains.getOrDefault(suspect, 0) >= 0) {
        continue;
      }
      if (suspect.value != null) {
        throw new IllegalArgumentException(text(
            suspect.place,
            "a " + suspect.type.getName()
                + " loses its content. Use a type that docs/use/json.md lists."));
      } else if (!suspect.isSubclass()) {
        report(suspect, requireNonNull(WARNINGS.get(suspect.type)));
      } else {
        gains.forEach((other, gain) -> {
          if (gain > 0 && other.place.equals(suspect.place)) {
            checkSubclass(suspect, other.type);
          }
        });
      }
    }
  }

  private void count(@Nullable Object value, int step, Map<Suspect, Integer> gains) {
    values.forEach(
        value,
        (each, type, place) -> gains.merge(suspectOf(each, type, place), step, Integer::sum));
  }

  private void checkSubclass(Suspect suspect, Class<?> read) {
    if (read == suspect.type || !read.isAssignableFrom(suspect.type)) {
      return;
    }
    String reason =
        "a " + suspect.type.getName() + " comes back as its superclass " + read.getName()
            + ". Declare a sealed type that permits it if nothing is stored yet. Otherwise add a"
            + " field or a kind of command.";
    if (Subclasses.addsMembers(suspect.type, read)
        || Subclasses.addsAnnotations(suspect.type, read)) {
      throw new IllegalArgumentException(text(suspect.place, reason));
    }
    report(suspect, reason); // Only a program that asks for the class can tell the difference.
  }

  private void report(Suspect suspect, String reason) {
    boolean isRefusable = suspect.type != Comparator.class; // All elements arrive.
    if (isStrict && isRefusable) {
      throw new IllegalArgumentException(text(suspect.place, reason));
    } else if (reported.add(suspect)) {
      log.warn(
          "JSON changes {}: {}{}",
          suspect.place,
          reason,
          isRefusable ? " JsonCodec.strict refuses such a value." : "");
    }
  }

  private static String text(String place, String reason) {
    return "JSON would change " + place + ": " + reason;
  }
}
