// SPDX-License-Identifier: Apache-2.0
package io.quorate.wire;

import io.quorate.model.Bytes;
import java.nio.ByteBuffer;

/**
 * {@link Fields} in front of content whose layout is fixed for ever: a request, an answer, an
 * operation or an outcome.
 *
 * <pre>
 *   plain form     content
 *   extended form  0xFF  fields  content
 * </pre>
 *
 * <p>No content begins with 0xFF, so a reader takes both forms.
 */
public record Envelope(Fields fields, Bytes content) {
  private static final byte MARK = (byte) 0xFF;

  /** Returns the bytes that precede the content in the extended form. */
  public static Bytes head(Fields fields) {
    return fields.writeTo(new WireWriter(headSize(fields)).putByte(MARK)).toBytes();
  }

  /** Returns the size of the {@link #head}. */
  public static int headSize(Fields fields) {
    return 1 + fields.size();
  }

  /** Writes the {@link #head} without allocating. */
  public static void writeHead(Fields fields, ByteBuffer target) {
    fields.writeTo(target.put(MARK));
  }

  /** Returns a writer for the content. It uses the extended form only if there are fields. */
  public static WireWriter begin(Fields fields, int expectedBytes) {
    WireWriter out = new WireWriter(expectedBytes);
    return fields.isEmpty() ? out : out.putRest(head(fields));
  }

  /**
   * Reads either form.
   *
   * @param subject name of the content in error messages
   * @param known numbers of the fields that the reader knows
   * @throws IllegalArgumentException if the fields are damaged, or if a required one is unknown
   */
  public static Envelope open(Bytes bytes, String subject, int... known) {
    int start = startWithoutFields(bytes);
    if (start >= 0) {
      return new Envelope(Fields.NONE, start > 0 ? bytes.from(start) : bytes);
    }
    WireReader in = new WireReader(bytes.from(1), subject);
    Fields fields = Fields.read(in);
    fields.requireKnown(subject, known);
    return new Envelope(fields, in.getRest());
  }

  /**
   * Returns the position of the content. Allocates nothing for a valid request.
   *
   * @throws IllegalArgumentException if the fields are damaged, or if a required one is unknown
   */
  public static int contentStart(Bytes bytes, String subject, int... known) {
    int start = startWithoutFields(bytes);
    if (start < 0) {
      start = Fields.skip(bytes, 1, known);
    }
    return start >= 0
        ? start
        : bytes.size() - open(bytes, subject, known).content().size();
  }

  /** Returns the position of the content, or -1 if fields must be read to find it. */
  private static int startWithoutFields(Bytes bytes) {
    long start = bytes.size() < Long.BYTES ? shortStart(bytes) : bytes.getLong(0);
    if ((byte) (start >>> 56) != MARK) {
      return 0;
    }
    return bytes.size() >= Long.BYTES && (int) (start >>> 24) == 0 ? 1 + Integer.BYTES : -1;
  }

  /** Returns the first byte, if there is one, as the highest of a number. */
  private static long shortStart(Bytes bytes) {
    return bytes.isEmpty() ? 0 : (long) bytes.toByteArray()[0] << 56;
  }
}
