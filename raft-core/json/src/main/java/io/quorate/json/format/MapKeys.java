// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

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
final class MapKeys extends BeanSerializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public JsonSerializer<?> modifyKeySerializer(
      SerializationConfig config, JavaType type, BeanDescription bean, JsonSerializer<?> writer) {
    String name = type.getRawClass().getName();
    if (writer instanceof StdKeySerializers.Default && !name.startsWith("java.")) {
      throw new IllegalArgumentException(
          name + " needs a @JsonValue, or JSON cannot restore it as the key of a map");
    }
    return writer;
  }
}
