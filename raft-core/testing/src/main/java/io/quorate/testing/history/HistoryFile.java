// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.history;

import io.quorate.testing.history.History.Handle;
import io.quorate.testing.history.History.Recorder;
import io.quorate.text.UserInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history from a text. Each line is a JSON object for one event, in the order of time:
 *
 * <pre>
 * {"time":10,"process":1,"type":"invoke","op":"write","key":"x","value":"a"}
 * {"time":12,"process":2,"type":"invoke","op":"read","key":"x"}
 * {"time":15,"process":2,"type":"ok","value":"a"}
 * {"time":20,"process":1,"type":"unknown"}
 * </pre>
 *
 * <ul>
 *   <li>{@code time}: an integer in any unit that never decreases. If one operation ends at the
 *       same time at which another one starts, the two are concurrent.
 *   <li>{@code process}: an integer for the client. A client runs one operation at a time.
 *   <li>{@code type}: {@code invoke} for the start of an operation. For its end, {@code ok},
 *       {@code fail} if it never has an effect, or {@code unknown} if it can still take effect. An
 *       operation without an end is unknown.
 *   <li>{@code op}: the kind of the operation.
 *   <li>{@code key}: the object that it reads or writes. Can be omitted if there is only one.
 *   <li>{@code value}: a string, an integer, a boolean or null, as the table shows.
 * </ul>
 *
 * <p>{@code op} and {@code key} belong to {@code invoke}. If the end of an operation repeats them,
 * they must be the same.
 *
 * <table>
 *   <caption>Meaning of {@code value}</caption>
 *   <tr><th>op</th><th>on invoke</th><th>on ok</th></tr>
 *   <tr><td>read</td><td>none</td>
 *       <td>the value of a register, the array of a list, or the count of a counter</td></tr>
 *   <tr><td>write</td><td>the new value</td><td>none, or the new value again</td></tr>
 *   <tr><td>cas</td><td>[expected, new]</td><td>whether it set the value; default: true</td></tr>
 *   <tr><td>append</td><td>the value</td><td>none, or the value again</td></tr>
 *   <tr><td>add</td><td>an integer</td><td>the new count, or none if it is not known</td></tr>
 * </table>
 *
 * <p>Empty lines are ignored. Anything else is an error. This class needs
 * {@code com.fasterxml.jackson.core:jackson-core}, which is an optional dependency.
 */
public final class HistoryFile {
  private static final List<String> NAMES =
      List.of("time", "process", "type", "op", "key", "value");
  private static final List<String> TYPES = List.of("invoke", "ok", "fail", "unknown");

  private record Open(Handle handle, Map<String, @Nullable Object> invoke, Action action) {}

  private final Recorder recorder = new Recorder();
  private final Map<Long, Open> openByProcess = new HashMap<>();
  private int line;

  private HistoryFile() {}

  /**
   * Reads a text to its end, but does not close it.
   *
   * @throws HistoryFormatException if a line is wrong; contains the number of the first one
   */
  public static History read(BufferedReader text) throws IOException, HistoryFormatException {
    HistoryFile file = new HistoryFile();
    for (String line = text.readLine(); line != null; line = text.readLine()) {
      file.line++;
      String content = UserInput.strip(line);
      try {
        if (!content.isEmpty()) {
          file.event(JsonLine.parse(content, file.line));
        }
      } catch (NoClassDefFoundError e) {
        throw new IOException(
            "a history file needs com.fasterxml.jackson.core:jackson-core on the class path", e);
      }
    }
    return file.recorder.history();
  }

  private void event(Map<String, @Nullable Object> event) throws HistoryFormatException {
    for (String name : event.keySet()) {
      if (!NAMES.contains(name)) {
        throw error("unknown name \"" + name + "\": use " + String.join(", ", NAMES));
      }
    }
    String type = required(event, "type", String.class);
    if (!TYPES.contains(type)) {
      throw error("\"type\" must be invoke, ok, fail or unknown");
    }
    long time = required(event, "time", Long.class);
    long process = required(event, "process", Long.class);
    try {
      if (type.equals("invoke")) {
        invoke(time, process, event);
      } else {
        end(time, process, type, event);
      }
    } catch (IllegalArgumentException e) {
      throw error(String.valueOf(e.getMessage()));
    }
  }

