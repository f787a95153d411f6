// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static io.quorate.runtime.SteppedNode.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.ServerMessage.GroupDataRequest;
import io.quorate.message.types.ServerMessage.GroupDataResponse;
import io.quorate.message.types.ServerMessage.GroupDataResponse.State;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.StartMode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The readiness of the server {@code a}, which leads one group and has no data of another. */
class WaitingGroupsTest {
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final ClusterConfiguration SEEDS = ClusterConfiguration.ofVoters(List.of(A, B, C));
  private static final long OLD = 1;
  private static final long NEW = 2;

  private final MemoryDisk disk = new MemoryDisk();
  private SteppedServer server;

  WaitingGroupsTest() throws IOException {
    server = new SteppedServer(MemoryLogStorage.open(disk), 1 << 20);
  }

  @Test
  @DisplayName(
      "a later group is left out once a seed has no data of it, and names the missing seed")
  void laterGroup() throws IOException {
    RaftNode<String, String> node = startLaterGroup();
    pass(10);
    assertThat(isReady()).as("without a confirmation").isFalse();
    report(B, SEEDS, false);
    assertThat(isReady()).isTrue();
    assertThat(node.health().ready()).isFalse();
    assertThat(server.runtime.health(Set.of()).findings())
        .singleElement()
        .asString()
        .contains("no answer from [c]", "group 2");
  }

  @Test
  @DisplayName("one seed that has data outweighs one that has none, also after it falls silent")
  void formedElsewhere() throws IOException {
    startLaterGroup();
    answer(B, State.MISSING);
    assertThat(isReady()).isTrue();
    answer(C, State.FORMED);
    assertThat(isReady()).isFalse();
    pass(60);
    report(B, SEEDS, false);
    assertThat(isReady()).isFalse();
  }

  @Test
  @DisplayName("a group counts as soon as a member has told its secret")
  void toldTheSecret() throws IOException {
    startLaterGroup();
    report(B, SEEDS, false);
    assertThat(isReady()).isTrue();
    server.transport.tellCluster(new GroupId(NEW), new ClusterNumber(1, 1));
    assertThat(isReady()).isFalse();
  }

  @Test
  @DisplayName("a server that is no seed confirms nothing, and its call casts doubt on a seed")
  void noSeed() throws IOException {
    NodeId other = NodeId.of("d");
    startLaterGroup();
    answer(other, State.MISSING);
    assertThat(isReady()).isFalse();
    report(other, ClusterConfiguration.EMPTY, true);
    report(B, SEEDS, false);
    assertThat(isReady()).isFalse();
    pass(3);
    assertThat(isReady()).isTrue();
  }

  @Test
  @DisplayName("the first start of a cluster waits for all groups")
  void firstStart() throws IOException {
    startNewGroup();
    RaftNode<String, String> old = server.lead(OLD, Entry::command);
    pass(10);
    report(B, SEEDS, false);
    assertThat(isReady()).isFalse();
    assertThat(old.health().ready()).isTrue();
  }

  @Test
  @DisplayName("calls that last take the decision back")
  void lastingCalls() throws IOException {
    startLaterGroup();
    report(B, SEEDS, false);
    for (int call = 0; call < 4; call++) {
      assertThat(isReady()).isTrue();
      report(NodeId.of("d"), ClusterConfiguration.EMPTY, true);
      pass(1);
    }
    assertThat(isReady()).isFalse();
  }

  @Test
  @DisplayName("the first start ends when its last waiting group is deleted")
  void firstGroupDeleted() throws IOException {
    startNewGroup();
    server.lead(OLD, Entry::command);
    server.runtime.delete(new GroupId(NEW));
    assertThat(isReady()).isTrue();
    startNewGroup();
    report(B, SEEDS, false);
    assertThat(isReady()).isTrue();
  }

