// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.jobs.Job.Status;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class FailoverTest {
  private static final JsonMapper JSON = JsonMapper.shared();

  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** The ids of the jobs by their keys, which are also their payloads. */
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

  @AfterEach
  void stop() {
    threads.shutdownNow();
  }

  @Test
  @DisplayName("after kill -9 of the leader under load, each acknowledged job exists exactly once")
  void killsTheLeader(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    try (JobServers servers = new JobServers(directory)) {
      servers.start();
      long watched = job(submit(servers, "mail", "watched")).id();
      assertThat(job(claim(servers, "PT1H")).id()).isEqualTo(watched);

      submitWhileTheLeaderDies(servers);

      List<Job> stored =
          list(servers).stream().filter(job -> job.id() != watched).toList();
      assertThat(stored)
          .extracting(job -> Map.entry(job.spec().payload(), job.id()))
          .containsExactlyInAnyOrderElementsOf(acknowledged.entrySet());
      assertThat(job(submit(servers, "load", "0")).id()).isEqualTo(acknowledged.get("0"));
      assertThat(job(claim(servers, "PT1H")).id()).isEqualTo(watched);
      assertThat(
              job(servers.send("/jobs", Http.submit("load", "0", 1), "\"0\"")).id())
          .as("a key in quotes is the same key")
          .isEqualTo(acknowledged.get("0"));
      assertThat(submit(servers, "other", "0").statusCode()).isEqualTo(422);
      assertThat(submit(servers, "no name", "new").statusCode()).isEqualTo(400);

      expiresUnderTheNewLeader(servers, watched);
      archivesOnce(servers, directory.resolve("data/jobs/archive"), watched);
    }
  }

  private void submitWhileTheLeaderDies(JobServers servers) {
    AtomicInteger keys = new AtomicInteger();
    AtomicBoolean isOver = new AtomicBoolean();
    List<CompletableFuture<Boolean>> clients = inParallel(8, () -> {
      while (!isOver.get()) {
        String key = String.valueOf(keys.getAndIncrement());
        acknowledged.put(key, job(submit(servers, "load", key)).id());
      }
      return true;
    });
    Supplier<Boolean> hasFailed = () -> clients.stream().anyMatch(CompletableFuture::isDone);
    Await.until(() -> acknowledged.size() >= 150 || hasFailed.get());
    servers.killLeader();
    int before = acknowledged.size();
    Await.until(() -> acknowledged.size() >= before + 150 || hasFailed.get());
    isOver.set(true);
    clients.forEach(CompletableFuture::join);
  }

  private void expiresUnderTheNewLeader(JobServers servers, long id) {
    var watch = inParallel(1, () -> job(servers.get("/jobs/" + id + "/end")));
    String attempt = "{\"job\":" + id + ",\"attempt\":1,";
    // The answer is 404 if the request is repeated after the new lease. The watch shows its effect.
    servers.post("/extend", attempt + "\"lease\":\"PT0.2S\"}");
    assertThat(watch.get(0).join().status()).isEqualTo(Status.FAILED);
    assertThat(servers
            .post("/finish", attempt + "\"succeeded\":true,\"output\":\"late\"}")
            .statusCode())
        .isEqualTo(404);
  }

  private void archivesOnce(JobServers servers, Path archive, long id) throws IOException {
    inParallel(4, () -> body(servers.post("/archive", ""))).forEach(CompletableFuture::join);
    try (Stream<Path> files = Files.list(archive)) {
      assertThat(files.flatMap(file -> Stream.of(JSON.readValue(file, Job[].class))))
          .extracting(Job::id)
          .containsExactly(id);
    }
    assertThat(servers.get("/jobs/" + id).statusCode()).isEqualTo(404);
  }

  private <T> List<CompletableFuture<T>> inParallel(int count, Supplier<T> task) {
    return Stream.generate(() -> CompletableFuture.supplyAsync(task, threads))
        .limit(count)
        .toList();
  }

  private static HttpResponse<String> submit(JobServers servers, String queue, String key) {
    return servers.send("/jobs", Http.submit(queue, key, 1), key);
  }

  private static HttpResponse<String> claim(JobServers servers, String lease) {
    return servers.send(
        "/claim",
        JSON.writeValueAsString(Map.of("queue", "mail", "worker", "w", "lease", lease)),
        "claim");
  }

  private static List<Job> list(JobServers servers) {
    List<Job> all = new ArrayList<>();
    while (true) {
      long after = all.isEmpty() ? 0 : all.getLast().id();
      if (!all.addAll(
          List.of(JSON.readValue(body(servers.get("/jobs?after=" + after)), Job[].class)))) {
        return all;
      }
    }
  }

  private static Job job(HttpResponse<String> answer) {
    return JSON.readValue(body(answer), Job.class);
  }

  private static String body(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as("%s", answer.body()).isEqualTo(200);
    return answer.body();
  }
}
