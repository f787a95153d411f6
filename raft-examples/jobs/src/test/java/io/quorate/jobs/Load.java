// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One client for each server. Every answer must have the status 200, and only a process that ends
 * may give none. The client then waits until its server is ready, and repeats the request.
 */
final class Load implements AutoCloseable {
  /** Leaves the processor to the servers that start. */
  private static final int PAUSE_MILLIS = 300;

  /** The ids of the jobs by their keys, which are also their payloads. */
  final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

  private final Manual manual;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private final AtomicInteger keys = new AtomicInteger();
  private final AtomicIntegerArray rounds = new AtomicIntegerArray(3);
  private final Set<ProcessHandle> started = ConcurrentHashMap.newKeySet();
  private volatile boolean isOver;

  Load(Manual manual) {
    this.manual = manual;
    for (int server = 0; server < 3; server++) {
      int own = server;
      clients.add(threads.submit(() -> {
        while (!isOver) {
          round(own);
          rounds.incrementAndGet(own);
          Thread.sleep(PAUSE_MILLIS);
        }
        return null;
      }));
    }
  }

  private void round(int server) throws IOException, InterruptedException {
    int number = keys.getAndIncrement();
    submit(server, "job-" + number);
    // Another server has got this key, and may run the other release.
    submit(server, "job-" + Math.max(0, number - 1));
    // The timers expire this lease.
    String claim = "{\"queue\":\"load\",\"worker\":\"w\",\"lease\":\"PT0.1S\"}";
    send(server, "/claim", claim, "claim-" + number);
    send(server, "/jobs/" + acknowledged.get("job-" + number), null, "none");
  }

  private void submit(int server, String key) throws IOException, InterruptedException {
    long id = send(server, "/jobs", Http.submit("load", key, 2), key).get("id").asLong();
    assertThat(acknowledged.computeIfAbsent(key, _ -> id)).as(key).isEqualTo(id);
  }

  JsonNode send(int server, String path, @Nullable String json, String key)
      throws IOException, InterruptedException {
    int port = manual.httpPorts.get(server);
    while (true) {
      ProcessHandle process = awaitStarted(server);
      HttpResponse<String> answer = Http.tryOnce(port, path, json, key);
      if (answer != null) {
        assertThat(answer.statusCode())
            .as("n%d%s: %s", server + 1, path, answer.body())
            .isEqualTo(200);
        return JsonMapper.shared().readTree(answer.body());
      }
      Await.until(
          () -> "n" + (server + 1) + " runs, but has not answered",
          () -> !manual.process(server).equals(Optional.of(process)));
    }
  }

  /** Returns the process of a server once it has been ready. Until then, it need not answer. */
  private ProcessHandle awaitStarted(int server) throws IOException, InterruptedException {
    while (true) {
      ProcessHandle process = manual.process(server).orElse(null);
      if (process != null
          && (started.contains(process) || Http.isReady(manual.httpPorts.get(server)))) {
        started.add(process);
        return process;
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  /** Waits until each server has answered some more rounds of requests. */
  void awaitRounds(int count) throws InterruptedException, ExecutionException {
    int[] before = {rounds.get(0), rounds.get(1), rounds.get(2)};
    for (int server = 0; server < 3; server++) {
      int own = server;
      Await.until(
          () -> rounds.get(own) >= before[own] + count || clients.get(own).isDone());
      if (clients.get(own).isDone()) {
        clients.get(own).get();
      }
    }
  }

  /** Ends the clients, and throws the failure of one. */
  void finish() throws InterruptedException, ExecutionException {
    isOver = true;
    for (Future<?> client : clients) {
      client.get();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
