// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.quorate.json.format.JdkValues;
import java.io.IOException;
import java.time.Year;
import java.util.Calendar;
import java.util.Date;

/**
 * The reading of JSON that a person may have typed. It refuses what Jackson would otherwise guess,
 * such as 12 for {@code 12.99}, or a date for a number. Stored JSON is never read in this way.
 */
public final class LiteralReading extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;

  public static void configure(JsonMapper.Builder mapper) {
    mapper
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .addModule(new SimpleModule("literal").setDeserializerModifier(new LiteralReading()));
  }

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> reader) {
    Class<?> type = bean.getBeanClass();
    boolean isTime = type.getPackageName().equals("java.time")
        || Date.class.isAssignableFrom(type)
        || Calendar.class.isAssignableFrom(type);
    boolean isScalar = isTime || type.isPrimitive() || JdkValues.isImmutable(type);
    return isScalar && type != String.class ? new Literal(reader, type, isTime) : reader;
  }

  private static final class Literal extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    private final Class<?> type;
    private final boolean isTime;

    Literal(JsonDeserializer<?> guessing, Class<?> type, boolean isTime) {
      super(guessing);
      this.type = ClassUtil.primitiveType(type) == null ? type : ClassUtil.primitiveType(type);
      this.isTime = isTime;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> guessing) {
      return new Literal(guessing, type, isTime);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
      String text = in.getText();
      boolean isNumber = in.currentToken().isNumeric();
      boolean isGuess = isTime
          ? type != Year.class && (isNumber || text.matches("-?[0-9.]*|\\["))
          : isNumber && (type == boolean.class || type == char.class);
      Object value = isGuess ? null : super.deserialize(in, context);
      // Jackson reads an empty text as 0, and 200 as the byte -56.
      if (value == null
          || (type.isPrimitive() && type != char.class && (text.isBlank() || text.equals("null")))
          || (value instanceof Byte small && small < 0 && !text.startsWith("-"))) {
        return context.reportInputMismatch(
            this,
            "this is no %s%s",
            type.getSimpleName(),
            isTime ? ". Write it as a string in ISO 8601" : "");
      }
      return value;
    }

    /** Jackson would read null as 0. */
    @Override
    public Object getNullValue(DeserializationContext context) throws JsonMappingException {
      return _delegatee.handledType().isPrimitive()
          ? context.reportInputMismatch(this, "null is no %s", type)
          : super.getNullValue(context);
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) throws JsonMappingException {
      return _delegatee.getAbsentValue(context);
    }
  }
}
