// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Applied;
import io.quorate.RaftException;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.Tls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * The lines that servers and clients exchange with the test.
 *
 * <pre>
 *   OPERATION GROUP [ARGUMENT...]     a request, answered by "ok RESULT" or "failed EXCEPTION"
 *   write GROUP COMMAND OUTCOME       a command of the load, with its position, "unknown" or "refused"
 * </pre>
 */
public final class Console {
  public static final String CLUSTER = "ledger";
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The folder with a folder of certificates for each server and for the {@link #OPERATOR}. */
  public static final String TLS = "tls";

  public static final Path OPERATOR = Path.of(TLS, "operator");

  /** Pause between two commands of a writer, which leaves CPU for the starting processes. */
  public static final Duration PAUSE = Duration.ofMillis(60);

  /** The operations of a process. */
  public interface Operations {
    /** The operations of a process that has only ledgers. */
    Operations NONE = (operation, group, arguments) -> {
      throw new IllegalArgumentException("there is no group " + group);
    };

    Object run(String operation, int group, List<String> arguments) throws IOException;
  }

  private Console() {}

  /** Returns the transport of a server, with TLS if the test has issued certificates. */
  public static NettyTransport transport(NodeId self, String address) throws IOException {
    var builder = NettyTransport.builder(CLUSTER, self).listen(address);
    Path tls = Path.of(TLS, self.value());
    return (Files.exists(tls) ? builder.tls(Tls.mutual(tls)) : builder).build();
  }

  /** Lets a client reach a group at these addresses, as an operator if the cluster has TLS. */
  public static <C, R> RaftClient.Builder<C, R> connect(
      RaftClient.Builder<C, R> client, String addresses, int group) {
    client.servers(addresses.split(",", -1)).group(group).timeout(TIMEOUT);
    return Files.exists(OPERATOR) ? client.tls(Tls.mutual(OPERATOR)) : client;
  }

  /**
   * Answers requests until the input ends.
   *
   * @param groups number of groups with a ledger
   * @param further operations for all other groups
   */
  public static void serve(int groups, Operations ledgers, Operations further) throws IOException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<String> words = List.of(line.split(" "));
      try {
        int group = Integer.parseInt(words.get(1));
        Operations operations = group < groups ? ledgers : further;
        System.out.println(
            "ok " + operations.run(words.get(0), group, words.subList(2, words.size())));
      } catch (CompletionException | RaftException e) {
        Throwable failure = e instanceof CompletionException ? e.getCause() : e;
        System.out.println("failed " + String.valueOf(failure).replace('\n', ' '));
      }
    }
  }

  /** Proposes the commands {@code writer#0}, {@code writer#1}, … until the process ends. */
  public static void startLoad(
      String writer,
      int group,
      Duration pause,
      Function<String, CompletableFuture<Applied<Long>>> propose) {
    Thread thread = new Thread(() -> {
      for (long number = 0; ; number++) {
        String command = writer + "#" + number;
        System.out.println(
            "write " + group + " " + command + " " + outcome(propose.apply(command)));
        LockSupport.parkNanos(pause.toNanos());
      }
    });
    thread.setDaemon(true);
    thread.start();
  }

  private static String outcome(CompletableFuture<Applied<Long>> proposal) {
    try {
      return proposal.join().result().toString();
    } catch (CompletionException e) {
      System.err.println("a command has failed: " + e.getCause());
      return e.getCause() instanceof RaftException failure && !failure.mayHaveApplied()
          ? "refused"
          : "unknown";
    }
  }
}
