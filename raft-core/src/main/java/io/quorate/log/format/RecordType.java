// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.format;

import io.quorate.model.UnknownFormatException;

/** The kind of a record in the log. */
public enum RecordType {
  /** The beginning of a segment: format, number, and earlier segments in use. */
  SEGMENT(1),

  /** The state of a group and the places of its entries, at the beginning of each segment. */
  STATE(2),

  /** A new hard state, a new base, or a truncation. */
  CHANGE(3),

  /** Consecutive entries of a group. */
  ENTRIES(4),

  /** The end of a batch. A batch without this record does not count. */
  END(5),

  /** The removal of a group with its whole log. */
  REMOVAL(6),

  /**
   * The facts of a group, after its state or its last write in the batch. Only a group that has or
   * had facts gets this record.
   */
  FACTS(7);

  private final int code;

  RecordType(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /**
   * Returns the type with this code.
   *
   * @throws IllegalArgumentException if a newer version has written the record
   */
  public static RecordType ofCode(int code) {
    for (RecordType type : values()) {
      if (type.code == code) {
        return type;
      }
    }
    throw UnknownFormatException.ofNewer("record type " + code);
  }
}
