// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.json.format.mapper.DefaultValueFields;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The hash of the values in a state. An unused value has the hash 0, and a field with that hash is
 * left out. So a new field changes nothing until it is used.
 *
 * <p>Servers store digests and compare them with those of other releases, so <b>no result may ever
 * change</b>. For the same reason nothing here uses {@code hashCode()}.
 */
sealed class ValueDigest permits Fingerprint {
  private static final long STEP = 0x9e3779b97f4a7c15L;
  private static final int BYTES_PER_VALUE = 7;

  /** What the text of such a value needs beyond {@link #BYTES_PER_VALUE}. */
  private static final int UUID_BYTES = 32;

  private static final int TIME_BYTES = 20;

  /** JSON has only the 0, which a release without the field ignores. */
  private static final List<Object> ZEROS =
      List.of(OptionalInt.of(0), OptionalLong.of(0), OptionalDouble.of(0), OptionalDouble.of(-0.0));

  /** The objects with an identity that enclose the present value. */
  private final Set<Object> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());

  /** A rough size of the JSON of the values so far. */
  private long bytes;

  private final HeapCount heap = new HeapCount();
  private boolean hasKotlinDeque;
  private final boolean hasOrder;
  final Reading reading;

  /** The hashes of some elements of a collection or a map. */
  static final class Elements {
    private final boolean isInOrder;
    private long sum;
    long chain;

    Elements(boolean isInOrder) {
      this.isInOrder = isInOrder;
    }
  }

  ValueDigest(Reading reading, boolean hasOrder) {
    this.reading = reading;
    this.hasOrder = hasOrder;
  }

  /** Returns the hash of a state, which is never 0, and its size. */
  static Measure of(DeclaredType type, @Nullable Object state, Reading reading, boolean hasOrder) {
    ValueDigest walk = new ValueDigest(reading, hasOrder);
    long hash = nonZero(walk.hash(type, state));
    return new Measure(hash, walk.bytes, walk.heap, walk.hasKotlinDeque);
  }

  long hash(DeclaredType type, @Nullable Object value) {
    bytes += BYTES_PER_VALUE;
    if (value == null) {
      return 0;
    } else if (value instanceof String text) {
      bytes += text.length();
      long hash = ofText(text);
      heap.addText(text, hash);
      return hash;
    } else if (value instanceof Long || value instanceof Integer) {
      if (!type.isPrimitive()) {
        heap.addNumber((Number) value);
      }
      return mix(((Number) value).longValue());
    }
    bytes += value instanceof UUID ? UUID_BYTES : value instanceof Temporal ? TIME_BYTES : 0;
    Layout layout = type.layoutOf(value);
    layout.requireOpen();
    if (layout.hasIdentity && !enclosing.add(value)) {
      return STEP;
    }
    Object content = layout.hasContent() ? reading.contentOf(value) : value;
    if (!type.isPrimitive()) {
      heap.add(layout, value, content);
    }
    hasKotlinDeque |= layout.isKotlinDeque;
    long hash = ofContent(layout, value, content)
        + (layout.fields.isEmpty() ? 0 : ofFields(layout, reading.fieldsOf(value)));
    if (layout.hasIdentity) {
      enclosing.remove(value);
    }
    return layout.typeHash == 0 ? hash : pair(layout.typeHash, hash);
  }

  private long ofFields(Layout layout, Object value) {
    long sum = 0;
    for (int i = 0; i < layout.fields.size(); i++) {
      Layout.Part part = layout.fields.get(i);
      bytes += part.field().getName().length();
      long hash = part.isBackReference() ? 0 : ofField(part, part.of(value));
      sum += hash == 0 ? 0 : pair(part.nameHash(), hash);
    }
    return sum;
  }

  long ofField(Layout.Part part, @Nullable Object value) {
    return hash(part.type(), value);
  }

  @SuppressWarnings("EnumOrdinal") // The table has the hashes of the names.
  private long ofContent(Layout layout, Object value, Object content) {
    return switch (layout.kind) {
      case CONSTANT, OPAQUE -> ofScalar(content);
      case ENUM -> layout.constantHashes[((Enum<?>) value).ordinal()];
      case PRIMITIVE_ARRAY -> countedPrimitives(content);
      case ARRAY, COLLECTION, MAP -> {
        Elements elements =
            new Elements(layout.kind == Layout.Kind.ARRAY ? hasOrder : isInOrder(layout, value));
        add(elements, layout, content);
        yield finish(elements, value);
      }
      case ENTRY -> ofEntry(layout, (Map.Entry<?, ?>) content);
      case REFERENCE -> {
        Collection<?> referred = Layout.elementsOf(content);
        yield referred.isEmpty() ? 0 : hash(layout.elements, referred.iterator().next());
      }
      case OBJECT -> 0;
    };
  }

  /** A restore turns a {@code Set.of()} in a field of the type {@code Collection} into a list. */
  boolean isInOrder(Layout layout, Object collection) {
    return hasOrder
        && layout.kind == Layout.Kind.COLLECTION
        && CollectionBehaviour.isSequence(collection)
        && !layout.declared.isAnyCollection();
  }

  final void add(Elements elements, Layout layout, Object content) {
    boolean isMap = layout.kind == Layout.Kind.MAP;
    for (Object element : isMap ? ((Map<?, ?>) content).entrySet() : Layout.elementsOf(content)) {
      long hash =
          isMap ? ofEntry(layout, (Map.Entry<?, ?>) element) : hash(layout.elements, element);
      elements.sum += isMap ? hash : pair(0, hash);
      elements.chain = pair(elements.chain, hash);
    }
  }

  long finish(Elements elements, Object collection) {
    return elements.isInOrder ? elements.chain : elements.sum;
  }

  private long ofEntry(Layout layout, Map.Entry<?, ?> entry) {
    return pair(hash(layout.keys, entry.getKey()), hash(layout.elements, entry.getValue()));
  }

  private long countedPrimitives(Object array) {
    bytes += (array instanceof byte[] ? 1L : BYTES_PER_VALUE) * Array.getLength(array);
    return ofPrimitives(array);
  }

  private static long ofPrimitives(Object array) {
    long hash = 0;
    if (array instanceof byte[] bytes) {
      for (byte each : bytes) {
        hash = step(hash, each);
      }
      return mix(hash);
    }
    for (int i = 0; i < Array.getLength(array); i++) {
      hash = pair(hash, ofScalar(Array.get(array, i)));
    }
    return hash;
  }

  private static long ofScalar(Object value) {
    if (value instanceof Instant time) {
      return pair(time.getEpochSecond(), time.getNano());
    } else if (value instanceof UUID id) {
      return pair(id.getMostSignificantBits(), id.getLeastSignificantBits());
    } else if (value instanceof Boolean flag) {
      return flag ? STEP : 0;
    } else if (value instanceof Double || value instanceof Float) {
      // Their texts differ between JDKs.
      double number = ((Number) value).doubleValue();
      return number == 0 ? 0 : mix(Double.doubleToLongBits(number));
    } else if (value instanceof BigDecimal number) {
      return number.signum() == 0 ? 0 : pair(ofScalar(number.unscaledValue()), number.scale());
    } else if (value instanceof BigInteger number) {
      return number.bitLength() < Long.SIZE
          ? mix(number.longValue())
          : ofPrimitives(number.toByteArray());
    } else if (value instanceof Long
        || value instanceof Integer
        || value instanceof Short
        || value instanceof Byte
        || value instanceof AtomicLong
        || value instanceof AtomicInteger) {
      return mix(((Number) value).longValue());
    }
    return DefaultValueFields.isUnused(value) || ZEROS.contains(value)
        ? 0
        : ofText(JdkValues.text(value));
  }

  static long ofText(String text) {
    long hash = 0;
    for (int i = 0; i < text.length(); i++) {
      hash = step(hash, text.charAt(i));
    }
    return mix(hash);
  }

  private static long step(long hash, int next) {
    return (Long.rotateLeft(hash, 23) + next + STEP) * STEP;
  }

  static long pair(long first, long second) {
    return mix(mix(first + STEP) + second);
  }

  private static long nonZero(long hash) {
    return hash == 0 ? STEP : hash;
  }

  /** Spreads each bit over all others. Only 0 gives 0. */
  private static long mix(long value) {
    long bits = (value ^ (value >>> 32)) * STEP;
    bits = (bits ^ (bits >>> 29)) * STEP;
    return bits ^ (bits >>> 32);
  }
}
