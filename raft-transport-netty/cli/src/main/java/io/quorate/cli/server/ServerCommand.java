// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.server;

import io.quorate.Health;
import io.quorate.RaftServer;
import io.quorate.cli.console.UsageException;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.tool.ToolProperties;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code server}. */
@Command(
    name = "server",
    description = "Runs a server with locks, elections, counters and maps for remote clients, in"
        + " group 1, until SIGTERM or Ctrl-C.")
public final class ServerCommand implements Callable<Integer> {
  /** The group in which the Spring Boot starter expects the structures. */
  static final long GROUP = 1;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "Properties with at least id, cluster, seeds and dataDirectory.")
  private @Nullable Path file;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "A property that takes precedence over the file.")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Option(
      names = "--dev",
      description = "Run a single server with temporary data on 127.0.0.1:7100, without a file.")
  private boolean isForDevelopment;

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description = "Serve /live, /ready, /status and /metrics at this address, without"
          + " authentication. Default: no HTTP.")
  private @Nullable String http;

  @Option(
      names = "--train",
      description = "Run a temporary cluster on free ports of loopback for some seconds, and exit."
          + " This is the training run for Java's AOT cache.")
  private boolean isTraining;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException, TimeoutException {
    if (isTraining) {
      if (spec.commandLine().getParseResult().matchedArgs().size() > 1) {
        throw new UsageException("--train takes no other argument");
      }
      TrainingRun.run();
      return 0;
    }
    if (isForDevelopment == (file != null)) {
      throw new UsageException("give either a FILE with the settings, or --dev");
    }
    ServerSettings settings = ServerSettings.read(file, overrides);
    try (StopSignal stop = new StopSignal();
        Monitoring monitoring = new Monitoring(http);
        RaftServer server = settings.startServer();
        Structures structures = settings.structures().start(server, GROUP)) {
      monitoring.show(server);
      announce(settings);
      while (!stop.arrivesWithin(Duration.ofSeconds(1))) {
        // A supervisor without probes, such as systemd, restarts only a process that has ended.
        Health health = structures.node().health();
        if (!health.live()) {
          throw new IllegalStateException("the server is " + health);
        }
      }
    }
    return 0;
  }

  private void announce(ServerSettings settings) {
    ToolProperties values = settings.values();
    if (settings.isExposed()) {
      spec.commandLine()
          .getErr()
          .println("Warning: this server accepts connections WITHOUT TLS."
              + " Anybody who reaches its port can read and change all data.");
    }
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        "Server %s of the cluster %s listens for clients on %s. Use .group(1) and --group 1.%n",
        values.id(), values.cluster(), values.clientAddress());
    if (isForDevelopment) {
      out.printf("""
          NOT FOR PRODUCTION: its data is temporary, and is lost when this process ends.
            Java:    RemoteStructures.connect("%1$s", client -> client.servers("%2$s").group(1))
            Spring:  quorate.cluster=%1$s
                     quorate.client.servers=%2$s
            CLI:     export QUORATE_CLUSTER=%1$s QUORATE_SERVERS=%2$s
          """, values.cluster(), values.clientAddress());
    }
    out.flush();
  }
}
