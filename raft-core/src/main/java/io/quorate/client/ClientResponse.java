// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.Envelope;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.List;

/**
 * The answer to a {@link ClientRequest}.
 *
 * @param outcome kind of the outcome
 * @param index index of the applied command or of the opened session, index after the changes, or 0
 * @param term term of that entry, or 0
 * @param content the result or the answer; if there is none, a text that says why
 * @param fields further facts, also about the content. A client that has sent the plain form of the
 *     {@link Envelope} does not get them.
 */
public record ClientResponse(Outcome outcome, long index, long term, Bytes content, Fields fields) {
  /** Outcome of a request. */
  public enum Outcome {
    /** The request succeeded. */
    DONE(1),
    /** The request had no effect. Another server may carry it out, or the same one later. */
    TRY_AGAIN(2),
    /** The request had no effect, because the cluster has no room. Try again later. */
    OVERLOADED(3),
    /** The command may have been applied, or may be applied later. The client can repeat it. */
    UNKNOWN(4),
    /** The cluster has applied the command, but no longer knows the result. */
    RESULT_LOST(5),
    /** The command was not applied now, because its session has ended. */
    SESSION_ENDED(6),
    /** The state machine has received the command, and could not apply it. */
    FAILED(7),
    /** This request had no effect. It is invalid, or the application refuses it. */
    REFUSED(8),
    /** The command succeeded, and its result is null. */
    DONE_WITH_NULL(9),
    /**
     * A snapshot has replaced the commands, or another history has if there is a text. The index is
     * the first one that is available.
     */
    COMPACTED(10);

    private static final List<Outcome> ALL = List.of(values());

    private final int code;

    Outcome(int code) {
      this.code = code;
    }

    private static Outcome ofCode(int code) {
      for (Outcome outcome : ALL) {
        if (outcome.code == code) {
          return outcome;
        }
      }
      throw new IllegalArgumentException("the outcome " + code + " is unknown");
    }
  }

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final int HEADER_BYTES = 1 + 2 * Long.BYTES;
  private static final String SUBJECT = "the answer of a server";

  /** Creates an answer without fields. */
  public ClientResponse(Outcome outcome, long index, long term, Bytes content) {
    this(outcome, index, term, content, Fields.NONE);
  }

  /** Returns an answer without a result. */
  public static ClientResponse of(Outcome outcome, String why) {
    return new ClientResponse(outcome, 0, 0, Bytes.utf8(why));
  }

  /** Returns this answer with a further field. */
  ClientResponse withField(int number, Bytes value) {
    return new ClientResponse(outcome, index, term, content, fields.with(number, value));
  }

  /** Returns the response as bytes. */
  public Bytes toBytes() {
    Bytes head = fields.isEmpty() ? Bytes.EMPTY : Envelope.head(fields);
    byte[] bytes = new byte[head.size() + HEADER_BYTES + content.size()];
    head.copyTo(bytes, 0);
    bytes[head.size()] = (byte) outcome.code;
    LONG.set(bytes, head.size() + 1, index);
    LONG.set(bytes, head.size() + 1 + Long.BYTES, term);
    content.copyTo(bytes, head.size() + HEADER_BYTES);
    return Bytes.wrap(bytes);
  }

  /**
   * Returns the response that {@link #toBytes} wrote.
   *
   * @throws IllegalArgumentException if these bytes contain no response that this release can read
   */
  public static ClientResponse fromBytes(Bytes bytes) {
    Envelope envelope = Envelope.open(bytes, SUBJECT);
    WireReader in = new WireReader(envelope.content(), SUBJECT);
    return new ClientResponse(
        Outcome.ofCode(in.getByte()), in.getLong(), in.getLong(), in.getRest(), envelope.fields());
  }
}
