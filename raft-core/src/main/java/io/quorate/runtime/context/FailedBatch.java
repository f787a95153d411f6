// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.model.Bytes;
import io.quorate.wire.Fields;
import io.quorate.wire.WireWriter;
import org.jspecify.annotations.NullMarked;

/**
 * The indexes of a batch that a database has failed to commit. The log keeps them as an optional
 * fact until they are committed, so that the next start can search them for the cause.
 */
@NullMarked
public record FailedBatch(long first, long last) {
  public static final FailedBatch NONE = new FailedBatch(0, 0);

  private static final int FACT = 1;

  /** Returns the batch among the facts of a group, or {@link #NONE}. */
  public static FailedBatch in(Bytes facts) {
    Bytes range = Fields.fromBytes(facts, "the stored facts").get(FACT);
    return range == null || range.size() < 2 * Long.BYTES
        ? NONE
        : new FailedBatch(range.getLong(0), range.getLong(Long.BYTES));
  }

  /** Returns these facts with this batch in the place of an earlier one. */
  public Bytes replaceIn(Bytes facts) {
    Fields others = Fields.fromBytes(facts, "the stored facts").without(FACT);
    Bytes range = new WireWriter().putLong(first).putLong(last).toBytes();
    return (equals(NONE) ? others : others.with(FACT, range)).toBytes();
  }

  public boolean contains(long index) {
    return index >= first && index <= last;
  }
}
