// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.network;

import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.core.api.Input;
import io.quorate.runtime.SteppedWorkers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The reports of a busy link on a server with many groups. */
class BusyLinkReportsTest {
  private final SteppedWorkers workers = new SteppedWorkers();
  private final ServerContacts contacts = new ServerContacts();
  private final BusyLinks links = new BusyLinks(workers);
  private final List<Input> told = new ArrayList<>();
  private final BusyLinkReports reports =
      new BusyLinkReports(links, contacts, workers, RaftConfig.DEFAULT, told::add);

  private void forOneSecond(Runnable report) {
    for (int i = 0; i < 25; i++) {
      report.run();
      workers.pass(Duration.ofMillis(40).toNanos());
    }
  }

  @Test
  @DisplayName("the groups are woken five times in an election timeout, not for each report")
  void fewInputs() {
    forOneSecond(() -> reports.onArriving(B));
    assertThat(told).hasSize(5).containsOnly(new Input.BytesArriving(B));
    told.clear();

    forOneSecond(() -> reports.onDelivered(B));
    assertThat(told).hasSize(5).containsOnly(new Input.BytesDelivered(B));
    assertThat(links.isBusy(B, Duration.ofMillis(500).toNanos())).isTrue();
    assertThat(links.isArriving(B, Duration.ofMillis(500).toNanos())).isFalse();
  }

  @Test
  @DisplayName("a busy link delays no election while the heartbeats of the server pass")
  void heartbeatsPass() {
    forOneSecond(() -> {
      contacts.add(B, workers.nanoTime(), 0);
      reports.onArriving(B);
    });

    assertThat(told).isEmpty();
  }
}
