// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.examples.Directories;
import io.quorate.examples.TlsOptions;
import io.quorate.examples.promise.Output;
import io.quorate.fixtures.Await;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Three servers in processes of their own for each test, and a client that adds numbers. */
final class ServerProcesses implements BeforeEachCallback, AfterEachCallback {
  private static final int ADDITIONS_PER_SECOND = 250;

  private final Path directory;
  private final LocalCluster cluster;
  private final RaftClient<Long, Long> client;
  private @Nullable SteadyLoad load;
  private long sum;

  /** Sets the servers that are witnesses. */
  ServerProcesses(NodeId... witnesses) {
    this(List.of(), witnesses);
  }

  /** Also sets further options of the command {@code node}. */
  ServerProcesses(List<String> options, NodeId... witnesses) {
    try {
      directory = Files.createTempDirectory("quorate-test-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    cluster = new LocalCluster(directory, options);
    List.of(witnesses).forEach(cluster::setWitness);
    client = connect(LocalCluster.SEEDS);
  }

  private RaftClient<Long, Long> connect(List<NodeId> servers) {
    return ClientCommand.connect(
        servers.stream().map(cluster::address).toList(), 60, new TlsOptions());
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    for (NodeId seed : LocalCluster.SEEDS) {
      cluster.start(seed);
    }
    client.propose(0L).join();
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    if (load != null) {
      load.close();
    }
    client.close();
    cluster.close();
    if (context.getExecutionException().isPresent()) {
      System.out.println("the logs of the servers are in " + directory);
    } else {
      Directories.delete(directory);
    }
  }

  LocalCluster cluster() {
    return cluster;
  }

  RaftClient<Long, Long> client() {
    return client;
  }

  /** Returns the output of a server. */
  String log(NodeId server) throws IOException {
    return Files.readString(directory.resolve(server + ".log"));
  }

  /** Deletes the data of a server. */
  void wipe(NodeId server) throws IOException {
    Directories.delete(data(server));
  }

  Path data(NodeId server) {
    return directory.resolve(server.value());
  }

  /** Runs a command of the client, and returns its exit code. */
  int run(String... command) {
    List<String> all = new ArrayList<>(List.of("client", "--cluster", cluster.seeds()));
    all.addAll(List.of(command));
    return CounterMain.run(all.toArray(String[]::new));
  }

  /** Starts a new server and adds it to the cluster. */
  void add(NodeId server) throws IOException {
    cluster.start(server);
    awaitStart(server);
    change("add", server.value(), cluster.address(server));
  }

  /**
   * Changes the members with the command line. A pause of the machine can make the new voters miss
   * their turn, and only that refusal is followed by another attempt.
   */
  void change(String... words) {
    List<String> command = new ArrayList<>(List.of("member"));
    command.addAll(List.of(words));
    while (true) {
      Output output = Output.of(() -> run(command.toArray(String[]::new)));
      if (output.code() == 0) {
        return;
      }
      assertThat(output.err()).as("refusal of %s", command).contains("which do not answer");
      pause();
    }
  }

  /** Waits until a server answers. */
  void awaitStart(NodeId server) {
    try (RaftClient<Long, Long> own = connect(List.of(server))) {
      own.reports().join();
    }
  }

  NodeId leader() {
    return await(status -> status.role() == RaftRole.LEADER).self();
  }

  /** Returns a seed that does not lead. */
  NodeId follower() {
    NodeId leader = leader();
    return LocalCluster.SEEDS.stream()
        .filter(seed -> !seed.equals(leader))
        .findFirst()
        .get();
  }

  /** Waits for a server with this status. */
  RaftStatus await(Predicate<RaftStatus> condition) {
    return Await.value(
            () -> client.reports().join().stream().map(ServerReport::status).toList(),
            all -> all.stream().anyMatch(condition))
        .stream()
        .filter(condition)
        .findFirst()
        .orElseThrow();
  }

  /**
   * Waits for the status of this server. One round leaves out a server that needs over a second.
   */
  RaftStatus status(NodeId server) {
    return await(status -> status.self().equals(server));
  }

  private static void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    assertThat(Thread.currentThread().isInterrupted())
        .as("the time of the test is over")
        .isFalse();
  }

  void startLoad() {
    load = new SteadyLoad(client, ADDITIONS_PER_SECOND);
  }

  /** Waits until the cluster has acknowledged this number of further additions. */
  void awaitAdditions(int count) {
    for (int i = 0; i < count; i++) {
      requireNonNull(load).millisUntilNext();
    }
  }

  /** Ends the load, and checks that every server but the witnesses has the sum of all numbers. */
  void endLoadAndCheck() {
    sum += requireNonNull(load).end();
    ClusterConfiguration members =
        await(status -> status.role() == RaftRole.LEADER).configuration();
    for (NodeId server : cluster.running()) {
      if (members.isVoter(server) && !members.member(server).isWitness()) {
        try (RaftClient<Long, Long> own = connect(List.of(server))) {
          assertThat(own.query(Counter.VALUE).join()).as("sum on %s", server).isEqualTo(sum);
        }
      }
    }
  }
}
