// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import io.quorate.examples.Directories;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The training run for the JDK's AOT cache, which holds the classes that this run loads. It starts
 * two servers as production does, but with temporary data, and sends them a command and a read.
 */
public final class TrainingRun {
  private final List<String> addresses =
      List.of(LoopbackPorts.reserveAddress(), LoopbackPorts.reserveAddress());
  private final Path certificates;
  private final Path data;

  private TrainingRun(Path certificates, Path data) {
    this.certificates = certificates;
    this.data = data;
  }

  /** Takes the directory with the certificates of the servers n0 and n1. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Path data = Files.createTempDirectory("training");
    TrainingRun training = new TrainingRun(Path.of(args[0]), data);
    try {
      training.serve();
      training.serve(); // This start replays the log.
    } finally {
      Directories.delete(data);
    }
    System.exit(0); // The idle threads of the HTTP servers would live for another minute.
  }

  private void serve() throws IOException, InterruptedException {
    int port = LoopbackPorts.reserve();
    try (SeatServer _ = start(0, port);
        SeatServer _ = start(1, 0);
        HttpClient client = HttpClient.newHttpClient()) {
      var seat = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/seats/A1"));
      send(client, seat.PUT(BodyPublishers.ofString("ann")).build());
      send(client, seat.GET().build());
    }
  }

  private SeatServer start(int number, int httpPort) throws IOException {
    String id = "n" + number;
    return SeatServer.start(Options.parse(
        "--id=" + id,
        "--seeds=n0=" + addresses.get(0) + ",n1=" + addresses.get(1),
        "--listen=" + addresses.get(number),
        "--tls=" + certificates.resolve(id),
        "--data=" + data.resolve(id),
        "--http=" + httpPort,
        "--health=0"));
  }

  /** Repeats a request that the servers cannot answer yet, because they have no leader. */
  private static void send(HttpClient client, HttpRequest request)
      throws IOException, InterruptedException {
    for (int attempt = 0; attempt < 30; attempt++) {
      if (client.send(request, BodyHandlers.discarding()).statusCode() == 200) {
        return;
      }
      Thread.sleep(500);
    }
    throw new IOException(request + " has failed");
  }
}
