// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

import org.jspecify.annotations.Nullable;

/**
 * The base of a state machine that measures its state with each digest. It has no member that a
 * subclass of the application could meet.
 */
public abstract class MeasuredState {
  transient volatile StateSize size = StateSize.NONE;
  transient volatile @Nullable Runnable onMeasured;

  /** Creates the base of a state machine that has measured nothing yet. */
  protected MeasuredState() {}
}
