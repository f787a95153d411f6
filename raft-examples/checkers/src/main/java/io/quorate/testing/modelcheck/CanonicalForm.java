// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import static java.util.Map.entry;

import io.quorate.model.Bytes;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Binary form of a server's state. Two forms are equal if and only if the servers will behave in
 * the same way. The form contains every field of every reachable object, except the fields listed
 * here.
 *
 * <p>Records, ordered collections and bytes are written by content. Other objects are numbered when
 * they are first reached, so the form also shows which fields refer to the same object. Collections
 * without an order and unknown types are rejected, so that a new kind of field cannot be
 * overlooked.
 */
final class CanonicalForm {
  /**
   * Fields that do not influence the behaviour of a server, because no time passes in the model.
   */
  private static final Map<String, List<String>> IGNORED = Map.ofEntries(
      // The options never change, and all random numbers are equal. The time of entries decides
      // nothing. The admission only delays the news of a removal.
      entry(
          "NodeState",
          List.of(
              "options", "random", "now", "admission", "placedIn", "localMembership", "clocks")),
      // The number of timeouts only makes the next one shorter, and slow votes only make it longer.
      // No election goes by turns.
      entry(
          "ElectionTimer",
          List.of(
              "options", "random", "deadline", "earliest", "succession", "timeouts", "extension")),
      // A server's clock moves only for its own heartbeats. The next heartbeat is always one
      // interval away, and all heartbeats of a run together take far less time than an election
      // timeout.
      entry("LeaderContact", List.of("heardAt", "messageAt", "promisedUntil")),
      // A follower counts as catching up only after a heartbeat interval.
      entry("BacklogLogRetention", List.of("backlogs")),
      entry(
          "Role$Leader",
          List.of("since", "heartbeatDeadline", "quorumDeadline", "quorumCheckedAt")),
      entry("LeadershipTransfer", List.of("deadline", "askedAt")),
      entry("FullDisks", List.of("handOverAt")),
      // The model has no wait after a restart, so every server is confirmed from its start.
      entry(
          "RestartWait",
          List.of(
              "confirmedAt",
              "target",
              "yieldsUntil",
              "grants",
              "refusals",
              "awaited",
              "awaitedAt")),
      // No server learns that a process has ended.
      entry("Voting", List.of("heldBack", "askedAt")),
      entry("Election", List.of("askAgainAt", "askedAt")),
      // No time passes on a follower. A duplicate stands for the repetition of its question.
      entry("Reading", List.of("repeatAt")),
      // Only operators use the answers.
      entry("VoteResponseHints", List.of("answers")),
      entry("SelfCheck", List.of("otherDiskSince")),
      // State machines never fail or hang in the model, so the applied indexes of other servers do
      // not matter.
      entry("ApplyStallDetector", List.of("movedAt")),
      entry("FailedCommandWait$Failed", List.of("since")),
      // Only thrifty replication uses the time of the last entries, and the model has none.
      entry(
          "Progress", List.of("options", "progressAt", "sentAt", "entriesSentAt", "failedCommand")),
      entry(
          "FollowerContact",
          List.of("heardAt", "heartbeatAt", "promisedUntil", "report", "appliedAt")),
      // No window of the model is large enough to be paced.
      entry("Inflights$Sent", List.of("at")),
      entry("AppendResponses", List.of("lastAnswer")),
      // Waiting writes have consecutive numbers and complete in order. Their count matters, but not
      // how many writes came before them.
      entry("Persistence", List.of("lastSequence", "earlierPromiseUntil", "changedAt", "movedAt")),
      entry("Persistence$Pending", List.of("sequence", "askedAt")),
      entry("Effect$Persist", List.of("sequence")));

  /** Arrays of which only the first {@code size} elements are used. */
  private static final Map<String, List<String>> PARTLY_USED =
      Map.of("TermRuns", List.of("starts", "terms"));

  private static final String CORE = "io.quorate.core.";
  private static final Map<Class<?>, Layout> LAYOUTS = new HashMap<>();

  /** Describes how objects of one class are written. */
  private record Layout(
      int number, List<Field> fields, @Nullable Field size) {}

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
  private final IdentityHashMap<Object, Integer> numbers = new IdentityHashMap<>();

  private CanonicalForm() {}

  /** Returns the common form of several objects. */
  static byte[] of(@Nullable Object... objects) {
    CanonicalForm form = new CanonicalForm();
    for (Object object : objects) {
      form.write(object);
    }
    return form.bytes.toByteArray();
  }

