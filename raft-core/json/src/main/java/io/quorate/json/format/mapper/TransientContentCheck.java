// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import io.quorate.json.format.JdkValues;
import io.quorate.json.format.Reflection;
import io.quorate.json.format.bytecode.JavaSerialization;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

/**
 * Refuses to write the fields of a class that keeps its content in {@code transient} fields and
 * saves it with a {@code writeObject}, as Guava's multimaps do. The JSON would lack that content.
 */
public final class TransientContentCheck extends BeanSerializerModifier {
  private static final long serialVersionUID = 1;

  /** The failure of a write, to which Jackson adds the path. */
  public static final class Refusal extends JsonMappingException {
    private static final long serialVersionUID = 1;

    private Refusal(JsonGenerator out, Class<?> type) {
      super(
          out,
          "a " + type.getName() + " keeps its content in transient fields, which JSON does not"
              + " store. Use plain collections, such as a Map of Sets, or give it a serializer.");
    }

    /** Jackson's own message has the keys of maps, which do not belong in logs and findings. */
    @Override
    protected String _buildMessage() {
      return getOriginalMessage();
    }
  }

  public static SimpleModule module() {
    return new SimpleModule("hidden").setSerializerModifier(new TransientContentCheck());
  }

  /** Jackson asks other methods about collections and maps. */
  @Override
  public JsonSerializer<?> modifySerializer(
      SerializationConfig config, BeanDescription bean, JsonSerializer<?> writer) {
    boolean writesFields =
        writer instanceof BeanSerializerBase || writer instanceof UnknownSerializer;
    return writesFields && hidesContent(bean) ? new Refuser() : writer;
  }

  public static boolean hidesContent(BeanDescription bean) {
    List<Class<?>> classes = Stream.<Class<?>>iterate(
            bean.getBeanClass(),
            type -> type != null && !JdkValues.isOfJdk(type),
            Class::getSuperclass)
        .toList();
    if (!JavaSerialization.maySaveTransientFields(classes)) {
      return false;
    }
    // An annotation on the field or on its getter stores a transient field.
    List<String> stored = bean.findProperties().stream()
        .filter(BeanPropertyDefinition::couldSerialize)
        .map(BeanPropertyDefinition::getInternalName)
        .toList();
    return Reflection.instanceFields(bean.getBeanClass()).stream()
        .filter(field -> Modifier.isTransient(field.getModifiers()))
        .anyMatch(field -> !stored.contains(field.getName()));
  }

  /** Fails only for a value, so that a field of such a class may be null. */
  private static final class Refuser extends JsonSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      throw new Refusal(out, value.getClass());
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator out, SerializerProvider provider, TypeSerializer names)
        throws IOException {
      serialize(value, out, provider);
    }
  }
}
