// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.ReadConsistency;
import io.quorate.Recovery;
import io.quorate.StateMachine;
import io.quorate.backup.Backup;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Action;
import io.quorate.client.ClientRequest.BeginBackup;
import io.quorate.client.ClientRequest.ReadBackup;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a running cluster, and new clusters that begin with them. */
@Tag("slow")
@Timeout(120)
class BackupTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");

  /** The state: a sum that depends on the order of all commands, and the time of the last one. */
  private record State(long commands, long hash, long time) {}

  /** A state machine whose snapshots need several parts. */
  private static final class Chain implements StateMachine<Long, Long> {
    private static final byte[] FILLER = new byte[2_500_000];

    private final Map<Long, State> history;
    private State state = new State(0, 0, 0);

    Chain(Map<Long, State> history) {
      this.history = history;
    }

    @Override
    public Long apply(Entry<Long> entry) {
      long time = entry.time().toEpochMilli();
      if (time < state.time) {
        throw new AssertionError("the time went back from " + state.time + " to " + time);
      }
      state = new State(state.commands + 1, 31 * state.hash + entry.command(), time);
      history.put(entry.index(), state);
      return state.commands;
    }

    @Override
    public Capture snapshot() {
      State captured = state;
      return out -> {
        DataOutputStream data = new DataOutputStream(out);
        data.write(FILLER);
        data.writeLong(captured.commands);
        data.writeLong(captured.hash);
        data.writeLong(captured.time);
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      in.skipNBytes(FILLER.length);
      DataInputStream data = new DataInputStream(in);
      state = new State(data.readLong(), data.readLong(), data.readLong());
    }
  }

  private final Map<NodeId, String> seeds = new TreeMap<>();
  private final Map<NodeId, RaftNode<Long, Long>> nodes = new TreeMap<>();
  private final Map<NodeId, Chain> states = new TreeMap<>();

  /** States of the old cluster by the index of the last command. */
  private final ConcurrentSkipListMap<Long, State> history = new ConcurrentSkipListMap<>();

  @TempDir
  private Path directory = Path.of("");

  @BeforeEach
  void start() throws IOException {
    for (NodeId id : List.of(A, B, C)) {
      seeds.put(id, FreePorts.next().toString());
    }
    for (NodeId id : seeds.keySet()) {
      nodes.put(
          id, builder(id, "old", history).config(Steady.CONFIG).bootstrap(seeds).start());
    }
    Steady.settle(nodes.values());
  }

  @AfterEach
  void close() {
    Steady.close(nodes.values());
    nodes.clear();
  }

  @Test
  @DisplayName("after a backup under load and the loss of all servers, the state is the same again")
  void restores() throws Exception {
    Path file = directory.resolve("backup");
    try (RaftClient<Long, Long> client = client()) {
      Backup backup = backUpUnderLoad(client, file);
      close();

      Recovery.restore(file, directory.resolve("new/a"), A, seeds);
      Map<Long, State> further = new ConcurrentSkipListMap<>();
      for (NodeId id : seeds.keySet()) {
        start(id, "new", further);
      }
      Await.until(nodes.values(), this::allVote);
      State expected = requireNonNull(history.floorEntry(backup.last().index())).getValue();
      for (NodeId id : seeds.keySet()) {
        assertThat(state(id)).isEqualTo(expected);
      }

      try (RaftClient<Long, Long> restarted = client()) {
        assertThat(restarted.propose(5L).join().result()).isEqualTo(expected.commands + 1);
      }
      assertThat(node(A).status().term()).isGreaterThan(backup.last().term() + 1000);
    }
  }

  /** Writes a backup while clients write. It must contain what was acknowledged before. */
  private Backup backUpUnderLoad(RaftClient<Long, Long> client, Path file) throws Exception {
    AtomicLong acknowledged = new AtomicLong();
    Thread writer = new Thread(() -> {
      while (!Thread.interrupted()) {
        long result = client.propose(acknowledged.get()).join().result();
        acknowledged.set(result);
      }
    });
    writer.start();
    try {
      Await.until(nodes.values(), () -> acknowledged.get() > 100);
      long before = acknowledged.get();
      Backup backup = client.backup(file).join();
      Await.until(nodes.values(), () -> acknowledged.get() > before + 100);
      State contained =
          requireNonNull(history.floorEntry(backup.last().index())).getValue();
      assertThat(contained.commands).isGreaterThanOrEqualTo(before);
      return backup;
    } finally {
      writer.interrupt();
      writer.join();
    }
  }

  @Test
  @DisplayName("servers of the old cluster cannot reach the new one, even if they are a majority")
  void oldServers() throws Exception {
    Path file = directory.resolve("backup");
    try (RaftClient<Long, Long> client = client()) {
      client.propose(1L).join();
      Backup local = node(C).backup(directory.resolve("local")).join();
      assertThat(client.backup(file, C).join().last()).isEqualTo(local.last());
      assertThat(file).hasSameBinaryContentAs(directory.resolve("local"));
      client.propose(2L).join();
    }
    close();

    Recovery.restore(file, directory.resolve("new/a"), A, seeds);
    for (NodeId id : seeds.keySet()) {
      start(id, "new", new ConcurrentSkipListMap<>());
    }
    Await.until(nodes.values(), this::allVote);
    for (NodeId id : List.of(B, C)) {
      stop(id);
      start(id, "old", new ConcurrentSkipListMap<>());
    }
    assertThat(node(B).propose(3L).join().result()).isEqualTo(3);
    // A may still remember that the new B or C was its leader.
    Await.until(
        nodes.values(),
        () -> Stream.of(B, C).noneMatch(old -> old.equals(node(A).status().leader())));
    assertThat(state(A).commands).isEqualTo(1);

    for (NodeId id : List.of(B, C)) {
      stop(id);
      start(id, "new", new ConcurrentSkipListMap<>());
    }
    assertThat(node(B).propose(4L).join().result()).isEqualTo(2);
    Await.until(nodes.values(), this::allVote);
    assertThat(state(A)).isEqualTo(state(C));
  }

  @Test
  @DisplayName("a server keeps the snapshot for a slow client while it takes further ones")
  void slowClient() throws Exception {
    NodeId server = B;
    try (RaftClient<Long, Long> client = client();
        OneServerClient slow = new OneServerClient(
            Untimed.settings("cluster"), NodeAddress.of(requireNonNull(seeds.get(server))))) {
      client.propose(1L).join();
      Backup backup = Backup.read(
          new ByteArrayInputStream(ask(slow, new BeginBackup(server)).content().toByteArray()));
      for (long command = 2; command < 6; command++) {
        client.propose(command).join();
        client.snapshot(server).join();
      }
      long read = 0;
      while (read < backup.snapshot().size()) {
        ClientResponse part =
            ask(slow, new ReadBackup(server, backup.last(), backup.snapshot().checksum(), read));
        assertThat(part.outcome()).isEqualTo(Outcome.DONE);
        assertThat(part.content().size()).isBetween(1, 1 << 20);
        read += part.content().size();
      }

      ClientResponse wrong = ask(slow, new ReadBackup(server, backup.last(), 17, 0));
      assertThat(wrong.outcome()).isEqualTo(Outcome.FAILED);
      assertThat(wrong.content().toUtf8()).contains("Begin the backup again");
    }
  }

  private static ClientResponse ask(OneServerClient client, Action action) {
    ClientRequest request = new ClientRequest(GroupId.FIRST, 10_000, action);
    return ClientResponse.fromBytes(client.request(request.content(), LONG).join());
  }

  @Test
  @DisplayName("a backup replaces no file, and leaves none behind if it fails")
  void refuses() throws Exception {
    Path file = Files.writeString(directory.resolve("backup"), "precious");
    try (RaftClient<Long, Long> client = client()) {
      client.propose(1L).join();
      assertThatThrownBy(() -> client.backup(file).join())
          .hasCauseInstanceOf(FileAlreadyExistsException.class);
      assertThatThrownBy(
              () -> client.backup(directory.resolve("missing/backup")).join())
          .hasMessageContaining("no such directory");
    }
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).containsExactlyInAnyOrder(file, directory.resolve("old"));
    }
  }

  private void start(NodeId id, String data, Map<Long, State> applied) throws IOException {
    RaftConfig timers = RaftConfig.builder()
        .electionTimeout(Duration.ofMillis(500))
        .requestTimeout(LONG)
        .build();
    nodes.put(id, builder(id, data, applied).config(timers).seeds(seeds).start());
  }

  private RaftNode.Builder<Long, Long> builder(NodeId id, String data, Map<Long, State> applied) {
    Chain chain = new Chain(applied);
    states.put(id, chain);
    return RaftNode.builder(chain, Codec.int64())
        .transport(Untimed.transport("cluster", id)
            .listen(requireNonNull(seeds.get(id)))
            .build())
        .dataDirectory(directory.resolve(data).resolve(id.value()))
        .clients(Codec.int64());
  }

  private void stop(NodeId id) {
    requireNonNull(nodes.remove(id)).close();
  }

  private RaftNode<Long, Long> node(NodeId id) {
    return requireNonNull(nodes.get(id));
  }

  private State state(NodeId id) {
    Chain chain = requireNonNull(states.get(id));
    return node(id).read(() -> chain.state, ReadConsistency.LOCAL).join();
  }

  private RaftClient<Long, Long> client() {
    return RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(seeds.values())
        .timeout(LONG)
        .build();
  }

  /** Returns whether each server votes, and has everything. */
  private boolean allVote() {
    List<RaftStatus> all = nodes.values().stream().map(RaftNode::status).toList();
    long last = all.get(0).lastIndex();
    return all.stream()
        .allMatch(status -> status.configuration().voters().equals(List.copyOf(seeds.keySet()))
            && status.lastApplied() == last
            && status.leader() != null
            && !status.lostDisk());
  }
}
