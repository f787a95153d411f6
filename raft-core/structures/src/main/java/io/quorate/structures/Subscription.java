// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

/** A listener's registration, which lasts until it or its {@link Structures} is closed. */
public interface Subscription extends AutoCloseable {
  /** Ends the registration. Does not wait for a call of the listener that is under way. */
  @Override
  void close();
}
