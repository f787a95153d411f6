// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.model.Bytes;
import io.quorate.wire.Fields;

/**
 * The optional fact that a later release than preview 9 has created a log. Only with it does a
 * leader take a log without commands for that of a new group, and begin the current rules unasked.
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
