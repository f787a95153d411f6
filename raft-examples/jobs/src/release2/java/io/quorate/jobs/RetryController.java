// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.jobs.Command.Retry;
import io.quorate.json.BlockingCaller;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The new route of the second release. It fails until the version has risen. */
@RestController
class RetryController {
  private final BlockingCaller<JobTable> jobs;

  RetryController(BlockingCaller<JobTable> jobs) {
    this.jobs = jobs;
  }

  @PostMapping("/retry")
  ResponseEntity<Job> retry(@RequestBody Retry retry) {
    return ResponseEntity.of(jobs.call(retry));
  }
}
