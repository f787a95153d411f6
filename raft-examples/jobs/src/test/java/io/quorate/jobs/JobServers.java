// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.Codec;
import io.quorate.ServerReport;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Three processes of the scheduler, and a client that sends each request to the next of them. */
final class JobServers implements AutoCloseable {
  private final Path directory;
  private final List<String> raft =
      Stream.generate(LoopbackPorts::reserveAddress).limit(3).toList();
  private final List<Integer> ports =
      Stream.generate(LoopbackPorts::reserve).limit(3).toList();
  private final List<ChildProcess> processes = new ArrayList<>();
  private final AtomicInteger turn = new AtomicInteger();

  JobServers(Path directory) {
    this.directory = directory;
  }

  /** Starts the servers, and waits until all are ready. */
  void start() throws IOException {
    for (int n = 0; n < 3; n++) {
      ProcessBuilder server = Jvm.quick()
          .running(
              JobsApplication.class,
              "--server.port=" + ports.get(n),
              "--quorate.id=n" + n,
              "--quorate.cluster=jobs",
              "--quorate.data-directory=n" + n,
              "--quorate.seeds=n0=%s,n1=%s,n2=%s".formatted(raft.toArray()),
              "--quorate.snapshots.every-entries=100");
      processes.add(
          ChildProcess.start(server.directory(directory.toFile()), directory.resolve(n + ".log")));
    }
    for (int port : ports) {
      Await.until(
          () -> processes.stream().map(ChildProcess::output).toList(), () -> Http.isReady(port));
    }
  }

  /** Kills the leader of the jobs as {@code kill -9} does. */
  void killLeader() {
    try (var client =
        RaftClient.builder("jobs", Codec.bytes(), Codec.bytes()).servers(raft).build()) {
      List<String> leaders = Await.value(
          () -> client.reports().exceptionally(failure -> List.of()).join().stream()
              .map(ServerReport::status)
              .filter(status -> status.role() == RaftRole.LEADER)
              .map(status -> status.self().value())
              .toList(),
          found -> found.size() == 1);
      int leader = Integer.parseInt(leaders.get(0).substring(1));
      processes.get(leader).close();
    }
  }

  HttpResponse<String> get(String path) {
    return send(path, null, "none");
  }

  HttpResponse<String> post(String path, String json) {
    return send(path, json, "none");
  }

  /** Repeats a request until a server answers with another status than 503 and 504. */
  HttpResponse<String> send(String path, @Nullable String json, String key) {
    return Objects.requireNonNull(Await.value(
        () -> Http.tryOnce(ports.get(turn.getAndIncrement() % 3), path, json, key),
        answer -> answer != null && answer.statusCode() != 503 && answer.statusCode() != 504));
  }

  @Override
  public void close() {
    processes.forEach(ChildProcess::close);
  }
}
