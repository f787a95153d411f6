// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.SnapshotFailedException;
import io.quorate.backup.Backup;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StoredSnapshot;
import io.quorate.transport.netty.RaftClient;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupDownloadTest {
  private static final Bytes CONTENT = Bytes.utf8("state");

  private static Bytes description(long index) {
    CRC32C crc = new CRC32C();
    CONTENT.update(crc);
    SnapshotMetadata metadata =
        new SnapshotMetadata(new EntryId(index, 1), ClusterConfiguration.EMPTY, 0);
    return Backup.of(
            GroupId.FIRST, new StoredSnapshot(metadata, CONTENT.size(), (int) crc.getValue()))
        .toBytes();
  }

  private static void answer(ScriptedServers.Server server, Bytes content) throws Exception {
    server.next().responder().accept(new ClientResponse(Outcome.DONE, 0, 0, content).toBytes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("a backup begins again if its server has lost the snapshot, but only once")
  void beginsAgain(boolean isLostTwice, @TempDir Path directory) throws Exception {
    Path file = directory.resolve("backup");
    try (ScriptedServers servers = new ScriptedServers();
        RaftClient<String, String> client =
            servers.client().servers(servers.addresses().get(0).toString()).build()) {
      servers.setAll(ScriptedServers.Mode.SLOW);
      CompletableFuture<Backup> backup = client.backup(file, servers.a.id);
      answer(servers.a, description(5));
      answer(servers.a, Bytes.utf8("old"));
      servers.a.next().answer(Outcome.FAILED);
      answer(servers.a, description(9));

      if (isLostTwice) {
        servers.a.next().answer(Outcome.FAILED);
        assertThatThrownBy(backup::join).hasCauseInstanceOf(SnapshotFailedException.class);
        assertThat(directory).isEmptyDirectory();
      } else {
        answer(servers.a, CONTENT);
        assertThat(backup.join().last().index()).isEqualTo(9);
        assertThat(directory.toFile().list()).containsExactly("backup");
      }
    }
  }
}
