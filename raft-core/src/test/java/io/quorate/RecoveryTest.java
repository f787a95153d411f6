// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.memory.MemoryLogStorage;
import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Configurations that an operator forces on the log of a remaining server. */
class RecoveryTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final long FIRST_DISK = 20;
  private static final long OTHER_DISK = 31;

  private final MemoryLogStorage storage = MemoryLogStorage.create();

  /** Writes the log of server a, which has lost its disk since it became a member. */
  @BeforeEach
  void begin() throws IOException {
    TreeMap<NodeId, Member> details = new TreeMap<>();
    List.of(A, B, C).forEach(node -> details.put(node, new Member("", FIRST_DISK, 0)));
    ClusterConfiguration all = ClusterConfiguration.ofVoters(List.of(A, B, C)).withDetails(details);
    storage.write(List.of(new LogWrite(
        GroupId.FIRST,
        new HardState(4, null, 0, OTHER_DISK),
        SnapshotMetadata.bootstrap(all),
        0,
        List.of())));
  }

  @Test
  @DisplayName("F12: the server with the log becomes a voter on its present disk")
  void otherDisk() throws IOException {
    assertThat(Recovery.forceConfiguration(storage, A, List.of(A))).satisfies(forced -> {
      assertThat(forced.voters()).containsExactly(A);
      assertThat(forced.acceptsDisk(A, OTHER_DISK)).isTrue();
      assertThat(forced.acceptsDisk(A, FIRST_DISK)).isFalse();
    });
  }

  @Test
  @DisplayName("each group of a server is repaired by itself")
  void otherGroup() throws IOException {
    GroupId group = new GroupId(7);
    assertThatThrownBy(() -> Recovery.forceConfiguration(storage, group, A, List.of(A)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("no log of g7, but of the groups [g0]");
    assertThatThrownBy(() -> Recovery.skip(storage, group, 1)).hasMessageContaining("g7");

    ClusterConfiguration voters = ClusterConfiguration.ofVoters(List.of(A, B, C));
    storage.write(List.of(new LogWrite(
        group, new HardState(4, null, 0), SnapshotMetadata.bootstrap(voters), 0, List.of())));
    assertThat(Recovery.forceConfiguration(storage, group, A, List.of(A)).voters())
        .containsExactly(A);
    assertThat(storage.recover(group).orElseThrow().lastIndex()).isEqualTo(1);
    assertThat(storage.recover(GroupId.FIRST).orElseThrow().lastIndex()).isZero();
  }

  @Test
  @DisplayName("the voters must include the server with the log, and must not be a majority")
  void refused() throws IOException {
    HardState onFirstDisk = new HardState(4, null, 0, FIRST_DISK);
    storage.write(List.of(new LogWrite(GroupId.FIRST, onFirstDisk, null, 0, List.of())));
    assertThatThrownBy(() -> Recovery.forceConfiguration(storage, A, List.of(A, B)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("need no force");
    assertThatThrownBy(() -> Recovery.forceConfiguration(storage, A, List.of(B)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("not among the voters");
  }

  @Test
  @DisplayName("any disk is accepted for the other voters, because their present disks are unknown")
  void others() throws IOException {
    NodeId d = NodeId.of("d");
    NodeId e = NodeId.of("e");
    MemoryLogStorage five = MemoryLogStorage.create();
    five.write(List.of(LogWrite.base(
        GroupId.FIRST,
        SnapshotMetadata.bootstrap(ClusterConfiguration.ofVoters(List.of(A, B, C, d, e))))));

    assertThat(Recovery.forceConfiguration(five, A, List.of(A, B))).satisfies(forced -> {
      assertThat(forced.acceptsDisk(B, FIRST_DISK)).isTrue();
      assertThat(forced.acceptsDisk(B, OTHER_DISK)).isTrue();
    });
  }

  @Test
  @DisplayName("the forced configuration begins a fork, one term after the last entry")
  void fork() throws IOException {
    Recovery.forceConfiguration(storage, A, List.of(A));
    HardState first = hardState();
    assertThat(first.term()).isEqualTo(1);
    assertThat(first.fork().entry()).isEqualTo(new EntryId(1, 1));

    ClusterConfiguration grown = ClusterConfiguration.ofVoters(List.of(A, B, C));
    write(new LogEntry(2, 1, EntryKind.CONFIGURATION, grown.toBytes()));
    Recovery.forceConfiguration(storage, A, List.of(A));
    assertThat(hardState().fork().continues(first.fork())).isTrue();
  }

  @Test
  @DisplayName("a second call corrects a forced configuration that no other server has received")
  void correction() throws IOException {
    Recovery.forceConfiguration(storage, A, List.of(A, NodeId.of("typo")));
    Fork fork = hardState().fork();

    Recovery.forceConfiguration(storage, A, List.of(A));
    assertThat(storage.recover(GroupId.FIRST).orElseThrow().lastIndex()).isEqualTo(1);
    assertThat(hardState().fork()).isEqualTo(fork);
    assertThat(storage.recover(GroupId.FIRST).orElseThrow().configuration().voters())
        .containsExactly(A);
  }

  @Test
  @DisplayName("a second call does not replace a configuration that another server may have")
  void noCorrection() throws IOException {
    Recovery.forceConfiguration(storage, A, List.of(A, NodeId.of("d")));
    HardState forced = hardState();
    // As the leader of the next term, the server has sent the entry, and then it has crashed.
    write(new HardState(
        2, A, 0, OTHER_DISK, 0, 0, List.of(), ClusterNumber.UNKNOWN, forced.fork(), 0));

    Recovery.forceConfiguration(storage, A, List.of(A));
    assertThat(storage.recover(GroupId.FIRST).orElseThrow().lastIndex()).isEqualTo(2);
    assertThat(hardState().fork().continues(forced.fork())).isTrue();
  }

  @Test
  @DisplayName("a correction keeps the operator's token, and still refuses a majority")
  void correctionAfterToken() throws IOException {
    write(new HardState(4, null, 0, FIRST_DISK));
    Recovery.forceConfiguration(storage, A, List.of(A, NodeId.of("typo")));
    Fork fork = hardState().fork();
    Recovery.continueTokensAfter(storage, GroupId.FIRST, 1L << 50);
    Recovery.continueTokensAfter(storage, GroupId.FIRST, 1L << 51);

    assertThatThrownBy(() -> Recovery.forceConfiguration(storage, A, List.of(A, B)))
        .hasMessageContaining("need no force");
    Recovery.forceConfiguration(storage, A, List.of(A));
    assertThat(hardState().fork()).isEqualTo(fork);
    assertThat(hardState().term()).isEqualTo(1L << 51);
  }

  @Test
  @DisplayName("an operator's token does not hide that another server may have the configuration")
  void noCorrectionAfterToken() throws IOException {
    Recovery.forceConfiguration(storage, A, List.of(A, NodeId.of("d")));
    Fork fork = hardState().fork();
    // The server has led term 2, has crashed before it wrote an entry, and has heard of term 3.
    write(new HardState(3, null, 0, OTHER_DISK, 0, 0, List.of(), ClusterNumber.UNKNOWN, fork, 0));
    Recovery.continueTokensAfter(storage, GroupId.FIRST, 1L << 50);

    Recovery.forceConfiguration(storage, A, List.of(A));
    assertThat(hardState().fork().continues(fork)).isTrue();
  }

  @Test
  @DisplayName("after an extreme term, an operator can name all servers")
  void extremeTerm() throws IOException {
    write(new HardState(Message.MAX_COUNT, null, 0, OTHER_DISK));
    Recovery.forceConfiguration(storage, A, List.of(A, B, C));
    assertThat(hardState().term()).isEqualTo(1);
  }

  @Test
  @DisplayName("a forged configuration does not limit the voters that can be named")
  void forgedConfiguration() throws IOException {
    ClusterConfiguration forged = ClusterConfiguration.ofVoters(List.of(NodeId.of("x9")));
    write(new LogEntry(1, 4, EntryKind.CONFIGURATION, forged.toBytes()));
    assertThat(Recovery.forceConfiguration(storage, A, List.of(A, B)).voters())
        .containsExactly(A, B);
  }

  private HardState hardState() throws IOException {
    return storage.recover(GroupId.FIRST).orElseThrow().hardState();
  }

  private void write(HardState state) throws IOException {
    storage.write(List.of(new LogWrite(GroupId.FIRST, state, null, 0, List.of())));
  }

  private void write(LogEntry entry) throws IOException {
    storage.write(List.of(new LogWrite(GroupId.FIRST, null, null, 0, List.of(entry))));
  }
}
