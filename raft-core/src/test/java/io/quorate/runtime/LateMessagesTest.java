// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Messages that arrive after their group has been deleted. */
class LateMessagesTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final List<NodeId> VOTERS = List.of(A, B, NodeId.of("c"));
  private static final GroupId GROUP = new GroupId(7);

  private final MemoryDisk log = new MemoryDisk();
  private final MemorySnapshotDisk snapshots = new MemorySnapshotDisk();

  @Test
  @DisplayName("G1: late messages do not bring back a deleted group, also after a restart")
  void staysDeleted() throws IOException {
    FakeTransport transport = new FakeTransport(A);
    try (RaftServer server = start(transport)) {
      node(server).bootstrap(VOTERS).start();
      assertThat(server.groups()).containsExactly(GROUP.value());
      server.delete(GROUP.value());
      lateMessages().forEach(transport::deliver);
      assertThat(server.groups()).isEmpty();
    }
    FakeTransport next = new FakeTransport(A);
    try (RaftServer server = start(next)) {
      lateMessages().forEach(next::deliver);
      assertThat(server.groups()).isEmpty();
      RaftNode<Long, Long> node = node(server).bootstrap(VOTERS).start();
      assertThat(node.status().lastIndex()).isZero();
    }
  }

  @Test
  @DisplayName("the transport knows of a group's log until it is deleted, also if no node runs")
  void knownUntilDeleted() throws IOException {
    FakeTransport transport = new FakeTransport(A);
    try (RaftServer server = start(transport)) {
      assertThat(transport.hasLog(GROUP)).isFalse();
      node(server).bootstrap(VOTERS).start().close();
      assertThat(transport.hasLog(GROUP)).isTrue();
    }
    FakeTransport next = new FakeTransport(A);
    try (RaftServer server = start(next)) {
      assertThat(next.hasLog(GROUP)).isTrue();
      server.delete(GROUP.value());
      assertThat(next.hasLog(GROUP)).isFalse();
    }
  }

  @Test
  @DisplayName("the transport knows that a log is deleted, even if the snapshots remain")
  void snapshotsRemain() throws IOException {
    FakeTransport transport = new FakeTransport(A);
    try (RaftServer server =
        start(transport, FailingSnapshots.in("remove", MemorySnapshotStore.open(snapshots)))) {
      node(server).bootstrap(VOTERS).start();
      assertThatThrownBy(() -> server.delete(GROUP.value())).hasMessage("planned");
      assertThat(transport.hasLog(GROUP)).isFalse();
    }
  }

  private RaftServer start(FakeTransport transport) throws IOException {
    return start(transport, MemorySnapshotStore.open(snapshots));
  }

  private RaftServer start(FakeTransport transport, SnapshotStore store) throws IOException {
    return RaftServer.builder()
        .transport(transport)
        .storage(MemoryLogStorage.open(log))
        .snapshots(store)
        .start();
  }

  private static RaftNode.Builder<Long, Long> node(RaftServer server) {
    return server.node(GROUP.value(), entry -> entry.command(), Codec.int64());
  }

  /** Returns all messages that would make a replica vote, write or begin an election. */
  private static List<Message> lateMessages() {
    LogId id = new LogId(GROUP, Fork.NONE);
    EntryId last = new EntryId(9, 3);
    LogEntry entry = new LogEntry(1, 3, EntryKind.COMMAND, Bytes.wrap(new byte[8]));
    InstallSnapshot install = new InstallSnapshot(
        id, B, A, 3, 1, new SnapshotMetadata(last, ClusterConfiguration.ofVoters(VOTERS), 0));
    return List.of(
        new PreVote(id, B, A, 3, last),
        new RequestVote(id, B, A, 3, last, true),
        new AppendEntries(id, B, A, 3, 1, EntryId.NONE, List.of(entry), 1, 0, false),
        new SnapshotChunk(install, 8, 0, 0, Bytes.wrap(new byte[8]), false),
        install,
        new TimeoutNow(id, B, A, 3));
  }
}
