// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a server from the packaged {@code quorate.jar}, which leaves out parts of its libraries. */
class PackagedServerIT {
  @Test
  void servesClientsProbesAndMetrics(@TempDir Path directory) throws Exception {
    String address = LoopbackPorts.reserveAddress();
    String http = LoopbackPorts.reserveAddress();
    ProcessBuilder command = Jvm.quick()
        .classPath()
        .running(List.of(
            "-jar",
            "target/quorate.jar",
            "server",
            "--dev",
            "--set=transport.listen=" + address,
            "--set=maxCounters=7",
            "--http=" + http));
    try (ChildProcess server = ChildProcess.start(command, directory.resolve("output"));
        Structures client = RemoteStructures.connect(
            "development", builder -> builder.servers(address).group(1).timeout(Await.LIMIT))) {
      Await.until(server::output, () -> server.output().contains("QUORATE_SERVERS=" + address));
      assertThat(server.output()).contains("temporary", ".group(1)");
      assertThat(client.counter("orders").incrementAndGet()).isOne();

      assertThat(open(http + "/live").getInputStream()).asString(UTF_8).startsWith("live");
      URLConnection metrics = open(http + "/metrics");
      assertThat(metrics.getContentType()).isEqualTo("text/plain; version=0.0.4; charset=utf-8");
      assertThat(metrics.getInputStream())
          .asString(UTF_8)
          .contains("raft_findings{kind=\"stopped\",node=\"local\"}")
          .contains("raft_structures_used{node=\"local\",setting=\"maxCounters\"} 1.0")
          .contains("raft_structures_limit{node=\"local\",setting=\"maxCounters\"} 7.0")
          .containsPattern("raft_clients\\{node=\"local\"} [1-9]")
          .contains("jvm_memory_used_bytes", "jvm_gc_live_data_size_bytes", "process_cpu_usage")
          .endsWith("\n");
    }
  }

  private static URLConnection open(String target) throws IOException {
    return URI.create("http://" + target).toURL().openConnection(java.net.Proxy.NO_PROXY);
  }
}
