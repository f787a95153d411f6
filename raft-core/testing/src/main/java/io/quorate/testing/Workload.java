// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.Codec;
import io.quorate.StateMachine;
import io.quorate.testing.history.SequentialModel;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The clients of a {@link Simulation}: the commands and queries that they send, and the checks of
 * the answers. Only the first three methods have no default.
 *
 * <p>All methods must depend only on their arguments, so that a seed always gives the same run.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 * @param <S> type of the state machine
 */
public interface Workload<C, R, S extends StateMachine<C, R>> {

  /**
   * Returns a new, empty state machine. A server gets one each time it starts.
   *
   * <p>The simulation checks these methods of the state machine:
   *
   * <ul>
   *   <li>{@code digest()}: The method must not throw, and replicas at the same index must have the
   *       same digest, also after {@code restore}. If your state machine has this method, a
   *       workload needs no {@code digest} of its own.
   *   <li>{@code version()}: The method must always return the same number, which
   *       {@code Entry.version} and {@code StatePosition.version} never exceed. If the number is
   *       above 1, most runs begin at version 1 and then raise the version, with snapshots and
   *       restarts before and after. The printed plan does not list these events, because the run's
   *       seed determines them. About one run in four forms its cluster with {@code seeds}, and so
   *       begins at your version.
   *   <li>{@code validate}: The simulation calls it as on a real node. A refused command fails for
   *       its caller and never reaches {@code apply}, which is no failure of the run.
   *   <li>{@code nextDeadline()}, {@code onTime}: Replicas must have the same deadline and state
   *       after each call, also after {@code restore}. {@code onTime} must move the deadline on. A
   *       run lasts for seconds, so use deadlines of that length.
   *   <li>{@code lastApplied()}: The index must be 0 in a new state machine, must never be ahead of
   *       {@code apply}, and must reach the snapshot's last command after {@code restore}. For a
   *       {@code DurableStateMachine}, the simulation checks {@code position} instead.
   * </ul>
   *
   * <p>Only a {@code DurableWorkload} has its files opened again after a crash. With any other
   * workload, a restarted server gets an empty state machine, or keeps its old object unchanged. So
   * the simulation cannot test a {@code lastApplied()} that lags behind {@code apply}, and only
   * mentions it in the report.
   *
   * <p>The count {@code upgrade} in the report's {@code operations()} refers to artificial releases
   * with which the simulation tests Quorate itself.
   */
  S stateMachine();

  /** Returns the codec of the commands. */
  Codec<C> codec();

  /**
   * Returns the next command of a client.
   *
   * @param random the source of all random choices
   * @param number the number of the command within the run, for values that must be unique
   */
  C command(RandomGenerator random, long number);

  /**
   * Returns an object that represents the whole state. The simulation compares its {@code hashCode}
   * between all servers that have applied the same commands.
   *
   * <p>Return the state itself if it is small, as a record, a list or a map. For a large state,
   * keep a hash of all commands. An array does not work, because its hash code does not depend on
   * its content.
   *
   * <p>The simulation compares {@link StateMachine#digest} too. The default of this method
   * represents nothing, so then only that digest and the answers can show that replicas differ.
   */
  default Object digest(S stateMachine) {
    return true;
  }

  /** Returns the next query of a client. The default reads the {@linkplain #digest digest}. */
  default Query<S> query(RandomGenerator random) {
    return new Query<>(null, this::digest);
  }

  /**
   * Returns the model of one key, which decides whether the answers are linearizable. By default
   * there is no model, and the simulation does not check this.
   *
   * <p>A run passes if the model explains all answers in the order of the log, or if a bounded
   * search finds another possible order.
   */
  default Optional<SequentialModel<?>> model() {
    return Optional.empty();
  }

  /** Returns a command as an operation of the model, or null if the model ignores it. */
  default @Nullable Call call(C command) {
    return null;
  }

  /** Returns the result of a command as an answer of the model. */
  default @Nullable Object answer(C command, R result) {
    return result;
  }

  /**
   * An operation of a model.
   *
   * @param key the key that it reads or writes
   * @param input the request, for example an {@link io.quorate.testing.history.Action}
   */
  record Call(Object key, Object input) {}

  /**
   * A query of a client.
   *
   * @param call the query as an operation of the model, or null if the model ignores it
   * @param answer reads the state machine and returns an immutable answer
   * @param <S> type of the state machine
   */
  record Query<S>(@Nullable Call call, Function<S, Object> answer) {}
}
