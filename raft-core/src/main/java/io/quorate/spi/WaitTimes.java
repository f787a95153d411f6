// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import io.quorate.model.Internal;

/**
 * Always advises a thread to sleep.
 *
 * @deprecated Quorate's threads sleep as soon as they have no work.
 * @hidden
 */
@Internal
@Deprecated
public final class WaitTimes {
  /** Creates the object. */
  public WaitTimes() {}

  /** Does nothing. */
  public void begin() {}

  /** Does nothing. */
  public void end() {}

  /** Returns false. */
  public boolean isWorthLooking() {
    return false;
  }
}