  @ParameterizedTest(name = "has waited before: {0}")
  @CsvSource({"false, 3", "true, 35"})
  @DisplayName("a restarted server first gives all servers time to report the group as formed")
  void restart(boolean hasWaited, int seconds) throws IOException {
    server.lead(OLD, Entry::command);
    if (hasWaited) {
      startNewGroup();
    }
    server.runtime.close();
    server = new SteppedServer(MemoryLogStorage.open(disk), 1 << 20);
    startNewGroup();
    server.start(OLD, Entry::command, new StartMode.Restart()).campaign();
    pass(10);
    report(B, ClusterConfiguration.EMPTY, false);
    pass(seconds - 1);
    assertThat(isReady()).isFalse();
    pass(1);
    assertThat(isReady()).isTrue();
  }

  @Test
  @DisplayName("a server on which no other group serves is not ready")
  void noOtherGroup() throws IOException {
    startLaterGroup();
    report(B, SEEDS, false);
    assertThat(isReady()).isTrue();
    server.runtime.delete(new GroupId(OLD));
    assertThat(isReady()).isFalse();
  }

  @Test
  @DisplayName("a server stays ready during the first election of a group, but not for ever")
  void firstElection() throws IOException {
    RaftNode<String, String> node = startLaterGroup();
    pass(10);
    report(B, SEEDS, false);
    report(C, SEEDS, false);
    report(B, node.status().configuration(), true);
    pass(4);
    assertThat(node.health().waitsFor()).isEqualTo("a waits for a leader");
    assertThat(isReady()).isTrue();
    pass(1);
    assertThat(isReady()).isFalse();
  }

  @Test
  @DisplayName("a server answers for groups that run, are only stored, or are missing")
  void answers() throws IOException {
    startLaterGroup();
    List<GroupId> question = Stream.of(OLD, NEW, 3L).sorted().map(GroupId::new).toList();
    assertThat(answersTo(question))
        .containsExactly(groups(Map.of(OLD, State.FORMED, NEW, State.WAITING, 3L, State.MISSING)));

    server.runtime.close();
    server = new SteppedServer(MemoryLogStorage.open(disk), 1 << 20);
    assertThat(answersTo(question))
        .containsExactly(groups(Map.of(OLD, State.FORMED, NEW, State.MISSING, 3L, State.MISSING)));
  }

  private RaftNode<String, String> startLaterGroup() throws IOException {
    server.lead(OLD, Entry::command);
    assertThat(isReady()).isTrue();
    return startNewGroup();
  }

  private RaftNode<String, String> startNewGroup() throws IOException {
    return server.start(NEW, Entry::command, new StartMode.Seeds(SEEDS));
  }

  private boolean isReady() {
    server.workers.runAll();
    server.runtime.health(Set.of()); // The first check starts the read that shows the catch-up.
    server.workers.runAll();
    return server.runtime.health(Set.of()).ready();
  }

  private void pass(int seconds) {
    for (int step = 0; step < 10 * seconds; step++) {
      server.workers.pass(TimeUnit.MILLISECONDS.toNanos(100));
    }
  }

  private void report(NodeId from, ClusterConfiguration known, boolean isFormed) {
    LogId log = new LogId(new GroupId(NEW), Fork.NONE);
    server.transport.deliver(new SeedReport(log, from, A, 7, known, isFormed));
    server.workers.runAll();
  }

  private void answer(NodeId from, State state) {
    server.transport.deliver(new GroupDataResponse(from, A, groups(Map.of(NEW, state))));
  }

  private List<List<GroupDataResponse.Group>> answersTo(List<GroupId> question) {
    server.workers.runAll();
    server.transport.takeSent();
    server.transport.deliver(new GroupDataRequest(B, A, question));
    assertThat(server.transport.takeSent())
        .as("sent on the thread of the transport")
        .isEmpty();
    server.workers.runAll();
    return server.transport.takeSent().stream()
        .filter(GroupDataResponse.class::isInstance)
        .map(message -> ((GroupDataResponse) message).groups())
        .toList();
  }

  private static List<GroupDataResponse.Group> groups(Map<Long, State> states) {
    return new TreeMap<>(states)
        .entrySet().stream()
            .map(each -> new GroupDataResponse.Group(new GroupId(each.getKey()), each.getValue()))
            .toList();
  }
}
