// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import io.quorate.structures.Structures;
import io.quorate.testing.ApplicationCluster;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LockFailoverTest {
  @Test
  void anotherServerGetsTheLockOfACrashedHolder() throws Exception {
    var structures = Structures.builder().lease(Duration.ofSeconds(1));
    try (var cluster = ApplicationCluster.start(3, test -> structures.start(test::configure))) {
      NodeId holder = cluster.leader();
      cluster.application(holder).lock("invoices").lock();

      cluster.crash(holder);
      var lock = cluster.application(cluster.leader()).lock("invoices");
      assertThat(lock.tryLock(30, TimeUnit.SECONDS)).isTrue();
      lock.unlock();
    }
  }
}
