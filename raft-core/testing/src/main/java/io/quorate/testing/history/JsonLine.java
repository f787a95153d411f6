// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.quorate.text.Printable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A line with one flat JSON object. Only this class needs Jackson, which is optional. */
final class JsonLine {
  private static final JsonFactory FACTORY =
      JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private JsonLine() {}

  /** Returns the values by name: a String, a Long, a Boolean, null, or a List of these. */
  static Map<String, @Nullable Object> parse(String text, int line)
      throws IOException, HistoryFormatException {
    JsonParser json = FACTORY.createParser(text);
    try {
      Map<String, @Nullable Object> object = new LinkedHashMap<>();
      if (json.nextToken() != JsonToken.START_OBJECT) {
        throw new JsonParseException(json, "expected {");
      }
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        object.put(name, json.nextToken() == JsonToken.START_ARRAY ? array(json) : scalar(json));
      }
      if (json.nextToken() != null) {
        throw new JsonParseException(json, "expected the end of the line");
      }
      json.close();
      return object;
    } catch (JsonProcessingException e) {
      throw new HistoryFormatException(
          line,
          "column " + json.currentLocation().getColumnNr() + ": "
              + Printable.of(e.getOriginalMessage()));
    }
  }

  private static List<@Nullable Object> array(JsonParser json) throws IOException {
    List<@Nullable Object> array = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      array.add(scalar(json));
    }
    return array;
  }

  private static @Nullable Object scalar(JsonParser json) throws IOException {
    return switch (json.currentToken()) {
      case VALUE_STRING -> json.getText();
      case VALUE_NUMBER_INT -> json.getLongValue();
      case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
      case VALUE_NULL -> null;
      default ->
        throw new JsonParseException(json, "expected a string, an integer, true, false or null");
    };
  }
}
