// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.examples.TlsOptions;
import io.quorate.examples.Typed;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code node}, which runs a server. */
@Command(name = "node", description = "Runs a server. The same command fits every start.")
final class NodeCommand implements Callable<Integer> {
  @Option(names = "--id", required = true, description = "Id of this server.")
  private NodeId id;

  @Option(
      names = "--cluster",
      required = true,
      split = ",",
      parameterConsumer = Typed.Servers.class,
      description = "The first servers.")
  private Map<NodeId, String> cluster;

  @Option(names = "--dir", required = true, description = "Directory for the data of this server.")
  private Path directory;

  @Option(
      names = "--listen",
      converter = Typed.Address.class,
      description = "Address to listen on, if not in --cluster.")
  private @Nullable String listen;

  @Option(
      names = "--snapshot-every",
      defaultValue = "100000",
      description = "Number of entries between two snapshots.")
  private long snapshotEvery;

  @Option(
      names = "--witness",
      description = "Run as a witness: store the log and vote, without a state machine.")
  private boolean witness;

  @Option(names = "--until-input-ends", hidden = true)
  private boolean endsWithInput;

  @Option(names = "--election-timeout", hidden = true)
  private Duration electionTimeout = RaftConfig.DEFAULT.electionTimeout();

  @Spec
  private CommandSpec spec;

  @Mixin
  private final TlsOptions tls = new TlsOptions();

  @Override
  public Integer call() throws IOException, InterruptedException {
    System.setProperty("org.slf4j.simpleLogger.log.io.quorate.runtime.EventLog", "info");
    RaftNode<?, ?> node = start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    if (endsWithInput) {
      System.in.transferTo(OutputStream.nullOutputStream());
      return 0;
    }
    while (node.status().stopReason() == null) {
      Thread.sleep(1_000);
    }
    return 1;
  }

  private RaftNode<?, ?> start() throws IOException {
    String address = cluster.getOrDefault(id, listen);
    if (address == null) {
      throw new ParameterException(
          spec.commandLine(),
          id + " is not in --cluster: correct --id, or give a new server --listen");
    }
    if (snapshotEvery < 0) {
      throw new ParameterException(spec.commandLine(), "--snapshot-every is negative");
    }
    var transport = NettyTransport.builder("counter", id)
        .listen(listen != null ? listen : address)
        .advertise(address);
    tls.ifGiven(transport::tls);
    var snapshots =
        SnapshotPolicy.builder().everyEntries(snapshotEvery).trailingEntries(snapshotEvery / 10);
    return (witness ? RaftNode.witness() : counter())
        .transport(transport.build())
        .dataDirectory(directory)
        .seeds(cluster)
        .openAdministration(true) // Without TLS, the server listens only on loopback.
        .config(RaftConfig.builder()
            .electionTimeout(electionTimeout)
            .snapshots(snapshots.build())
            .build())
        .start();
  }

  private static RaftNode.Builder<?, ?> counter() {
    Counter counter = new Counter();
    return RaftNode.builder(counter, Codec.int64())
        .clients(Codec.int64())
        .query(Counter.VALUE, counter::value);
  }
}
