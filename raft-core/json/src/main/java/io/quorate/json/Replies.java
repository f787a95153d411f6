// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.Codec;
import io.quorate.OutcomeUnknownException;
import io.quorate.json.format.StoredJson;
import io.quorate.json.format.VersionMarks;
import io.quorate.json.format.typed.FormatLog;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of the results of one type. Sessions and idempotency keys store them, so the format is
 * permanent: the JSON of a result, {@code !} and the reason of a refusal, or {@code ?} for a result
 * that could not be encoded. No JSON begins with these characters.
 */
final class Replies {
  static final Bytes LOST = Bytes.utf8("?");

  private static final Bytes REFUSAL = Bytes.utf8("!");

  final StoredJson<@Nullable Object> json;
  private final Codec<@Nullable Object> codec;

  Replies(Function<TypeFactory, JavaType> type) {
    json = new StoredJson<>(type);
    codec = json.resultCodec();
  }

  int version() {
    return VersionMarks.declaredBy(json.type()).version();
  }

  static Bytes of(RefusedException refusal) {
    return Bytes.utf8("!" + refusal.reason());
  }

  @SuppressWarnings("NullAway") // JSON has a null.
  Bytes encode(@Nullable Object result) {
    return codec.encode(result);
  }

  /**
   * Encodes the result of a command, or throws if the command must fail because its result would
   * change. All servers reach the same verdict, whether they need the bytes or not.
   */
  @SuppressWarnings("NullAway")
  Bytes encodeOfCommand(Object command, @Nullable Object result, boolean isNeeded) {
    if (!json.isExact(result)) {
      return encode(result);
    }
    try {
      return isNeeded ? Bytes.wrap(json.writeExact(result)) : LOST;
    } catch (IOException | RuntimeException e) {
      FormatLog.onLostResult(command.getClass(), e);
      return LOST;
    }
  }

  /** Encodes a result under the rules of preview 9, which accept most changes by JSON. */
  @SuppressWarnings("NullAway")
  Bytes encodeAsPreview9(@Nullable Object result) throws IOException {
    return Bytes.wrap(json.writeAsPreview9(result));
  }

  static boolean isRefusal(Bytes reply) {
    return !reply.isEmpty() && reply.until(1).equals(REFUSAL);
  }

  /** Returns the result in a reply, or throws its refusal. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The record has named R.
  <R extends @Nullable Object> R decode(Bytes reply) {
    if (reply.equals(LOST)) {
      throw OutcomeUnknownException.ofLostResult(null);
    } else if (isRefusal(reply)) {
      throw new RefusedException(reply.from(1).toUtf8());
    }
    return (R) codec.decode(reply);
  }
}
