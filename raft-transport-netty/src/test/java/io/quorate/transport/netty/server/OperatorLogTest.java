// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Action;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.ClientRole;
import io.quorate.text.LogLimit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OperatorLogTest {
  private static final NodeId N1 = NodeId.of("n1");

  private final List<String> written = new ArrayList<>();
  private final OperatorLog.Lines lines =
      new OperatorLog.Lines(written::add, written::add, new LogLimit(), new LogLimit());
  private final OperatorLog alice = new OperatorLog(N1, ClientRole.OPERATOR, "alice", lines);

  private static void ask(OperatorLog log, long group, Action action, Outcome outcome) {
    Bytes answer = ClientResponse.of(outcome, "why").toBytes();
    List<Bytes> passedOn = new ArrayList<>();
    log.track(new ClientRequest(new GroupId(group), 1000, action).toBytes(), passedOn::add)
        .accept(answer);
    assertThat(passedOn).containsExactly(answer);
  }

  private static Action part(int checksum, long offset) {
    return new ClientRequest.ReadBackup(N1, new EntryId(7, 7), checksum, offset);
  }

  @Test
  @DisplayName("a backup of many groups leaves one line for each, and the status none")
  void logsEachGroupOnce() {
    for (int group = 0; group < 3000; group++) {
      ask(alice, group, new ClientRequest.Status(), Outcome.DONE);
      ask(alice, group, new ClientRequest.ListGroups(100), Outcome.DONE);
      ask(alice, group, new ClientRequest.BeginBackup(N1), Outcome.DONE);
      ask(alice, group, part(1, 0), Outcome.DONE);
      ask(alice, group, part(1, 100), Outcome.DONE);
    }
    assertThat(written)
        .hasSize(3000)
        .endsWith("n1: alice asked to take a backup in group 2999: done");
  }

  @Test
  @DisplayName("reading a backup that another connection has begun leaves a line, at any offset")
  void logsForeignBackup() {
    ask(alice, 0, part(1, 1), Outcome.DONE);
    ask(alice, 0, part(1, 100), Outcome.DONE);
    ask(alice, 0, part(2, 100), Outcome.DONE);
    assertThat(written).hasSize(2).allMatch(line -> line.contains("read the backup at index 7"));
  }

  @Test
  @DisplayName("refusals of a client are limited, and crowd out no line of an operator")
  void limitsRefusals() {
    OperatorLog shop = new OperatorLog(N1, ClientRole.CLIENT, "shop", lines);
    ask(alice, 0, new ClientRequest.TakeSnapshot(N1), Outcome.TRY_AGAIN);
    for (int i = 0; i < 500; i++) {
      ask(shop, 0, new ClientRequest.SpreadLeaders(), Outcome.REFUSED);
      ask(
          alice,
          i,
          new ClientRequest.TakeSnapshot(N1),
          i % 2 == 0 ? Outcome.UNKNOWN : Outcome.REFUSED);
    }
    assertThat(written.get(1)).isEqualTo("n1: shop asked to spread the leaders: refused (why)");
    assertThat(written).filteredOn(line -> line.contains("shop")).hasSizeLessThan(100);
    assertThat(written).filteredOn(line -> line.contains("alice")).hasSize(501);
  }

  @Test
  @DisplayName("repeated listings of locks leave one line, and each release leaves its own")
  void logsListingsOnce() {
    for (int i = 0; i < 2; i++) {
      ask(alice, 1, new ClientRequest.ListLocks(false, ""), Outcome.DONE);
      ask(alice, 1, new ClientRequest.ReleaseLock("a", 7), Outcome.DONE);
    }
    assertThat(written).hasSize(3).startsWith("n1: alice asked to list the locks in group 1: done");
  }
}
