// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.model.Bytes;
import io.quorate.wire.Fields;

/**
 * The optional fact that a later release than preview 9 has created a log. Without it, a group that
 * has no commands yet could be one of an upgraded cluster, which must be able to roll back.
 */
public final class NewLog {
  private static final int FACT = 2;

  /** The facts of a new log. */
  public static final Bytes FACTS = Fields.NONE.with(FACT, Bytes.EMPTY).toBytes();

  private NewLog() {}

  /** Returns whether this fact is among those of a group. */
  public static boolean isIn(Bytes facts) {
    return Fields.fromBytes(facts, "the stored facts").get(FACT) != null;
  }
}
