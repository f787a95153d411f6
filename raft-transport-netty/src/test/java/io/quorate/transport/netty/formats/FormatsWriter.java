// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.formats;

import static io.quorate.transport.netty.formats.StoredCluster.LEARNER;
import static io.quorate.transport.netty.formats.StoredCluster.STORED_TOTAL;
import static io.quorate.transport.netty.formats.StoredCluster.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.StoppedServer;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.OpenSession;
import io.quorate.client.ClientRequest.Propose;
import io.quorate.client.ClientResponse;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Writes the {@link StoredFormats} for {@code .ci/freeze-release}. */
@Timeout(60)
class FormatsWriter {
  @Test
  void write(@TempDir Path data) throws Exception {
    Files.write(
        StoredFormats.file("frames.txt").draft(),
        SampleFrame.all().stream()
            .map(frame -> HexFormat.of().formatHex(frame.toBytes()))
            .toList());
    Files.write(StoredFormats.file("fields.txt").draft(), NetworkFormatTest.fields());
    Files.write(StoredFormats.file("requests.txt").draft(), runCluster(data));
    checkLog(data.resolve(VOTERS.get(0).value()));
    StoredFormats.file("servers.zip").zip(data);
  }

  /**
   * Lets a cluster use everything that it stores, before and after a snapshot. Returns the requests
   * of its clients, with the responses.
   */
  private static List<String> runCluster(Path data) throws Exception {
    try (StoredCluster cluster = new StoredCluster(data)) {
      cluster.install(1);
      for (NodeId id : VOTERS) {
        cluster.start(id);
      }
      cluster.node(VOTERS.get(0)).propose(1L).join();
      cluster.install(2);
      for (NodeId id : VOTERS) {
        cluster.node(id).close();
        cluster.start(id);
      }
      RaftNode<Long, Long> node = cluster.node(VOTERS.get(0));
      node.change(change -> change.version(2)).join();
      String before = useAll(cluster);
      for (NodeId id : VOTERS) {
        cluster.node(id).snapshot().join();
      }
      node.transferLeadership().join();
      String after = useAll(cluster);
      node.change(change -> change.addLearner(LEARNER, cluster.address(LEARNER)))
          .join();
      for (NodeId id : VOTERS) {
        assertThat(cluster.total(id)).isEqualTo(STORED_TOTAL);
      }
      return List.of(before, after);
    }
  }

  /** Proposes commands on each server and from a client. Returns the client's last request. */
  private static String useAll(StoredCluster cluster) {
    for (NodeId id : VOTERS) {
      cluster.node(id).propose(1L).join();
    }
    assertThatThrownBy(() -> cluster.node(VOTERS.get(0)).propose(-1L).join())
        .hasMessageContaining("a negative number");

    long mark = 4711;
    Bytes opened = cluster.request(request(new OpenSession(mark)));
    SessionId session = new SessionId(ClientResponse.fromBytes(opened).index(), mark);
    Bytes command = Codec.int64().encode(1L);
    Bytes request = request(new Propose(new SessionCommand(session, 1, 1, command)));
    return hex(request) + " " + hex(cluster.request(request));
  }

  private static Bytes request(ClientRequest.Action action) {
    return new ClientRequest(GroupId.FIRST, 10_000, action).toBytes();
  }

  private static String hex(Bytes bytes) {
    return HexFormat.of().formatHex(bytes.toByteArray());
  }

  /** Checks that the log contains an entry of each kind after its snapshot. */
  private static void checkLog(Path server) throws IOException {
    try (StoppedServer stopped = StoppedServer.open(server)) {
      RecoveredLog log = stopped.log().log(GroupId.FIRST).orElseThrow();
      long base = log.base().lastIncluded().index();
      assertThat(base).isPositive();
      assertThat(stopped.log().entries(GroupId.FIRST, base + 1, log.lastIndex(), Long.MAX_VALUE))
          .extracting(LogEntry::kind)
          .containsAll(EnumSet.complementOf(EnumSet.of(EntryKind.EXTENSION)));
    }
  }
}
