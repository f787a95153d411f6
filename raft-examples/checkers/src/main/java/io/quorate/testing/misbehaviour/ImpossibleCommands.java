// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import static io.quorate.testing.misbehaviour.Callers.require;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * A check with three servers under load. For one command in a thousand, {@code apply} throws an
 * exception on every server. The callers must get the exceptions, and all other commands succeed.
 */
final class ImpossibleCommands {
  private static final int COMMANDS = 20_000;
  private static final int ONE_IN = 1_000;
  private static final int AT_A_TIME = 200;

  private ImpossibleCommands() {}

  static void run(Callable<Surroundings> surroundings) throws Exception {
    try (Cluster cluster = new Cluster(surroundings.call(), Timing.STEADY)) {
      List<CompletableFuture<?>> answers = propose(cluster);
      for (int i = 0; i < COMMANDS; i++) {
        Throwable failure = Callers.failure(answers.get(i));
        require(
            isImpossible(i) ? JournalStateMachine.isFailure(failure) : failure == null,
            "the caller of command " + i + " got " + answers.get(i));
      }
      cluster.verify();
      require(
          cluster.servers().stream().noneMatch(Server::hasStopped),
          "a server has stopped: " + cluster.servers());
    }
  }

  private static List<CompletableFuture<?>> propose(Cluster cluster)
      throws IOException, InterruptedException {
    Server leader = cluster.awaitLeader();
    Callers callers = cluster.callers();
    Semaphore free = new Semaphore(AT_A_TIME);
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (int i = 0; i < COMMANDS; i++) {
      free.acquire();
      String command =
          (isImpossible(i) ? JournalStateMachine.IMPOSSIBLE : "") + callers.nextCommand();
      CompletableFuture<?> answer = callers.propose(leader, command);
      CompletableFuture<?> _ = answer.whenComplete((result, failure) -> free.release());
      answers.add(answer);
    }
    return answers;
  }

  private static boolean isImpossible(int number) {
    return number % ONE_IN == ONE_IN / 2;
  }
}
