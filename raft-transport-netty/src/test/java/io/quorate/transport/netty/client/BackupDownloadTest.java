// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.SnapshotFailedException;
import io.quorate.UnavailableException;
import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupSet;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StoredSnapshot;
import io.quorate.transport.netty.RaftClient;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

  @Test
  @Tag("slow")
  @DisplayName("a backup begins again elsewhere if its source is gone, unless that was named")
  @SuppressWarnings("try") // Closing the client ends the backup that still waits.
  void replacesSource(@TempDir Path directory) throws Exception {
    try (ScriptedServers servers = new ScriptedServers();
        RaftClient<String, String> client = servers.client().build()) {
      servers.setAll(ScriptedServers.Mode.SLOW);
      Await.until(() -> client.reports().join().size() == 3);
      CompletableFuture<Backup> named = client.backup(directory.resolve("named"), servers.b.id);
      answer(servers.b, description(5));
      servers.b.next();
      CompletableFuture<Backup> any = client.backup(directory.resolve("any"));
      answer(servers.b, description(5));
      answer(servers.b, Bytes.utf8("old"));
      servers.b.transport.close();

      Await.until(() -> {
        List.of(servers.a, servers.c).forEach(BackupDownloadTest::serve);
        return any.isDone();
      });
      assertThat(any.join().last().index()).isEqualTo(9);
      assertThat(BackupSet.verify(directory.resolve("any"))).isEqualTo(any.join());
      assertThat(directory).isDirectoryNotContaining("glob:**/any.*");
      assertThat(directory.resolve("named")).doesNotExist();
      client.close();
      assertThatThrownBy(named::join).hasCauseInstanceOf(UnavailableException.class);
    }
  }

  @Test
  @DisplayName("a backup resumes at a source that is back, and leaves it if its content is damaged")
  void resumesUnlessDamaged(@TempDir Path directory) throws Exception {
    try (ScriptedServers servers = new ScriptedServers();
        RaftClient<String, String> client = servers.client().retries(false).build()) {
      servers.setAll(ScriptedServers.Mode.SLOW);
      Await.until(() -> client.reports().join().size() == 3);
      CompletableFuture<Backup> backup = client.backup(directory.resolve("backup"));
      answer(servers.b, description(5));
      answer(servers.b, Bytes.utf8("sta"));
      servers.b.next().answer(Outcome.TRY_AGAIN); // Without retries, this ends the attempts.
      answer(servers.b, Bytes.utf8("r!"));

      answer(servers.c, description(9));
      answer(servers.c, CONTENT);
      assertThat(backup.join().last().index()).isEqualTo(9);
      assertThat(directory.toFile().list()).containsExactly("backup");
    }
  }

  /** Answers a request as a healthy server does. */
  private static void serve(ScriptedServers.Server server) {
    ScriptedServers.Held held = server.held.poll();
    if (held != null && held.request().action() instanceof ClientRequest.OfServer action) {
      Outcome outcome = action.server().equals(server.id) ? Outcome.DONE : Outcome.TRY_AGAIN;
      Bytes content = action instanceof ClientRequest.BeginBackup ? description(9) : CONTENT;
      held.responder().accept(new ClientResponse(outcome, 0, 0, content).toBytes());
    }
  }
}
