// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.Objects.requireNonNull;

import io.quorate.client.HeldLock;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Question;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The holder of a lock or the leader of an election, at the moment of a read. Immutable. */
public final class LockHolder {
  private final HeldLock held;

  private LockHolder(HeldLock held) {
    this.held = held;
  }

  static Optional<LockHolder> of(Session session, LockName lock) {
    return read(session, new Question.HolderDetails(lock)).stream().findFirst();
  }

  static List<LockHolder> read(Session session, Question question) {
    return session
        .read(question, page -> HeldLock.read(requireNonNull(page.value())))
        .await()
        .stream()
        .map(LockHolder::new)
        .toList();
  }

  /** Returns the name of the lock or the election. */
  public String name() {
    return held.name();
  }

  /** Returns the fencing token. */
  public long fence() {
    return held.fence();
  }

  /**
   * Returns the {@linkplain FencedLock#withLabel label} of a holder, or the id of a leader. It is
   * empty if the holder's release has no labels.
   */
  public String label() {
    return held.label();
  }

  /**
   * Returns whether {@link LeasedLock#release} accepts the token. It does not during the delay of
   * {@link LockHandle#releaseAfter}.
   */
  public boolean isHandle() {
    return held.isHandle();
  }

  /** Returns the rest of the lease, as the answering server has estimated it. */
  public Duration leaseLeft() {
    return Duration.ofMillis(held.leaseLeftMillis());
  }

  /** Returns the number of waiters or further candidates. */
  public int waiters() {
    return held.waiters();
  }

  /** Returns the name, the token and the label, in a form that may change. */
  @Override
  public String toString() {
    return "LockHolder[" + name() + ", " + fence() + ", " + label() + "]";
  }
}
