// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import io.quorate.Entry;
import io.quorate.StateMachine;
import java.io.InputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A state machine that remembers its commands. */
final class Commands implements StateMachine<String, String> {
  /** The command that stops the server. */
  static final String FATAL = "fatal";

  final Set<String> applied = ConcurrentHashMap.newKeySet();

  @Override
  public String apply(Entry<String> entry) {
    if (entry.command().equals(FATAL)) {
      throw new InternalError("on purpose");
    }
    applied.add(entry.command());
    synchronized (this) { // A scene holds this lock to delay the result.
      return entry.command();
    }
  }

  @Override
  public Capture snapshot() {
    return out -> out.write(0);
  }

  @Override
  public void restore(InputStream in) {
    throw new UnsupportedOperationException("no test restores this state");
  }
}