  private void invoke(long time, long process, Map<String, @Nullable Object> event)
      throws HistoryFormatException {
    if (openByProcess.containsKey(process)) {
      throw error("the last operation of process " + process + " has not ended");
    }
    String key = event.containsKey("key") ? required(event, "key", String.class) : "";
    Action action = action(event);
    Handle handle = recorder.invoke(time, process, key, action);
    openByProcess.put(process, new Open(handle, event, action));
  }

  private Action action(Map<String, @Nullable Object> event) throws HistoryFormatException {
    String op = required(event, "op", String.class);
    if (op.equals("read")) {
      if (event.containsKey("value")) {
        throw error("a read must not have a \"value\"");
      }
      return new Action.Read();
    }
    if (!event.containsKey("value")) {
      throw error("\"value\" is missing");
    }
    return switch (op) {
      case "write" -> new Action.Write(scalar(event));
      case "cas" -> {
        List<?> values = required(event, "value", List.class);
        if (values.size() != 2) {
          throw error("\"value\" must be [expected, new]");
        }
        yield new Action.CompareAndSet(values.get(0), values.get(1));
      }
      case "append" -> {
        Object value = scalar(event);
        if (value == null) {
          throw error("null cannot be appended");
        }
        yield new Action.Append(value);
      }
      case "add" -> new Action.Add(required(event, "value", Long.class));
      default -> throw error("\"op\" must be read, write, cas, append or add");
    };
  }

  private void end(long time, long process, String type, Map<String, @Nullable Object> event)
      throws HistoryFormatException {
    Open open = openByProcess.remove(process);
    if (open == null) {
      throw error("process " + process + " has no operation that could end");
    }
    same("op", open, event);
    same("key", open, event);
    switch (type) {
      case "ok" -> ok(time, open, event);
      case "fail" -> recorder.fail(time, open.handle);
      case "unknown" -> recorder.unknown(time, open.handle);
      default -> throw new IllegalStateException("no end of an operation: " + type);
    }
  }

  private void ok(long time, Open open, Map<String, @Nullable Object> event)
      throws HistoryFormatException {
    boolean answered = event.containsKey("value");
    if (open.action instanceof Action.Read) {
      if (!answered) {
        throw error("\"value\" is missing: the answer of the read");
      }
      recorder.ok(time, open.handle, event.get("value"));
    } else if (open.action instanceof Action.CompareAndSet) {
      recorder.ok(time, open.handle, !answered || required(event, "value", Boolean.class));
    } else if (open.action instanceof Action.Add && answered) {
      recorder.ok(time, open.handle, required(event, "value", Long.class));
    } else {
      same("value", open, event);
      recorder.ok(time, open.handle);
    }
  }

  private void same(String name, Open open, Map<String, @Nullable Object> event)
      throws HistoryFormatException {
    Object now = event.get(name);
    Object before = open.invoke.get(name);
    if (event.containsKey(name) && (now == null ? before != null : !now.equals(before))) {
      throw error("\"" + name + "\" is " + now + ", but was " + before + " in the call");
    }
  }

  private @Nullable Object scalar(Map<String, @Nullable Object> event)
      throws HistoryFormatException {
    Object value = event.get("value");
    if (value instanceof List) {
      throw error("\"value\" must not be an array");
    }
    return value;
  }

  private <T> T required(Map<String, @Nullable Object> event, String name, Class<T> type)
      throws HistoryFormatException {
    Object value = event.get(name);
    if (!type.isInstance(value)) {
      String form = type == String.class
          ? "a string"
          : type == Long.class ? "an integer" : type == List.class ? "an array" : "a boolean";
      throw error("\"" + name + "\" must be " + form);
    }
    return type.cast(value);
  }

  private HistoryFormatException error(String message) {
    return new HistoryFormatException(line, message);
  }
}
