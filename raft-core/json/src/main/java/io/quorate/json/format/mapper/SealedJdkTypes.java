// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.Set;

/**
 * The second form of the types that the JDK has sealed. Preview 3 has stored them with the name of
 * their class, as in {@code ["RegularEnumSet",["A"]]}. Both forms are read.
 */
public final class SealedJdkTypes extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;
  private static final Set<Class<?>> SCALARS =
      Set.of(ZoneId.class, InetAddress.class, ByteBuffer.class);

  static boolean isOne(Class<?> type) {
    return type == EnumSet.class || SCALARS.contains(type);
  }

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> reader) {
    return SCALARS.contains(bean.getBeanClass()) ? new BothForms(reader, false) : reader;
  }

  @Override
  public JsonDeserializer<?> modifyCollectionDeserializer(
      DeserializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonDeserializer<?> reader) {
    return type.hasRawClass(EnumSet.class) ? new BothForms(reader, true) : reader;
  }

  private static final class BothForms extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    private final boolean isSet;

    BothForms(JsonDeserializer<?> plain, boolean isSet) {
      super(plain);
      this.isSet = isSet;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new BothForms(plain, isSet);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
      if (!in.isExpectedStartArrayToken()) {
        return super.deserialize(in, context);
      }
      JsonNode array = context.readTree(in);
      boolean isTyped =
          array.size() == 2 && array.get(0).isTextual() && array.get(1).isArray() == isSet;
      try (JsonParser plain = (isTyped ? array.get(1) : array).traverse(in.getCodec())) {
        plain.nextToken();
        return super.deserialize(plain, context);
      }
    }
  }
}
