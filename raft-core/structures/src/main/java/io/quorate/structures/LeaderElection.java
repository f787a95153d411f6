// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.Objects.requireNonNull;

import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.listener.QueryListener;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An election among any processes that use the same {@link Structures}, embedded or remote:
 *
 * <pre>{@code
 * Candidate candidate = structures.election("billing").campaign("host-1", fence -> {
 *   BillingJob job = BillingJob.start(fence);
 *   return job::stop;
 * });
 * }</pre>
 *
 * <p>Guide: {@code docs/use/locks.md}.
 *
 * <p>Candidates lead in the order of their arrival. The leader has nothing to do with the leader of
 * the Raft group, and stays when that changes. It has a lease and a fencing token like the holder
 * of a {@link FencedLock}, and like that it can go on for a moment after it was replaced.
 */
public final class LeaderElection {
  private final Session session;
  private final LockName name;

  /**
   * A leader.
   *
   * @param id the id of its candidate
   * @param fence its fencing token, which is higher than that of all earlier leaders
   */
  public record Leader(String id, long fence) {}

  /** Work that runs only while a candidate leads. */
  @FunctionalInterface
  public interface Service {
    /**
     * Starts the work, on a thread for callbacks, and returns what stops it. If the leadership ends
     * before this method returns, the thread is interrupted. If the method throws an exception, the
     * candidate resigns, and campaigns again after a second. A service that has not stopped ten
     * seconds after the end is interrupted, and the next candidate leads when the lease has run
     * out.
     *
     * @param fence the fencing token of this leadership
     */
    AutoCloseable start(long fence) throws Exception;
  }

  LeaderElection(Session session, String name) {
    this.session = session;
    this.name = new LockName(true, name);
  }

  /** Returns the name of this election. */
  public String getName() {
    return name.name();
  }

  /**
   * Adds a candidate, without blocking. It campaigns until it is closed, also after it has lost a
   * leadership.
   *
   * @param id what others learn about the candidate, such as its address: 1 to 255 bytes in UTF-8
   */
  public Candidate campaign(String id) {
    return campaign(id, fence -> () -> {});
  }

  /** Adds a candidate that runs a service while it leads; see {@link #campaign(String)}. */
  public Candidate campaign(String id, Service service) {
    return Candidate.start(
        session,
        new Acquisition.Wish(name, /* waits= */ true, Bounds.name(id), null),
        requireNonNull(service, "service"));
  }

  /** Asks the cluster for the present leader. */
  public Optional<Leader> getLeader() {
    return session.read(new Question.Holder(name), LeaderElection::leader).await();
  }

  /**
   * Tells a listener the present leader, and then each new one, or that there is none. A leader may
   * be skipped if the next one follows at once.
   *
   * @param listener runs on a thread for callbacks, one call at a time. Its exceptions are logged.
   * @throws LimitExceededException if the {@link Structures} have 131,072 listeners, or 2,048 in a
   *     remote process. On a server, a {@code maxPendingBytes} above its default raises the limit.
   */
  public Subscription addListener(Consumer<Optional<Leader>> listener) {
    requireNonNull(listener, "listener");
    return new QueryListener(
            session.listeners(),
            new Question.Holder(name),
            holder -> listener.accept(leader(holder)))
        .start();
  }

  /** Asks the cluster who leads, with the rest of its lease and the number of waiters. */
  public Optional<LockHolder> getHolder() {
    return LockHolder.of(session, name);
  }

  /** Returns the name, in a form that may change. */
  @Override
  public String toString() {
    return "LeaderElection[" + name.name() + "]";
  }

  private static Optional<Leader> leader(Result holder) {
    return holder.isYes()
        ? Optional.of(new Leader(holder.text(), holder.number()))
        : Optional.empty();
  }
}
