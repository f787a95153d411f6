// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.jobs.Command.Cancel;
import io.quorate.jobs.Command.Claim;
import io.quorate.jobs.Command.Extend;
import io.quorate.jobs.Command.Finish;
import io.quorate.jobs.Command.Submit;
import io.quorate.jobs.Question.Find;
import io.quorate.jobs.Question.FindEnded;
import io.quorate.jobs.Question.ListAfter;
import io.quorate.json.BlockingCaller;
import io.quorate.json.Caller;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The HTTP interface, on every server. The status is 404 if no job fits a request. */
@RestController
class JobsController {
  private static final int PAGE = 1000;
  private static final Duration WAIT = Duration.ofSeconds(20);

  private final BlockingCaller<JobTable> jobs;
  private final Caller<JobTable> futures;

  JobsController(BlockingCaller<JobTable> jobs, Caller<JobTable> futures) {
    this.jobs = jobs;
    this.futures = futures;
  }

  /** A retry with the same key gets the same job, also from another server. */
  @PostMapping("/jobs")
  ResponseEntity<Job> submit(
      @RequestHeader("Idempotency-Key") String key, @RequestBody Submit submit) {
    return changeOnce(key, submit);
  }

  /** Without the key, a retry would claim a second job, and nobody would run the first. */
  @PostMapping("/claim")
  ResponseEntity<Job> claim(
      @RequestHeader("Idempotency-Key") String key, @RequestBody Claim claim) {
    return changeOnce(key, claim);
  }

  @PostMapping("/extend")
  ResponseEntity<Job> extend(@RequestBody Extend extend) {
    return change(extend);
  }

  @PostMapping("/finish")
  ResponseEntity<Job> finish(@RequestBody Finish finish) {
    return change(finish);
  }

  @PostMapping("/cancel")
  ResponseEntity<Job> cancel(@RequestBody Cancel cancel) {
    return change(cancel);
  }

  @GetMapping("/jobs")
  List<Job> list(@RequestParam(defaultValue = "0") long after) {
    return jobs.query(new ListAfter(after, PAGE));
  }

  @GetMapping("/jobs/{id}")
  ResponseEntity<Job> get(@PathVariable long id) {
    return ResponseEntity.of(jobs.query(new Find(id)));
  }

  /** Answers as soon as the job has ended, or with 404 after 20 seconds. No thread waits. */
  @GetMapping("/jobs/{id}/end")
  CompletableFuture<ResponseEntity<Job>> awaitEnd(@PathVariable long id) {
    return futures.watchUntilPresent(new FindEnded(id), WAIT).thenApply(ResponseEntity::of);
  }

  private ResponseEntity<Job> changeOnce(String header, Command command) {
    // Some clients put the key in quotes, as the IETF's draft of this header demands.
    boolean isQuoted = header.length() >= 2 && header.startsWith("\"") && header.endsWith("\"");
    String key = isQuoted ? header.substring(1, header.length() - 1) : header;
    if (key.isEmpty() || key.length() > 1024) {
      return ResponseEntity.badRequest().build();
    }
    return ResponseEntity.of(jobs.callOnce(key, command));
  }

  private ResponseEntity<Job> change(Command command) {
    return ResponseEntity.of(jobs.call(command));
  }
}
