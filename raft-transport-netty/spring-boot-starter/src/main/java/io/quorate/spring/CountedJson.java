// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a value, with a count of what JSON does not record: the classes of objects and
 * numbers, and which collections sort. Reading takes these from the declared types, so a
 * {@code TreeSet} in a field of the type {@code Set} stops sorting on a restored server.
 */
final class CountedJson {
  private final ByteArrayOutputStream json = new ByteArrayOutputStream();
  private final Map<String, Integer> counts = new HashMap<>();

  CountedJson(ObjectWriter writer, Object value) {
    try (JsonGenerator out = new Counter(writer.createGenerator(json))) {
      writer.writeValue(out, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  byte[] bytes() {
    return json.toByteArray();
  }

  /** Throws if the restored copy lacks something that this value has. */
  void requireKeptBy(CountedJson restored) {
    List<String> lost = counts.entrySet().stream()
        .filter(kind -> kind.getValue() > restored.counts.getOrDefault(kind.getKey(), 0))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
    if (!lost.isEmpty()) {
      throw new IllegalStateException("a restore would change " + lost
          + ": declare the exact classes, such as TreeSet or Long, and use no comparator");
    }
  }

  private void count(String kind) {
    counts.merge(kind, 1, Integer::sum);
  }

  private void countSorted(String kind, @Nullable Comparator<?> comparator) {
    count(comparator == null ? kind : kind + " with a comparator");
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

  /** Jackson shows a generator each object and collection that it writes. */
  private final class Counter extends JsonGeneratorDelegate {
    Counter(JsonGenerator out) {
      super(out);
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
  }
}
