// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Counts the classes of objects and numbers, and the sorted collections, that Jackson shows to a
 * generator. Preview 3 starts with every state whose copy has no lower count, so <b>the counts must
 * not become more exact</b>.
 */
final class ClassCounts extends JsonGeneratorDelegate {
  private final Map<String, Integer> counts = new HashMap<>();

  private ClassCounts(JsonGenerator out) {
    super(out);
  }

  /** Returns whether any count of a copy is lower than that of its original. */
  static boolean isLower(ObjectWriter writer, @Nullable Object copy, @Nullable Object original) {
    Map<String, Integer> kept = of(writer, copy);
    return of(writer, original).entrySet().stream()
        .anyMatch(kind -> kept.getOrDefault(kind.getKey(), 0) < kind.getValue());
  }

  private static Map<String, Integer> of(ObjectWriter writer, @Nullable Object value) {
    try (var out = new ClassCounts(writer.createGenerator(OutputStream.nullOutputStream()))) {
      writer.writeValue(out, value);
      return out.counts;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void writeStartArray(Object value) throws IOException {
    countClassOf(value);
    super.writeStartArray(value);
  }

  @Override
  public void writeStartArray(Object value, int size) throws IOException {
    countClassOf(value);
    super.writeStartArray(value, size);
  }

  @Override
  public void writeStartObject(Object value) throws IOException {
    countClassOf(value);
    super.writeStartObject(value);
  }

  @Override
  public void writeNumber(long value) throws IOException {
    count("Long");
    super.writeNumber(value);
  }

  @Override
  public void writeNumber(BigDecimal value) throws IOException {
    count("BigDecimal");
    super.writeNumber(value);
  }

  private void countClassOf(@Nullable Object value) {
    if (value instanceof SortedSet<?> set) {
      countSorted("SortedSet", set.comparator());
    } else if (value instanceof SortedMap<?, ?> map) {
      countSorted("SortedMap", map.comparator());
    } else if (value instanceof PriorityQueue<?> queue) {
      countSorted("PriorityQueue", queue.comparator());
    } else if (value instanceof EnumSet || value instanceof EnumMap) {
      count("EnumSet or EnumMap");
    } else if (value != null && !(value instanceof Collection || value instanceof Map)) {
      count(value.getClass().getName());
    }
  }

  private void countSorted(String kind, @Nullable Comparator<?> comparator) {
    count(comparator == null ? kind : kind + " with a comparator");
  }

  private void count(String kind) {
    counts.merge(kind, 1, Integer::sum);
  }
}
