// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.RaftNode;
import io.quorate.jobs.Command.Retry;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The new route of the second release. It fails until the version has risen. */
@RestController
class RetryController {
  private final RaftNode<Command, Optional<Job>> node;

  RetryController(RaftNode<Command, Optional<Job>> node) {
    this.node = node;
  }

  @PostMapping("/retry")
  ResponseEntity<Job> retry(@RequestBody Retry retry) {
    return ResponseEntity.of(node.propose(retry).join().result());
  }
}
