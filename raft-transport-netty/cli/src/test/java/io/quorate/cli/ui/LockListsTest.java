// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.cli.console.Json;
import io.quorate.client.ClientResponse;
import io.quorate.client.HeldLock;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.overview.Overview;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class LockListsTest {
  private static final NodeId N1 = NodeId.of("n1");

  private ClientResponse answer = new ClientResponse(
      ClientResponse.Outcome.DONE,
      0,
      0,
      HeldLock.write(
          List.of(new HeldLock("invoices", 7, "host-1", HeldLock.Kind.HANDLE, 1_000, 2))));
  private int requests;
  private long now;
  private final LockLists lists = new LockLists(
      (server, group, action, handler) -> {
        requests++;
        handler.accept(answer, Unreachable.of(""));
      },
      () -> now);

  private String page() {
    var status = new RaftStatus(
        N1,
        RaftRole.LEADER,
        1,
        N1,
        1,
        1,
        1,
        1,
        ClusterConfiguration.EMPTY,
        0,
        0,
        false,
        false,
        false,
        0,
        List.of(),
        null);
    var reports = List.of(new ServerReport(status, new Health(true, true, "", List.of())));
    var overview = new Overview(
        new TreeMap<>(Map.of(GroupId.FIRST, reports)),
        new TreeMap<>(Map.of(N1, NodeAddress.of("n1:1"))),
        new TreeMap<>(),
        new TreeMap<>(),
        List.of(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeSet<>());
    return Json.of(lists.of(overview, List.of(), null));
  }

  @Test
  void tenPagesCostAsMuchAsOne() {
    for (int i = 0; i < 10; i++) {
      assertThat(page()).contains("invoices");
    }
    assertThat(requests).as("one for the locks, and one for the elections").isEqualTo(2);
    now += 5_000;
    assertThat(page()).contains("\"heldFor\":5000");
  }

  @Test
  void aRefusalIsShownAndNotRepeatedSoon() {
    answer = new ClientResponse(
        ClientResponse.Outcome.REFUSED, 0, 0, Bytes.wrap("no operator".getBytes(UTF_8)));
    assertThat(page()).contains("no operator");
    now += 5_000;
    assertThat(page()).contains("no operator");
    assertThat(requests).isOne();
  }
}
