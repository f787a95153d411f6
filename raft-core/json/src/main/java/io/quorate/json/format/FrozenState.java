// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.runtime.hook.StateReleasedException;

/**
 * A state as it was at one moment, which another thread reads while commands go on. Once it is
 * closed, each method throws a {@link StateReleasedException}.
 *
 * @param <S> type of the state
 */
public interface FrozenState<S> extends Reading, AutoCloseable {
  /** Returns the live object, which only this reading may look into. */
  S root();

  /** Returns a copy for Jackson, whose collections copy each element only when they hand it out. */
  S copy();

  /** Notes that a copy could not be written, so that later snapshots use the state itself. */
  void onCopyFailed();

  /** Names a thread that {@link #close} interrupts, so that it lets go of the state. */
  void interruptOnClose(Thread reader);

  /** Releases the state. Any thread may call this at any time. */
  @Override
  void close();
}
