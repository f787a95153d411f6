// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.server;

import io.quorate.RaftServer;
import io.quorate.cli.certificates.CertificatesCommand;
import io.quorate.concurrent.Waits;
import io.quorate.structures.LockHandle;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.Tls;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The training run for Java's AOT cache, which holds the classes that this run loads. So it does
 * what a server in production does: it has a disk, TLS, a peer, a client and probes, and restarts.
 *
 * @param http address of the first server's probes
 */
record TrainingRun(Path directory, String first, String second, String http) {
  private static final String CLUSTER = "training";
  private static final String LOOPBACK = "127.0.0.1";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  static void run() throws IOException, InterruptedException, TimeoutException {
    Path directory = Files.createTempDirectory("quorate-training-");
    try {
      TrainingRun training = onFreePorts(directory);
      training.createCertificates();
      training.serve();
      training.serve(); // This start reads a snapshot and a log.
    } finally {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  /**
   * Takes ephemeral ports, because any other one may be that of a server that is about to start.
   */
  private static TrainingRun onFreePorts(Path directory) throws IOException {
    try (Socket first = new Socket();
        Socket second = new Socket();
        Socket http = new Socket()) {
      return new TrainingRun(directory, bind(first), bind(second), bind(http));
    }
  }

  private static String bind(Socket probe) throws IOException {
    probe.bind(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0));
    return LOOPBACK + ":" + probe.getLocalPort();
  }

  private void createCertificates() throws IOException {
    CommandLine command =
        new CommandLine(new CertificatesCommand()).setOut(new PrintWriter(Writer.nullWriter()));
    if (command.execute(directory.resolve("tls").toString(), "n1", "n2") != 0) {
      throw new IOException("cannot create the certificates of the training run");
    }
  }

  private void serve() throws IOException, InterruptedException, TimeoutException {
    ServerSettings one = settingsOf("n1");
    ServerSettings two = settingsOf("n2");
    try (Monitoring monitoring = new Monitoring(http);
        RaftServer server = one.startServer();
        Structures structures = one.structures().start(server, ServerCommand.GROUP);
        RaftServer peer = two.startServer();
        Structures _ = two.structures().start(peer, ServerCommand.GROUP)) {
      monitoring.show(server);
      structures.node().awaitReady(TIMEOUT);
      useStructures();
      Waits.join(structures.node().snapshot());
      useStructures();
      for (String path : List.of("/live", "/status", "/metrics")) {
        var probe = URI.create("http://" + http + path).toURL().openConnection(Proxy.NO_PROXY);
        try (InputStream answer = probe.getInputStream()) {
          var _ = answer.readAllBytes();
        }
      }
    }
  }

  private ServerSettings settingsOf(String id) throws IOException {
    Path file = Files.writeString(
        directory.resolve("properties"),
        "cluster = %s\nseeds = n1=%s, n2=%s\n".formatted(CLUSTER, first, second));
    return ServerSettings.read(
        file,
        Map.of(
            "id", id,
            "dataDirectory", directory.resolve(id).toString(),
            "transport.tls", directory.resolve("tls").resolve(id).toString()));
  }

  private void useStructures() throws InterruptedException {
    Tls tls = Tls.mutual(directory.resolve("tls").resolve("client"));
    try (Structures client = RemoteStructures.connect(
            CLUSTER,
            builder -> builder
                .servers(first, second)
                .group(ServerCommand.GROUP)
                .tls(tls)
                .timeout(TIMEOUT));
        LockHandle lock = client.leasedLock("lock").acquire()) {
      long count = client.counter("counter").incrementAndGet();
      client.map("map").withFence(lock.getFence()).set("key", "value " + count);
      var _ = client.map("map").get("key");
    }
  }
}