  /** Returns the fields of a class and its superclasses that belong to the form. */
  static List<Field> fieldsOf(Class<?> type) {
    return layout(type).fields;
  }

  private void write(@Nullable Object value) {
    if (value == null) {
      bytes.write('0');
    } else if (value instanceof Number || value instanceof Boolean) {
      number(value instanceof Boolean bool ? (bool ? 1 : 0) : ((Number) value).longValue());
    } else if (value instanceof Enum<?> constant) {
      bytes('E', constant.name().getBytes(StandardCharsets.US_ASCII));
    } else if (value instanceof String text) {
      bytes('S', text.getBytes(StandardCharsets.UTF_8));
    } else if (value instanceof Bytes content) {
      bytes('B', content.toByteArray());
    } else if (value instanceof List<?>
        || value instanceof Deque<?>
        || value instanceof SortedSet<?>) {
      Collection<?> elements = (Collection<?>) value;
      sized('L', elements.size());
      elements.forEach(this::write);
    } else if (value instanceof SortedMap<?, ?> map) {
      sized('M', map.size());
      map.forEach((key, mapped) -> {
        write(key);
        write(mapped);
      });
    } else if (value.getClass().getName().startsWith("io.quorate.")) {
      object(value);
    } else {
      throw new IllegalArgumentException("no canonical form is known of " + value.getClass());
    }
  }

  private void object(Object object) {
    if (!(object instanceof Record)) {
      Integer known = numbers.putIfAbsent(object, numbers.size());
      if (known != null) {
        sized('=', known);
        return;
      }
    }
    Layout layout = layout(object.getClass());
    sized('O', layout.number);
    try {
      int size = layout.size == null ? -1 : layout.size.getInt(object);
      for (Field field : layout.fields) {
        Object value = field.get(object);
        if (field.getType().isArray() && value != null) {
          array(value, isIn(PARTLY_USED, field) ? size : Array.getLength(value));
        } else {
          write(value);
        }
      }
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }

  private void array(Object array, int size) {
    sized('A', size);
    for (int i = 0; i < size; i++) {
      write(Array.get(array, i));
    }
  }

  private void bytes(char tag, byte[] content) {
    sized(tag, content.length);
    bytes.writeBytes(content);
  }

  private void sized(char tag, int size) {
    bytes.write(tag);
    number(size);
  }

  /** Writes a number. Small numbers take one byte, whose value differs from all tags. */
  private void number(long value) {
    if (value >= 0 && value < 128) {
      bytes.write((int) value + 128);
    } else {
      bytes.write('N');
      for (int shift = 0; shift < 64; shift += 8) {
        bytes.write((int) (value >>> shift));
      }
    }
  }

  private static synchronized Layout layout(Class<?> type) {
    Layout layout = LAYOUTS.get(type);
    if (layout == null) {
      layout = makeLayout(type);
      LAYOUTS.put(type, layout);
    }
    return layout;
  }

  private static Layout makeLayout(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    Field size = null;
    for (Class<?> part = type; part != null && part != Object.class; part = part.getSuperclass()) {
      requireNamedFields(part);
      for (Field field : part.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !isIn(IGNORED, field)) {
          field.setAccessible(true);
          fields.add(field);
          size = field.getName().equals("size") ? field : size;
        }
      }
    }
    return new Layout(LAYOUTS.size(), fields, size);
  }

  /**
   * Fails if a listed field no longer exists. After a renaming, the new field would change the
   * form.
   */
  private static void requireNamedFields(Class<?> type) {
    List<String> present =
        Arrays.stream(type.getDeclaredFields()).map(Field::getName).toList();
    for (Map<String, List<String>> names : List.of(IGNORED, PARTLY_USED)) {
      for (String name : names.getOrDefault(nameInCore(type), List.of())) {
        if (!present.contains(name)) {
          throw new IllegalStateException(type + " has no field " + name + " any more");
        }
      }
    }
  }

  private static boolean isIn(Map<String, List<String>> names, Field field) {
    return names
        .getOrDefault(nameInCore(field.getDeclaringClass()), List.of())
        .contains(field.getName());
  }

  private static String nameInCore(Class<?> type) {
    String name = type.getName();
    return name.startsWith(CORE) ? name.substring(name.lastIndexOf('.') + 1) : "";
  }
}
