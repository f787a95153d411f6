// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.NotLeaderException;
import io.quorate.ReadConsistency;
import io.quorate.fixtures.Await;
import io.quorate.model.EntryId;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import io.quorate.runtime.worker.ThreadWorkers;
import io.quorate.runtime.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallbackExecutorTest {
  @Test
  @DisplayName("one worker runs the callbacks of all failed proposals")
  void failedProposals() {
    SteppedNode node = new SteppedNode(A, B, C);
    node.append(B, 1, EntryId.NONE, 0);
    node.workers.runAll();
    List<TrackedRequest<Applied<String>>> proposals = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      proposals.add(node.propose("x" + i));
    }
    node.workers.run("loop");
    node.workers.stall(CONFIG.requestTimeout().toNanos());
    node.workers.run("loop");
    // If each failure had its own thread, the callbacks would have run by now.
    assertThat(proposals).noneMatch(proposal -> proposal.future().isDone());

    node.workers.run("events");
    assertThat(proposals).allMatch(proposal -> proposal.failure() instanceof NotLeaderException);
  }

  @Test
  @DisplayName(
      "reads and watches of remote clients end without that worker, but a local backup needs it")
  void remoteRequests(@TempDir Path directory) {
    SteppedNode node = new SteppedNode(A, B, C);
    node.append(B, 1, EntryId.NONE, 0);
    node.workers.runAll();
    Duration timeout = CONFIG.requestTimeout();
    List<CompletableFuture<?>> remote = List.of(
        node.served().admission().read(() -> 0, ReadConsistency.LINEARIZABLE, timeout),
        node.served().admission().encodedChanges(Cursor.bare(99), timeout),
        node.served().watches().watch(Optional::empty, ReadConsistency.LOCAL, timeout));
    CompletableFuture<?> backup = node.node.backup(directory.resolve("backup"));
    node.workers.runAll();

    node.workers.stall(timeout.toNanos());
    node.workers.run("loop");

    assertThat(remote).allMatch(CompletableFuture::isDone);
    assertThat(backup).isNotDone();
    node.workers.run("events");
    assertThat(backup).isCompletedExceptionally();
  }

  @Test
  @DisplayName("groups take turns between two calls, and a closed one still runs all in order")
  void turns() {
    Workers workers = new ThreadWorkers("turns");
    CallbackExecutor busy = start(workers);
    CallbackExecutor quiet = start(workers);
    List<Integer> done = Collections.synchronizedList(new ArrayList<>());
    CompletableFuture<Integer> doneBeforeQuiet = new CompletableFuture<>();
    int calls = 1_000;
    // Calls that are posted from the worker's own thread arrive as one batch.
    busy.run(() -> IntStream.range(0, calls)
        .forEach(call -> busy.run(() -> {
          if (call == 0) {
            quiet.run(() -> doneBeforeQuiet.complete(done.size()));
          }
          if (call < 20) {
            workers.await(new CompletableFuture<>(), Workers.TURN_NANOS);
          }
          done.add(call);
        })));

    assertThat(doneBeforeQuiet.join()).isLessThan(calls);
    busy.close(Await.LIMIT);
    quiet.close(Await.LIMIT);
    assertThat(done).isEqualTo(IntStream.range(0, calls).boxed().toList());
  }

  private static CallbackExecutor start(Workers workers) {
    Workers.Worker<Runnable> worker = workers.worker("events");
    CallbackExecutor calls = new CallbackExecutor(List.of(), worker);
    worker.start(calls, (failure, tasks) -> {});
    return calls;
  }
}
