// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Codec;
import io.quorate.cli.Quorate;
import io.quorate.transport.netty.RaftClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A process with a remote client, the cluster page, and repeated calls of {@code quorate status}.
 */
final class OutsiderMain {
  private static final Pattern SENTENCE =
      Pattern.compile("\"sentence\":\\s*\"(" + Cluster.NAME + " [^\"]*)");

  private static final Pattern URL = Pattern.compile("(http://\\S+)\\R(?![\\s\\S]*http://)");

  /** The standard output of each thread that runs a command. */
  private static final ThreadLocal<ByteArrayOutputStream> OUTPUT =
      ThreadLocal.withInitial(ByteArrayOutputStream::new);

  private OutsiderMain() {}

  /**
   * Takes the addresses of the servers, the port of the page and the client's timeout. Ends with
   * its input.
   */
  public static void main(String[] args) throws IOException {
    String servers = args[0];
    RaftClient<String, Long> client = RaftClient.builder(Cluster.NAME, Codec.utf8(), Codec.int64())
        .servers(servers.split(",", -1))
        .timeout(Duration.parse(args[2]))
        .build();
    Recorder.startLoad(client::propose, () -> client.query(Recorder.READ));
    OutputStream ofThread = new OutputStream() {
      @Override
      public void write(int next) {
        OUTPUT.get().write(next);
      }
    };
    System.setOut(new PrintStream(ofThread, true, UTF_8));
    ByteArrayOutputStream ofPage = new ByteArrayOutputStream();
    Recorder.repeat(1_000, () -> {
      OUTPUT.set(ofPage);
      Quorate.run("ui", "--cluster", Cluster.NAME, "--server", servers, "--port", args[1]);
    });
    Recorder.repeat(
        1_000,
        () -> URL.matcher(ofPage.toString(UTF_8)).results().forEach(url -> readPage(url.group(1))));
    Recorder.repeat(2_000, () -> runStatus(servers));
    System.in.transferTo(OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(0);
  }

  private static void readPage(String url) {
    try (InputStream in = URI.create(url + "state").toURL().openStream()) {
      Matcher sentence = SENTENCE.matcher(new String(in.readAllBytes(), UTF_8));
      if (sentence.find()) {
        Recorder.print("page", sentence.group(1));
      }
    } catch (IOException e) {
      Recorder.print("no page", e); // A silent page never counts as true.
    }
  }

  private static void runStatus(String servers) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    OUTPUT.set(output);
    Quorate.run("status", "--json", "--cluster", Cluster.NAME, "--server", servers);
    Matcher sentence = SENTENCE.matcher(output.toString(UTF_8));
    if (sentence.find()) {
      Recorder.print("status", sentence.group(1));
    } else {
      Recorder.print("no status", output.toString(UTF_8).replace('\n', ' '));
    }
  }
}
