// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.Applied;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.concurrent.Waits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The requests of a check and their results. Thread-safe. */
final class Callers {
  private static final long LIMIT_SECONDS = 20;

  private static final class Proposal {
    private final String command;

    /**
     * The result. It stays unknown if {@code propose} throws, which happens only without memory.
     */
    private CompletableFuture<Applied<Integer>> future = UNKNOWN;

    Proposal(String command) {
      this.command = command;
    }
  }

  private static final CompletableFuture<Applied<Integer>> UNKNOWN =
      CompletableFuture.failedFuture(new OutcomeUnknownException("propose has thrown"));

  private final List<Proposal> proposals = new ArrayList<>();
  private final List<CompletableFuture<?>> others = new ArrayList<>();

  synchronized CompletableFuture<Applied<Integer>> propose(Server server, String command) {
    Proposal proposal = new Proposal(command);
    proposals.add(proposal);
    proposal.future = server.node().propose(command);
    return proposal.future;
  }

  /** Proposes more commands. */
  void proposeMore(Server server, int count) {
    for (int i = 0; i < count; i++) {
      var _ = propose(server, nextCommand());
    }
  }

  /** Adds a future that must complete. */
  synchronized <T> CompletableFuture<T> add(CompletableFuture<T> future) {
    others.add(future);
    return future;
  }

  /** Returns a new, unique command. */
  synchronized String nextCommand() {
    return "command " + proposals.size();
  }

  /** Waits until a future has completed, and returns its exception or null. */
  static @Nullable Throwable failure(CompletableFuture<?> future) throws InterruptedException {
    try {
      return Waits.get(
          future.handle((result, failure) -> failure), LIMIT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | java.util.concurrent.ExecutionException e) {
      throw new AssertionError("a future has not completed", e);
    }
  }

  /** Waits for all futures, and fails if one does not complete. */
  void awaitAll() throws InterruptedException {
    List<CompletableFuture<?>> all;
    synchronized (this) {
      all = new ArrayList<>(others);
      proposals.forEach(proposal -> all.add(proposal.future));
    }
    for (CompletableFuture<?> future : all) {
      failure(future);
    }
  }

  /**
   * Fails if a state contradicts the results. The state must contain each acknowledged command at
   * the position in its answer, and no command that was refused.
   */
  synchronized void verify(List<String> state) throws InterruptedException {
    Map<String, Integer> positions = new HashMap<>();
    for (String command : state) {
      Integer before = positions.put(command, positions.size() + 1);
      require(before == null, command + " was applied twice");
    }
    for (Proposal proposal : proposals) {
      Integer position = positions.remove(proposal.command);
      Throwable failure = failure(proposal.future);
      if (failure == null) {
        Integer answer = Waits.join(proposal.future).result();
        require(
            answer.equals(position),
            proposal.command + " was acknowledged at " + answer + " and is at " + position);
      } else if (!(failure instanceof RaftException raft && raft.mayHaveApplied())) {
        require(position == null, proposal.command + " failed and was applied");
      }
    }
    require(positions.isEmpty(), "nobody proposed " + positions.keySet());
  }

  static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new AssertionError(otherwise);
    }
  }
}
