// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The query of a read that the calling thread runs. The runtime cannot end a query, but a state
 * machine that can, such as SQLite, learns here when it should.
 */
public final class RunningQuery {
  private static final ThreadLocal<@Nullable BooleanSupplier> CURRENT = new ThreadLocal<>();

  private RunningQuery() {}

  /**
   * Runs a query, and returns its result.
   *
   * @param isInTheWay tells on any thread whether the node waits for a query that has no caller
   */
  public static <T> T run(Supplier<T> query, BooleanSupplier isInTheWay) {
    BooleanSupplier outer = CURRENT.get();
    CURRENT.set(isInTheWay);
    try {
      return query.get();
    } finally {
      CURRENT.set(outer);
    }
  }

  /**
   * Returns the condition of {@link #run} for the calling thread. It never holds outside a query.
   */
  public static BooleanSupplier isInTheWay() {
    BooleanSupplier current = CURRENT.get();
    return current != null ? current : () -> false;
  }
}
