// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import io.quorate.Codec;
import io.quorate.examples.TlsOptions;
import io.quorate.examples.Typed;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code client}. Each of its subcommands prints the result of one request. */
@Command(
    name = "client",
    description = "Uses and administers a running cluster.",
    subcommands = MemberCommand.class)
final class ClientCommand {
  @Option(
      names = "--cluster",
      required = true,
      split = ",",
      parameterConsumer = Typed.Servers.class,
      description = "Some of the servers.")
  private Map<NodeId, String> cluster;

  @Option(
      names = "--timeout",
      defaultValue = "10",
      paramLabel = "<timeout>",
      converter = Typed.Millis.class,
      description = "Time limit in seconds, or with a unit such as 500ms.")
  private long timeoutMillis;

  @Spec
  private CommandSpec spec;

  @Mixin
  private final TlsOptions tls = new TlsOptions();

  static RaftClient<Long, Long> connect(Collection<String> servers, int seconds, TlsOptions tls) {
    return connect(servers, Duration.ofSeconds(seconds), tls);
  }

  private static RaftClient<Long, Long> connect(
      Collection<String> servers, Duration timeout, TlsOptions tls) {
    var client = RaftClient.builder("counter", Codec.int64(), Codec.int64())
        .servers(servers)
        .timeout(timeout);
    tls.ifGiven(client::tls);
    return client.build();
  }

  void print(Function<RaftClient<Long, Long>, CompletableFuture<?>> request) {
    try (RaftClient<Long, Long> client =
        connect(cluster.values(), Duration.ofMillis(timeoutMillis), tls)) {
      System.out.println(request.apply(client).join());
    }
  }

  @Command(description = "Adds numbers, or those in the standard input, and prints the sum.")
  void add(@Parameters(arity = "0..*") @Nullable List<Long> numbers) {
    List<Long> all = numbers != null
        ? numbers
        : new Scanner(System.in, StandardCharsets.UTF_8)
            .useDelimiter("[\\s\\p{Z}\\u200B\\uFEFF]+") // Editors add invisible characters.
            .tokens()
            .filter(word -> !word.isEmpty())
            .map(this::number)
            .toList();
    print(client -> {
      for (int i = 0; i < all.size(); i += 1_000) {
        List<Long> some = all.subList(i, Math.min(i + 1_000, all.size()));
        some.stream().map(client::propose).toList().forEach(CompletableFuture::join);
      }
      return client.query(Counter.VALUE);
    });
  }

  private long number(String word) {
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      String printable = word.replaceAll("\\p{C}", "?");
      throw new ParameterException(
          spec.commandLine(), "\"" + printable + "\" is not a whole number", e);
    }
  }

  @Command(description = "Prints the sum.")
  void get() {
    print(client -> client.query(Counter.VALUE));
  }

  @Command(description = "Prints the state of every server that answers.")
  void status() {
    print(client -> client
        .reports()
        .thenApply(all -> all.stream()
            .map(server -> server.status().toString())
            .collect(Collectors.joining("\n"))));
  }

  @Command(description = "Makes this server the leader, or the best one.")
  void transfer(@Parameters(arity = "0..1") @Nullable NodeId target) {
    print(
        client -> target == null ? client.transferLeadership() : client.transferLeadership(target));
  }

  @Command(description = "Takes a snapshot on a server, and prints its last entry.")
  void snapshot(@Parameters NodeId server) {
    print(client -> client.snapshot(server));
  }
}
