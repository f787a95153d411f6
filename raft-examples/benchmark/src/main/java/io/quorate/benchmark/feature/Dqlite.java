// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Three servers of dqlite's example program, and its shell as the client. */
final class Dqlite {
  private static final String PROMPT = "dqlite> ";

  private final Process shell;

  Dqlite(Processes processes) throws Exception {
    List<String> apis = QuorateCluster.loopbackAddresses(3);
    List<String> nodes = QuorateCluster.loopbackAddresses(3);
    String directory = processes.newDirectory().toString();
    List<String> connect = List.of("dqlite", "--servers", nodes.get(0), "demo");
    List<String> members =
        Stream.concat(connect.stream(), Stream.of(".cluster")).toList();
    for (int server = 0; server < nodes.size(); server++) {
      List<String> command = new ArrayList<>(List.of(
          "dqlite-demo", "--api", apis.get(server), "--db", nodes.get(server), "--dir", directory));
      command.addAll(server == 0 ? List.of() : List.of("--join", nodes.get(0)));
      processes.daemon(command);
      // Each server joins and creates a table before it listens, which two must not do at once.
      URI api = URI.create("tcp://" + apis.get(server));
      Processes.retry(() -> new Socket(api.getHost(), api.getPort())).close();
    }
    var _ = Processes.retry(() -> {
      if (processes.run(members).lines().filter(line -> line.endsWith("voter")).count() < 3) {
        throw new IOException("dqlite lacks voters");
      }
      return true;
    });
    shell = processes.start(new ProcessBuilder(connect).redirectErrorStream(true));
    awaitPrompt();
  }

  void execute(String sql) throws IOException {
    shell.getOutputStream().write((sql + "\n").getBytes(StandardCharsets.UTF_8));
    shell.getOutputStream().flush();
    awaitPrompt();
  }

  private void awaitPrompt() throws IOException {
    StringBuilder output = new StringBuilder();
    while (output.indexOf(PROMPT) < 0) {
      int next = shell.getInputStream().read();
      if (next < 0) {
        throw new IOException("the shell of dqlite has ended: " + output);
      }
      output.append((char) next);
    }
    if (output.indexOf("Error") >= 0) {
      throw new IOException("dqlite has failed: " + output);
    }
  }
}
