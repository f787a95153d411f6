// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import static io.quorate.testing.misbehaviour.Callers.failure;
import static io.quorate.testing.misbehaviour.Callers.require;

import io.quorate.CommandFailedException;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotFailedException;
import io.quorate.concurrent.Waits;
import io.quorate.testing.misbehaviour.MisbehaviourCase.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** The check for one row of the table. */
final class MisbehaviourCheck {

  private final MisbehaviourCase testCase;
  private final Cluster cluster;
  private final Server leader;

  private final List<Server> misbehaving;

  private MisbehaviourCheck(MisbehaviourCase testCase, Cluster cluster)
      throws IOException, InterruptedException {
    this.testCase = testCase;
    this.cluster = cluster;
    this.leader = cluster.awaitLeader();

    this.misbehaving = switch (testCase.who()) {
      case LEADER -> List.of(leader);
      case FOLLOWER -> List.of(cluster.follower());
      case ALL -> cluster.leaderAndFollowers();
    };
  }

  static void run(MisbehaviourCase testCase, Callable<Surroundings> surroundings) throws Exception {
    try (Cluster cluster = new Cluster(surroundings.call(), testCase.timing())) {
      new MisbehaviourCheck(testCase, cluster).run();
    }
  }

  private void run() throws IOException, InterruptedException {
    cluster.awaitApplied(cluster.write());
    CompletableFuture<?> provoked = provoke();
    // Waits for one server only. A majority can decide that a command has failed before the last
    // server tries to apply it.
    MisbehaviourTrigger first = misbehaving.get(0).trigger();
    cluster.await("the application did not misbehave", first::hasSprung);
    expect(testCase.outcome(), provoked);
    misbehaving.forEach(server -> server.trigger().remove());
    cluster.replace(Server::hasStopped);
    cluster.verify();
  }

  private void setTraps() {
    misbehaving.forEach(server -> server.trigger().set(testCase.code(), testCase.misbehaviour()));
  }

  /** Makes the library call the code that misbehaves, and returns the future of the caller. */
  private CompletableFuture<?> provoke() throws IOException, InterruptedException {
    Server first = misbehaving.get(0);
    return switch (testCase.code().cause()) {
      case COMMAND -> {
        setTraps();
        yield proposeAmongOthers();
      }
      case READ -> {
        setTraps();
        yield cluster.callers().add(first.node().read(() -> {
          first.trigger().pass(UserCode.QUERY);
          return 0;
        }));
      }
      case SNAPSHOT -> {
        setTraps();
        yield cluster.callers().add(first.node().snapshot());
      }
      case CATCHING_UP -> catchUp(first == leader ? cluster.follower() : first);
      case RESTART -> {
        setTraps();
        first.node().close();
        first.restart();
        yield CompletableFuture.completedFuture(null);
      }
      case START -> {
        Waits.join(first.node().snapshot());
        first.close();
        setTraps();
        yield startFailure(first);
      }
    };
  }

  /**
   * Proposes the command that sets off the trigger, between other commands. A read delays the
   * leader until all commands are proposed and the callback is added.
   */
  private CompletableFuture<?> proposeAmongOthers() {
    Callers callers = cluster.callers();
    CompletableFuture<Void> proposed = new CompletableFuture<>();
    CompletableFuture<?> _ =
        callers.add(leader.node().read(() -> Waits.join(proposed), ReadConsistency.LOCAL));
    callers.proposeMore(leader, 1);
    CompletableFuture<?> marked =
        callers.propose(leader, JournalStateMachine.MARK + callers.nextCommand());
    if (testCase.code() == UserCode.CALLBACK) {
      // Callbacks run in reverse order, so this one runs after the one that misbehaves.
      CompletableFuture<?> _ = callers.add(marked.thenRun(() -> {}));
      CompletableFuture<?> _ =
          marked.whenComplete((result, failure) -> leader.trigger().pass(UserCode.CALLBACK));
    }
    callers.proposeMore(leader, 5);
    proposed.complete(null);
    return marked;
  }

  /** Restarts a follower that needs a snapshot of the leader. */
  private CompletableFuture<?> catchUp(Server follower) throws IOException, InterruptedException {
    follower.close();
    long missing = cluster.write();
    Waits.join(leader.node().snapshot());
    cluster.await(
        "the leader does not remove its log", () -> leader.node().status().firstIndex() > missing);
    setTraps();
    follower.restart();
    return CompletableFuture.completedFuture(null);
  }

  private static CompletableFuture<?> startFailure(Server server) {
    try {
      server.restart();
      return CompletableFuture.completedFuture(null);
    } catch (Throwable e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void expect(Outcome outcome, CompletableFuture<?> provoked)
      throws IOException, InterruptedException {
    switch (outcome) {
      case CALLER_GETS_IT -> {
        Throwable failure = failure(provoked);
        boolean isCommand = testCase.code().cause() == UserCode.Cause.COMMAND;
        require(
            misbehaving.get(0).trigger().hasThrown(failure)
                && isCommand == failure instanceof CommandFailedException,
            "the caller got " + provoked);
      }
      case SNAPSHOT_FAILS ->
        require(failure(provoked) instanceof SnapshotFailedException, "the caller got " + provoked);
      case START_FAILS -> require(failure(provoked) != null, "the start succeeded");
      case STOPS ->
        cluster.await(
            "a server does not report that it has stopped",
            () -> misbehaving.stream().allMatch(Server::hasFailed));
      case OTHER_LEADS ->
        cluster.await(
            "no other server became the leader",
            () -> !misbehaving.contains(cluster.awaitLeader()));
      case GOES_ON -> {
        cluster.write();
        misbehaving.forEach(server -> server.trigger().remove());
        require(failure(provoked) == null, "the caller got " + provoked);
      }
    }
    cluster.write();
    boolean stops = outcome == Outcome.STOPS || outcome == Outcome.START_FAILS;
    for (Server server : cluster.servers()) {
      require(
          server.hasStopped() == (stops && misbehaving.contains(server)),
          "the wrong servers have stopped: " + cluster.servers());
    }
  }
}
