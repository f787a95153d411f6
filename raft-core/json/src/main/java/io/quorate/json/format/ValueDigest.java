// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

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
final class ValueDigest {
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

  private final boolean hasOrder;

  private ValueDigest(boolean hasOrder) {
    this.hasOrder = hasOrder;
  }

  /** Returns the hash of a state, which is never 0, and its size. */
  static StoredJson.Measure of(DeclaredType type, @Nullable Object state, boolean hasOrder) {
    ValueDigest walk = new ValueDigest(hasOrder);
    long hash = nonZero(walk.hash(type, state));
    return new StoredJson.Measure(hash, walk.bytes);
  }

  private long hash(DeclaredType type, @Nullable Object value) {
    bytes += BYTES_PER_VALUE;
    if (value == null) {
      return 0;
    } else if (value instanceof String text) {
      bytes += text.length();
      return ofText(text);
    } else if (value instanceof Long || value instanceof Integer) {
      return mix(((Number) value).longValue());
    }
    bytes += value instanceof UUID ? UUID_BYTES : value instanceof Temporal ? TIME_BYTES : 0;
    Layout layout = type.layoutOf(value);
    layout.requireOpen();
    if (layout.hasIdentity && !enclosing.add(value)) {
      return STEP;
    }
    long hash = ofContent(layout, value) + ofFields(layout, value);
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
      long hash = part.isBackReference() ? 0 : hash(part.type(), part.of(value));
      sum += hash == 0 ? 0 : pair(part.nameHash(), hash);
    }
    return sum;
  }

  @SuppressWarnings("EnumOrdinal") // The table has the hashes of the names.
  private long ofContent(Layout layout, Object value) {
    return switch (layout.kind) {
      case CONSTANT, OPAQUE -> ofScalar(value);
      case ENUM -> layout.constantHashes[((Enum<?>) value).ordinal()];
      case PRIMITIVE_ARRAY -> countedPrimitives(value);
      case ARRAY -> inOrder(layout.elements, Layout.elementsOf(value));
      case COLLECTION ->
        // A restore turns a Set.of() in a field of the type Collection into a list.
        CollectionBehaviour.isSequence(value) && !layout.declared.isAnyCollection()
            ? inOrder(layout.elements, (Collection<?>) value)
            : inAnyOrder(layout.elements, (Collection<?>) value);
      case MAP -> {
        long sum = 0;
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
          sum += ofEntry(layout, entry);
        }
        yield sum;
      }
      case ENTRY -> ofEntry(layout, (Map.Entry<?, ?>) value);
      case REFERENCE -> {
        Collection<?> content = Layout.elementsOf(value);
        yield content.isEmpty() ? 0 : hash(layout.elements, content.iterator().next());
      }
      case OBJECT -> 0;
    };
  }

  private long ofEntry(Layout layout, Map.Entry<?, ?> entry) {
    return pair(hash(layout.keys, entry.getKey()), hash(layout.elements, entry.getValue()));
  }

  private long inOrder(DeclaredType type, Collection<?> elements) {
    if (!hasOrder) {
      return inAnyOrder(type, elements);
    }
    long hash = 0;
    for (Object element : elements) {
      hash = pair(hash, hash(type, element));
    }
    return hash;
  }

  private long inAnyOrder(DeclaredType type, Collection<?> elements) {
    long sum = 0;
    for (Object element : elements) {
      sum += pair(0, hash(type, element));
    }
    return sum;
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

  private static long pair(long first, long second) {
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
