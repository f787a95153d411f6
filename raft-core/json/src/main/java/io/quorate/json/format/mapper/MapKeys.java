// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.StdKeySerializers;

/**
 * Refuses keys of the application that Jackson would write with {@code toString()}. It would read
 * the key {@code Name[value=a]} as {@code new Name("Name[value=a]")}, without an error.
 */
public final class MapKeys extends BeanSerializerModifier {
  private static final long serialVersionUID = 1;

  public static final String REPAIR =
      "Use a string as the key, or nested maps. Or give the class a method"
          + " with @JsonValue that returns a String, and a static method with @JsonCreator that takes"
          + " this String.";

  @Override
  public JsonSerializer<?> modifyKeySerializer(
      SerializationConfig config, JavaType type, BeanDescription bean, JsonSerializer<?> writer) {
    String name = type.getRawClass().getName();
    if (writer instanceof StdKeySerializers.Default && !name.startsWith("java.")) {
      throw new IllegalArgumentException(
          name + " needs a @JsonValue, or JSON cannot restore it as the key of a map. " + REPAIR);
    }
    return writer;
  }
}
