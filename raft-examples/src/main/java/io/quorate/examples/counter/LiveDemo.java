// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The demo with {@code --ui}: a cluster under load, its page, and a user who kills servers. */
final class LiveDemo {
  private static final String HELP = "type \"kill n1\", \"start n1\" (also n2 and n3) or \"quit\"";

  private final LocalCluster cluster;
  private final RaftClient<Long, Long> client;

  /** Without a quorum, the load must not pile up. */
  private final Semaphore places = new Semaphore(100);

  LiveDemo(LocalCluster cluster, RaftClient<Long, Long> client) {
    this.cluster = cluster;
    this.client = client;
  }

  /** Runs until the user quits or the input ends. Returns false if the tool does not start. */
  boolean run(String toolClassPath, List<String> tlsOptions, int perSecond) throws IOException {
    client.propose(0L).join();
    Process tool = startTool(toolClassPath, tlsOptions);
    Runtime.getRuntime().addShutdownHook(new Thread(tool::destroy));
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    try {
      var _ =
          timer.scheduleAtFixedRate(this::add, 0, 1_000_000_000 / perSecond, TimeUnit.NANOSECONDS);
      String address = tool.inputReader().readLine();
      if (address == null) {
        return false;
      }
      System.out.println(address);
      System.out.println(HELP);
      var input = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
      String line;
      while ((line = input.readLine()) != null && !line.strip().equals("quit")) {
        System.out.println(carryOut(line.strip().split("\\s+", -1)));
      }
      return true;
    } finally {
      timer.shutdownNow();
      tool.destroy();
    }
  }

  private Process startTool(String classPath, List<String> tlsOptions) throws IOException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    List<String> command = new ArrayList<>(List.of(java.toString(), "-Xmx128m", "-cp", classPath));
    command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "io.quorate.cli.Quorate"));
    command.addAll(List.of("ui", "--cluster", "counter", "--timeout", "60"));
    LocalCluster.SEEDS.forEach(id -> command.add("--server=" + cluster.address(id)));
    command.addAll(tlsOptions);
    command.remove("--openssl");
    ProcessBuilder tool = new ProcessBuilder(command);
    // The user's environment may describe another cluster.
    tool.environment().keySet().removeIf(name -> name.startsWith("QUORATE_"));
    return tool.redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  private void add() {
    if (places.tryAcquire()) {
      var _ = client.propose(1L).whenComplete((applied, failure) -> places.release());
    }
  }

  private String carryOut(String[] words) throws IOException {
    if (words.length != 2
        || LocalCluster.SEEDS.stream().noneMatch(id -> id.value().equals(words[1]))) {
      return HELP;
    }
    NodeId id = NodeId.of(words[1]);
    boolean isRunning = cluster.running().contains(id);
    if (words[0].equals("kill")) {
      cluster.kill(id);
      return isRunning ? "killed " + id : id + " does not run";
    } else if (!words[0].equals("start")) {
      return HELP;
    } else if (isRunning) {
      return id + " runs already";
    }
    cluster.start(id);
    return "started " + id;
  }
}
