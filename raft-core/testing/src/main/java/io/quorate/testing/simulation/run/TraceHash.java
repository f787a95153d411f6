// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.run;

import io.quorate.client.ClientResponse;
import io.quorate.message.Message;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.ForwardingMessage.Overloaded;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.MessageEncoder;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A hash of a sequence of values, which is the same on every JVM. It covers their numbers and
 * payloads. It covers neither texts for people nor the names of classes, so that it stays equal
 * while code is moved or renamed.
 */
final class TraceHash {
  /** The accessors of a record, without those of strings, which are texts for people. */
  private static final ClassValue<List<Method>> ACCESSORS = new ClassValue<>() {
    @Override
    protected List<Method> computeValue(Class<?> type) {
      return Arrays.stream(type.getRecordComponents())
          .filter(component -> component.getType() != String.class)
          .map(RecordComponent::getAccessor)
          .filter(Method::trySetAccessible)
          .toList();
    }
  };

  private long hash = 1;

  long value() {
    return hash;
  }

  void mix(long value) {
    hash = (hash ^ value) * 0x9E3779B97F4A7C15L;
    hash ^= hash >>> 29;
  }

  /** Mixes in a value. An object of an unknown kind counts only as being there. */
  void mix(@Nullable Object value) {
    mix(value == null ? -1 : 1);
    if (value instanceof Number number) {
      mix(number.longValue());
    } else if (value instanceof Boolean || value instanceof String || value instanceof Bytes) {
      mix(value.hashCode());
    } else if (value instanceof NodeId id) {
      mix(id.value());
    } else if (value instanceof Enum<?> constant) {
      mix(constant.name());
    } else if (value instanceof List<?> list) {
      list.forEach(this::mix);
      mix(list.size());
    } else if (value instanceof Map<?, ?> map) {
      mixInOrder(map instanceof SortedMap<?, ?> ? map : new TreeMap<>(map));
    } else if (value instanceof Message message && hasOnlyData(message)) {
      mix(MessageEncoder.encode(message));
    } else if (value instanceof ClientResponse response
        && response.outcome() != ClientResponse.Outcome.DONE) {
      mix(response.outcome()); // The content is a text for people.
    } else if (value instanceof Record record) {
      ACCESSORS.get(record.getClass()).forEach(accessor -> mix(read(record, accessor)));
    }
  }

  private void mixInOrder(Map<?, ?> map) {
    map.forEach((key, value) -> {
      mix(key);
      mix(value);
    });
  }

  /** Returns whether a message has bytes, and no text for people is among them. */
  private static boolean hasOnlyData(Message message) {
    return !(message instanceof InstallSnapshot
        || message instanceof AdminResponse
        || message instanceof Overloaded);
  }

  private static @Nullable Object read(Record record, Method accessor) {
    try {
      return accessor.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot call " + accessor, e);
    }
  }
}
