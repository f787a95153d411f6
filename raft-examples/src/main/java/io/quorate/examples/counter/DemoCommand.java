// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import static java.util.Objects.requireNonNull;

import io.quorate.ServerReport;
import io.quorate.examples.Directories;
import io.quorate.examples.TlsOptions;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code demo}: a leader dies under load, and a new server takes over. */
@Command(
    name = "demo",
    description = "Adds numbers while a leader is killed and a server is added. At the end, all"
        + " servers must have the sum of all acknowledged numbers.")
final class DemoCommand implements Callable<Integer> {
  /** Time under load between two steps. */
  private static final long PAUSE_MILLIS = 1_000;

  @Option(names = "--rate", defaultValue = "500", description = "Number of additions per second.")
  private int rate;

  @Option(
      names = "--ui",
      paramLabel = "<quorate.jar>",
      description =
          "Keep the cluster running, serve its page with this tool, and kill and start servers as you type.")
  private @Nullable String tool;

  @Mixin
  private final TlsOptions tls = new TlsOptions();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("quorate-demo-");
    System.out.println("the data and the logs of the servers are in " + directory);
    try (LocalCluster cluster = new LocalCluster(directory, tls.asArguments())) {
      if (!run(cluster)) {
        return 1;
      }
    }
    Directories.delete(directory);
    return 0;
  }

  private boolean run(LocalCluster cluster) throws IOException, InterruptedException {
    for (NodeId seed : LocalCluster.SEEDS) {
      cluster.start(seed);
    }
    if (tool == null) {
      return followScript(cluster);
    }
    List<String> all = LocalCluster.SEEDS.stream().map(cluster::address).toList();
    try (RaftClient<Long, Long> client = ClientCommand.connect(all, 60, tls)) {
      return new LiveDemo(cluster, client).run(tool, tls.asArguments(), rate);
    }
  }

  private boolean followScript(LocalCluster cluster) throws IOException, InterruptedException {
    try (RaftClient<Long, Long> client = connect(cluster, LocalCluster.SEEDS.get(0));
        SteadyLoad load = new SteadyLoad(client, rate)) {
      load.say("three servers have formed a cluster after %d ms", load.millisUntilNext());
      Thread.sleep(PAUSE_MILLIS);

      NodeId leader = requireNonNull(client.reports().join().get(0).status().leader());
      cluster.kill(leader);
      load.say(
          "killed the leader %s: the next one took over in %d ms", leader, load.millisUntilNext());
      Thread.sleep(PAUSE_MILLIS);

      cluster.start(leader);
      sumOn(cluster, leader);
      load.say("started %s again, and it has caught up", leader);
      Thread.sleep(PAUSE_MILLIS);

      NodeId added = NodeId.of("n4");
      cluster.start(added);
      try (RaftClient<Long, Long> newcomer = connect(cluster, added)) {
        newcomer.reports().join(); // This waits until the server runs.
      }
      client.change(change -> change.addVoter(added, cluster.address(added))).join();
      load.say("added %s", added);
      Thread.sleep(PAUSE_MILLIS);

      client.transferLeadership(added).join();
      load.say("made %s the leader: the next number took %d ms", added, load.millisUntilNext());

      long sum = load.end();
      List<ServerReport> servers = client.reports().join();
      boolean isGood = servers.size() == 4;
      for (ServerReport server : servers) {
        NodeId id = server.status().self();
        long found = sumOn(cluster, id);
        load.say("%s has the sum %d%s", id, found, found == sum ? "" : ", WRONG");
        isGood &= found == sum;
      }
      return isGood;
    }
  }

  /** Returns a client that begins with this server. */
  private RaftClient<Long, Long> connect(LocalCluster cluster, NodeId server) {
    return ClientCommand.connect(List.of(cluster.address(server)), 60, tls);
  }

  /** Returns the sum on a server, once this server has applied all acknowledged numbers. */
  private long sumOn(LocalCluster cluster, NodeId server) {
    try (RaftClient<Long, Long> client = connect(cluster, server)) {
      return client.query(Counter.VALUE).join();
    }
  }
}
