// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.std.CollectionDeserializer;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.MapDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringCollectionDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import io.quorate.json.format.mapper.TrackedInstances;
import io.quorate.json.store.Kind;
import io.quorate.json.store.Store;
import java.io.IOException;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A restore that needs little heap, because it empties each large collection into a
 * {@link Fingerprint} while Jackson fills it. Such a collection then fails at any use. So if the
 * restore succeeds, no code of the application has missed an element, and a whole restore has the
 * same fingerprint.
 */
final class PiecewiseRestore {
  /** Size of the JSON after which the elements of a collection are dropped. */
  private static final long PIECE_BYTES = 1 << 20;

  private final Fingerprint fingerprint;
  private final DeclaredType types;
  private final LongSupplier position;

  /** Whether any collection has been emptied. */
  boolean hasEmptied;

  /**
   * Creates the attribute of one reader.
   *
   * @param position returns how much JSON has been read
   */
  PiecewiseRestore(Fingerprint fingerprint, DeclaredType types, LongSupplier position) {
    this.fingerprint = fingerprint;
    this.types = types;
    this.position = position;
  }

  static SimpleModule module() {
    return new SimpleModule("pieces").setDeserializerModifier(new BeanDeserializerModifier() {
      private static final long serialVersionUID = 1;

      @Override
      public JsonDeserializer<?> modifyMapDeserializer(
          DeserializationConfig config,
          MapType type,
          BeanDescription bean,
          JsonDeserializer<?> reader) {
        return reader instanceof MapDeserializer ? Emptying.of(reader, type) : reader;
      }

      @Override
      public JsonDeserializer<?> modifyCollectionDeserializer(
          DeserializationConfig config,
          CollectionType type,
          BeanDescription bean,
          JsonDeserializer<?> reader) {
        return reader instanceof CollectionDeserializer
                || reader instanceof StringCollectionDeserializer
            ? Emptying.of(reader, type)
            : reader;
      }
    });
  }

  @SuppressWarnings({"serial", "unchecked"})
  private static final class Emptying extends DelegatingDeserializer {
    private final JavaType type;

    private Emptying(JsonDeserializer<?> reader, JavaType type) {
      super(reader);
      this.type = type;
    }

    static JsonDeserializer<?> of(JsonDeserializer<?> reader, JavaType type) {
      boolean isTracked = Kind.of(TrackedInstances.classFor(type.getRawClass())) != null;
      return isTracked ? new Emptying(reader, type) : reader;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> reader) {
      return new Emptying(reader, type);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
      var restore = (PiecewiseRestore) context.getAttribute(PiecewiseRestore.class);
      Object collection = ((ValueInstantiator.Gettable) _delegatee)
          .getValueInstantiator()
          .createUsingDefault(context);
      Filling filling = restore.new Filling(type, collection);
      ((JsonDeserializer<Object>) _delegatee)
          .deserialize(in, context, collection instanceof Map ? filling.asMap() : filling);
      if (filling.isEmptied) {
        filling.empty();
        requireNonNull(Store.of(collection)).discard();
      }
      return collection;
    }
  }

  /** What Jackson fills in place of a collection. */
  @SuppressWarnings("unchecked")
  private final class Filling extends AbstractCollection<Object> {
    private final JavaType type;
    private final Object collection;
    private long pieceStart = position.getAsLong();
    private boolean isEmptied;

    Filling(JavaType type, Object collection) {
      this.type = type;
      this.collection = collection;
    }

    @Override
    public boolean add(Object element) {
      ((Collection<Object>) collection).add(element);
      emptyIfFull();
      return true;
    }

    private void emptyIfFull() {
      if (position.getAsLong() - pieceStart >= PIECE_BYTES) {
        empty();
      }
    }

    void empty() {
      fingerprint.addPiece(types.of(type), collection);
      (collection instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) collection).clear();
      pieceStart = position.getAsLong();
      isEmptied = true;
      hasEmptied = true;
    }

    @Override
    public Iterator<Object> iterator() {
      return Collections.emptyIterator();
    }

    @Override
    public int size() {
      return 0;
    }

    Map<Object, Object> asMap() {
      return new AbstractMap<>() {
        @Override
        public @Nullable Object put(Object key, Object value) {
          ((Map<Object, Object>) collection).put(key, value);
          emptyIfFull();
          return null;
        }

        @Override
        public Set<Map.Entry<Object, Object>> entrySet() {
          return Set.of();
        }
      };
    }
  }
}
