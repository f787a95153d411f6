// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.json.JsonStateMachine;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AdministrationTest {
  @RegisterExtension
  final Applications applications = new Applications();

  private final String address = LoopbackPorts.reserveAddress();

  static class Names extends JsonStateMachine<Names.State, String, Integer> {
    record State(List<String> names) {}

    Names() {
      super(new State(new ArrayList<>()));
    }

    @Override
    public Integer apply(Entry<String> entry) {
      state().names().add(entry.command());
      return state().names().size();
    }
  }

  private void start(Path directory, String setting) {
    RaftServer server = applications
        .start(
            List.of(Names.class),
            "quorate.id=n1",
            "quorate.cluster=test",
            "quorate.seeds=n1=" + address,
            "quorate.election-timeout=200ms",
            "quorate.data-directory=" + directory.resolve("data"),
            setting)
        .getBean(RaftServer.class);
    Await.until(() -> server.health().ready());
  }

  private RaftClient<Bytes, Bytes> client(long group) {
    return RaftClient.builder("test", Codec.bytes(), Codec.bytes())
        .servers(address)
        .group(group)
        .build();
  }

  @Test
  void aPropertyOpensBothGroupsToOperatorsButNotToCommands(@TempDir Path directory) {
    start(directory, "quorate.open-administration=true");
    for (long group = 0; group <= 1; group++) {
      try (var client = client(group)) {
        Path backup = directory.resolve(group + ".backup");
        client.backup(backup).join();
        assertThat(backup).isNotEmptyFile();
        int version = client.reports().join().get(0).status().configuration().version();
        assertThat(client.change(change -> change.version(version)).join().version())
            .isEqualTo(version);
        client.spreadLeaders().join();
        assertThatThrownBy(client.propose(Bytes.utf8("\"ann\""))::join)
            .hasMessageContaining("does not serve clients");
        assertThatThrownBy(client.changes(1)::join).hasMessageContaining("does not serve clients");
      }
    }
  }

  @Test
  void theDefaultIsClosedAndTheRefusalNamesTheProperty(@TempDir Path directory) {
    start(directory, "other=1");
    for (long group = 0; group <= 1; group++) {
      try (var client = client(group)) {
        assertThatThrownBy(client.backup(directory.resolve("backup"))::join)
            .hasMessageContaining("quorate.open-administration=true");
      }
    }
  }
}
