// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.model.Bytes;
import java.util.List;

/** What an entry of a map must be like, so that a write takes place. */
public record Condition(Kind kind, long version, Bytes value) {
  public static final Condition ALWAYS = new Condition(Kind.ALWAYS, 0, Bytes.EMPTY);
  public static final Condition ABSENT = new Condition(Kind.ABSENT, 0, Bytes.EMPTY);
  public static final Condition PRESENT = new Condition(Kind.PRESENT, 0, Bytes.EMPTY);

  /** The position in this list is the stored form. */
  private static final List<Kind> KINDS =
      List.of(Kind.ALWAYS, Kind.ABSENT, Kind.PRESENT, Kind.VERSION, Kind.VALUE);

  /** The kinds of conditions. */
  public enum Kind {
    ALWAYS,
    ABSENT,
    PRESENT,
    VERSION,
    VALUE
  }

  public Condition {
    Bounds.range("the size of a value", value.size(), 0, Bounds.MAX_VALUE_BYTES);
  }

  public static Condition hasVersion(long version) {
    return new Condition(Kind.VERSION, version, Bytes.EMPTY);
  }

  public static Condition hasValue(Bytes value) {
    return new Condition(Kind.VALUE, 0, value);
  }

  static Condition read(Decoder in) {
    return new Condition(in.oneOf(KINDS), in.number(), in.bytes());
  }

  Encoder write(Encoder out) {
    return out.number(KINDS.indexOf(kind)).number(version).bytes(value);
  }
}
