// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.runtime.read.Watches;

/**
 * Keys that tie a {@linkplain RaftNode#readWhen watch} to the part of the state that it waits for.
 * Without them, each change runs the conditions of all watches, so thousands of watches delay each
 * other. With them, a change runs only the conditions that wait for its keys:
 *
 * <pre>{@code
 * public Void apply(Entry<Job> entry) {
 *   done.put(entry.command().id(), entry.command());
 *   WatchKeys.changed(entry.command().id());
 *   return null;
 * }
 *
 * Optional<Job> findDone(String id) { // the condition of a local or a remote watch
 *   WatchKeys.waitFor(id);
 *   return Optional.ofNullable(done.get(id));
 * }
 * }</pre>
 *
 * <p>A key is any object whose {@code hashCode} follows from its value, such as a string or a
 * record, but not an array or a record with one. The library neither keeps nor replicates it.
 *
 * <p>Call both methods on the thread on which the library has called your code. On any other
 * thread, such as that of a unit test, they do nothing.
 *
 * <p>A condition that names no key, or several keys, runs after every change. Such conditions wait
 * in a separate queue, together with those of keys that have more than 32 watches, so they hardly
 * delay the other watches.
 *
 * <p>Conditions run on the thread that applies commands. Quorate pauses between their repeated
 * calls, so that these calls use at most about a sixteenth of that thread's time. A condition that
 * takes longer than 6 ms can exceed that share. So many watches delay each other, but hardly the
 * commands. The first call of a condition is not limited in this way.
 *
 * <p>Keys are optional, because a state machine that forgets to name one leaves a watch waiting.
 * They travel through the thread, because each wrapper would have to pass on a parameter of
 * {@code readWhen} or a method of {@link StateMachine}.
 */
public final class WatchKeys {
  private WatchKeys() {}

  /**
   * Names a part of the state that {@link StateMachine#apply} or {@link TimedStateMachine#onTime}
   * changes. One call of these may name many keys. A restored snapshot counts as a change of all.
   */
  public static void changed(Object key) {
    Watches.onChanged(key.hashCode());
  }

  /**
   * Tells, from within a condition, that it need not run again until this key has been named as
   * {@linkplain #changed changed}. <b>If the state machine fails to name the key, the watch misses
   * the change</b>, and may end empty at its timeout.
   *
   * <p>The call holds until the next run of the condition, which may name another key. A condition
   * that names no key, or several, runs again after any change.
   */
  public static void waitFor(Object key) {
    Watches.onAwaited(key.hashCode());
  }
}
