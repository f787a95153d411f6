// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

import org.jspecify.annotations.Nullable;

/**
 * The estimated size of a state in the heap. Any thread may use it.
 *
 * @param jsonBytes size of its snapshot
 * @param heapBytes heap that it occupies, with its transient indexes
 * @param neededBytes heap with which it can also take and install a snapshot, while a command
 *     changes every object
 */
public record StateSize(long jsonBytes, long heapBytes, long neededBytes) {
  /** The size of a state that nothing has measured. */
  public static final StateSize NONE = new StateSize(0, 0, 0);

  /** Returns the last size that a state machine has measured. */
  public static StateSize of(Object machine) {
    return machine instanceof MeasuredState measured ? measured.size : NONE;
  }

  /** Makes this the size of a state machine's state. */
  public void reportFor(MeasuredState machine) {
    machine.size = this;
    Runnable listener = machine.onMeasured;
    if (listener != null) {
      listener.run();
    }
  }

  /** Tells a listener of each new size of a state, on any thread. Null removes the listener. */
  public static void watch(Object machine, @Nullable Runnable listener) {
    if (machine instanceof MeasuredState measured) {
      measured.onMeasured = listener;
    }
  }
}
