// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.testing.ApplicationCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Three servers on real threads, with a leader that stays. */
final class Servers implements AutoCloseable {
  final ApplicationCluster<Structures> cluster;
  final Structures leader;
  final Structures first;
  final Structures second;

  private final List<Structures> all = new ArrayList<>();

  Servers() throws IOException {
    this(Structures.builder().lease(Await.LIMIT));
  }

  Servers(Structures.Builder builder) throws IOException {
    cluster = ApplicationCluster.start(
        3,
        test -> builder.start(node ->
            test.configure(node).config(Steady.CONFIG).bootstrap(test.seeds().keySet())));
    cluster.servers().forEach(id -> all.add(cluster.application(id)));
    RaftNode<?, ?> elected = Steady.elect(nodes());
    all.sort(Comparator.comparing(structures -> !structures.node().id().equals(elected.id())));
    leader = all.get(0);
    first = all.get(1);
    second = all.get(2);
  }

  /** A call on a thread of its own. */
  record Background<T>(Thread thread, FutureTask<T> task) {
    static <T> Background<T> start(Callable<T> call) {
      FutureTask<T> task = new FutureTask<>(call);
      Thread thread = new Thread(task);
      thread.start();
      return new Background<>(thread, task);
    }

    T get() throws Exception {
      try {
        return task.get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
      } catch (ExecutionException e) {
        throw e.getCause() instanceof Exception cause ? cause : e;
      }
    }
  }

  private List<RaftNode<?, ?>> nodes() {
    return all.stream().<RaftNode<?, ?>>map(Structures::node).toList();
  }

  @Override
  public void close() {
    // The leader closes last, or it could wait for a follower to take over without a quorum.
    Steady.close(List.of(first.node(), second.node(), leader.node()));
    // Only a close on the test's thread releases the locks of that thread without a wait.
    all.forEach(Structures::close);
    cluster.close();
  }
}
