// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import io.quorate.json.format.mapper.Mappers;
import io.quorate.json.format.mapper.TransientContentCheck;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A place at which a value would not come back from its JSON. It names no values and no keys,
 * because it ends up in logs and findings.
 *
 * @param path the fields that lead from the value to the place, such as {@code .orders[*].price}
 * @param reason what happens, and the repair
 * @param arrival what the place has after a restore, or null if there is no restore
 */
public record Difference(
    String path, String reason, @Nullable String arrival) {
  /** The reason for a value that nests too deeply. */
  public static final String TOO_DEEP =
      "it has a cycle, or more than " + Mappers.MAX_DEPTH + " levels. Keep the objects in a"
          + " list or a map, and let them refer to each other by keys.";

  /** The reason for the key null. */
  public static final String NULL_KEY =
      "a map has the key null, which JSON lacks. Refuse null in validate(), or use another key.";

  /** Returns the place and the reason of a failure to write or to read a value. */
  static Difference of(Exception failure) {
    if (!(failure instanceof JsonMappingException mapping)) {
      return new Difference("", reasonOf(failure), null);
    }
    StringBuilder path = new StringBuilder();
    // A cycle has a path of a thousand steps.
    mapping.getPath().stream().limit(12).forEach(step -> path.append(nameOf(step)));
    return new Difference(path.toString(), reasonOf(failure), null);
  }

  private static String nameOf(JsonMappingException.Reference step) {
    Object from = step.getFrom();
    boolean isKey =
        from instanceof Map || (from instanceof Class<?> type && Map.class.isAssignableFrom(type));
    return step.getFieldName() == null || isKey ? "[*]" : "." + step.getFieldName();
  }

  private static String reasonOf(Exception failure) {
    String text = failure instanceof JsonProcessingException json
        ? json.getOriginalMessage()
        : failure.toString();
    if (failure instanceof TransientContentCheck.Refusal) {
      return text;
    } else if (text.startsWith("Null key")) {
      return NULL_KEY;
    } else if (text.contains("nesting depth") || text.contains("self-reference")) {
      return TOO_DEEP;
    } else if (failure instanceof ValueInstantiationException && failure.getCause() != null) {
      return "its constructor rejects the values that it has now, with a "
          + failure.getCause().getClass().getName()
          + ". Create a new object instead of changing this one.";
    }
    return "JSON cannot carry it. Use the types that docs/use/json.md lists, or make the field"
        + " transient. " + text;
  }

  /** Returns the path from a root with this name, and the reason. */
  public String text(String root) {
    return root + path + ": " + reason;
  }
}
