// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.Codec;
import io.quorate.json.format.StoredJson;
import io.quorate.json.format.VersionMarks;
import io.quorate.model.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The records of a service's commands, or those of its queries, with the formats of their results.
 *
 * <p>The bytes of a record are its JSON. If it uses something with {@link Since}, a prefix such as
 * {@code v2:} precedes them. Without it, an old server would ignore a new field with a value such
 * as {@code Optional.of(0)}, and apply a command that a new server refuses.
 *
 * @param <T> {@link TypedCommand} or {@link TypedQuery}
 */
final class DeclaredCalls<T> {
  private static final String HOW_TO_RAISE = "Upgrade all servers, and then raise the version with"
      + " \"quorate version %1$d\" or change(c -> c.version(%1$d))";

  private static final Pattern PREFIX = Pattern.compile("v(\\d{1,10}):");
  private static final int MAX_PREFIX_BYTES = 12;

  final Class<?> root;
  final StoredJson<T> json;
  private final Class<?> kind;
  private final Map<Class<?>, Replies> replies = new HashMap<>();

  /** The highest mark of the records, without their results. */
  private final int marked;

  /**
   * Finds the records of a sealed interface.
   *
   * @param kind {@link TypedCommand} or {@link TypedQuery}
   */
  DeclaredCalls(Class<?> root, Class<?> kind) {
    if (!root.isSealed() || !root.isInterface()) {
      throw new IllegalArgumentException(root.getName() + " must be a sealed interface");
    }
    this.root = root;
    this.kind = kind;
    StoredJson<T> stored = new StoredJson<>(types -> types.constructType(root));
    json = kind == TypedQuery.class ? stored.withoutGuesses() : stored;
    marked = VersionMarks.declaredBy(json.type()).version();
    Map<JavaType, Replies> byType = new HashMap<>();
    recordsOf(root).forEach(record -> {
      JavaType result = argument(record, 1).apply(TypeFactory.defaultInstance());
      if (result.isJavaLangObject()) {
        throw new IllegalArgumentException(record.getName() + " must name the type of its result");
      }
      replies.put(record, byType.computeIfAbsent(result, _ -> new Replies(argument(record, 1))));
    });
  }

  /** Returns the records of a sealed interface, or throws if it permits anything else. */
  static Stream<Class<?>> recordsOf(Class<?> type) {
    if (type.isRecord()) {
      return Stream.of(type);
    } else if (type.isSealed() && type.isInterface()) {
      return Stream.of(type.getPermittedSubclasses()).flatMap(DeclaredCalls::recordsOf);
    }
    boolean isKotlin = Stream.of(type.getAnnotations())
        .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
    throw new IllegalArgumentException(type.getName() + " must be a record or a sealed interface"
        + (isKotlin
            ? ". In Kotlin, use a data class with @JvmRecord and at least one property."
            : ""));
  }

  private Function<TypeFactory, JavaType> argument(Class<?> type, int index) {
    return types -> types.constructType(type).findSuperType(kind).containedTypeOrUnknown(index);
  }

  /** Returns the type of the state, as the sealed interface names it. */
  JavaType stateType(TypeFactory types) {
    return argument(root, 0).apply(types);
  }

  /** Returns the highest mark of the records and their results. */
  int version() {
    return replies.values().stream().mapToInt(Replies::version).reduce(marked, Math::max);
  }

  /** Returns the format of a record's result, or throws if the record is not declared. */
  Replies repliesOf(T call) {
    Replies found = replies.get(call.getClass());
    if (found == null) {
      throw new IllegalArgumentException(call.getClass().getName() + " is no " + root.getName());
    }
    return found;
  }

  /** Returns the type of a record's result, or null if the record is not declared. */
  @Nullable
  JavaType resultTypeOf(Class<?> record) {
    Replies found = replies.get(record);
    return found == null ? null : found.json.type();
  }

  /**
   * Throws if a logged command uses something that its version lacks. This verdict is part of the
   * log's meaning, so it must never change: a boxed 0 or an empty list counts as unused.
   */
  void requireSupport(T call, int version) {
    if (marked > version) {
      require(json.marksOf(call), version);
    }
  }

  /** Throws if the JSON of a new command has a field that the cluster's version lacks. */
  void requireWritable(T call, int version) {
    if (marked > version) {
      require(json.writtenMarksOf(call), version);
    }
  }

  private static void require(VersionMarks used, int version) {
    if (used.version() > version) {
      throw new IllegalArgumentException(used.place() + " needs version " + used.version()
          + ", but the cluster has version " + version + ". "
          + HOW_TO_RAISE.formatted(used.version()));
    }
  }

  /** Returns the codec of a release that supports this version. */
  Codec<T> codec(int supported) {
    Codec<T> plain = json.codec();
    return Codec.of(
        call -> {
          var _ = repliesOf(call);
          Bytes bytes = plain.encode(call);
          int needed = marked > 1 ? json.writtenMarksOf(call).version() : 1;
          return needed > 1 ? Bytes.utf8("v" + needed + ":" + bytes.toUtf8()) : bytes;
        },
        bytes -> requireNonNull(plain.decode(withoutPrefix(bytes, supported)), "null is no call"));
  }

  private static Bytes withoutPrefix(Bytes bytes, int supported) {
    if (bytes.isEmpty() || bytes.asByteBuffer().get() != 'v') {
      return bytes;
    }
    Matcher prefix =
        PREFIX.matcher(bytes.until(Math.min(bytes.size(), MAX_PREFIX_BYTES)).toUtf8());
    if (!prefix.lookingAt()) {
      return bytes;
    }
    long needed = Long.parseLong(prefix.group(1));
    if (needed > supported) {
      throw new IllegalArgumentException("the call needs version " + needed
          + ", but this release supports version " + supported + ". "
          + HOW_TO_RAISE.formatted(needed));
    }
    return bytes.from(prefix.end());
  }
}
