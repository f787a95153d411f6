// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import io.quorate.json.Since;
import io.quorate.json.format.mapper.DefaultValueFields;
import java.util.List;
import java.util.function.Function;

/**
 * Omits a field with {@link Since} only if it comes back alike without being written. So a boxed 0
 * is written, which a release without the field ignores.
 */
final class SinceFields extends BeanSerializerModifier {
  private static final long serialVersionUID = 1;

  private final transient Function<JavaType, DeclaredType> types;

  SinceFields(Function<JavaType, DeclaredType> types) {
    this.types = types;
  }

  @Override
  public List<BeanPropertyWriter> changeProperties(
      SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> fields) {
    for (BeanPropertyDefinition property : bean.findProperties()) {
      fields.replaceAll(field ->
          field.getName().equals(property.getName()) && field.getAnnotation(Since.class) != null
              ? new Omitting(field, types.apply(bean.getType()), property.getInternalName())
              : field);
    }
    return fields;
  }

  private static final class Omitting extends BeanPropertyWriter {
    private static final long serialVersionUID = 1;

    private final transient DeclaredType owner;
    private final String field;

    Omitting(BeanPropertyWriter plain, DeclaredType owner, String field) {
      super(plain);
      this.owner = owner;
      this.field = field;
    }

    private Omitting(Omitting other, PropertyName name) {
      super(other, name);
      owner = other.owner;
      field = other.field;
    }

    @Override
    protected BeanPropertyWriter _new(PropertyName name) {
      return new Omitting(this, name);
    }

    @Override
    public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider provider)
        throws Exception {
      if (!DefaultValueFields.isUnused(get(bean)) || !owner.layoutOf(bean).omits(bean, field)) {
        super.serializeAsField(bean, out, provider);
      }
    }
  }
}
