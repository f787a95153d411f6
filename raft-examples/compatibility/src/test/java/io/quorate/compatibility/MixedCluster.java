// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.compatibility.ledger.Console;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Three servers and their clients, each a process of some release that writes all the time. */
final class MixedCluster implements AutoCloseable {
  static final List<String> SERVERS = List.of("n1", "n2", "n3");
  static final String OLD_CLIENT = "old-client";
  static final String NEW_CLIENT = "new-client";
  static final List<String> PROCESSES = List.of("n1", "n2", "n3", OLD_CLIENT, NEW_CLIENT);

  /** Refusals of a transfer, of a change of the voters, and of a backup. */
  private static final List<String> BUSY = List.of(
      "TransferFailedException", "which do not answer", "no server that can take one has answered");

  /** The commands of docs/operate/security.md. */
  private static final String ISSUE_CERTIFICATES = """
      certificate() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes "$@"; }
      certificate -subj /CN=authority -keyout ca.key -out ca.crt
      issue() {
        mkdir "$1"
        certificate -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:false -subj "/CN=$1" \
          -addext "subjectAltName=$2" -keyout "$1/tls.key" -out "$1/tls.crt"
        cp ca.crt "$1"
      }
      for server in n1 n2 n3; do issue $server DNS:$server; done
      issue operator URI:quorate:operator
      """;

  private record Member(String writer, Program program) {}

  private final Path directory;
  private final int groups;
  private final Class<?> serverMain;
  private final Class<?> clientMain;
  private final String addresses;
  private final Writes writes;
  private final Map<String, Member> running = new TreeMap<>();
  private int starts;

  MixedCluster(Path directory, int groups, Class<?> serverMain, Class<?> clientMain) {
    this.directory = directory;
    this.serverMain = serverMain;
    this.clientMain = clientMain;
    this.groups = groups;
    addresses = SERVERS.stream().map(id -> LoopbackPorts.reserveAddress()).collect(joining(","));
    writes = new Writes(groups);
  }

  int groups() {
    return groups;
  }

  Writes writes() {
    return writes;
  }

  /** Issues the certificates with which all processes that start from now on use mutual TLS. */
  void enableTls() throws IOException, InterruptedException {
    Path tls = Files.createDirectory(directory.resolve(Console.TLS));
    Process openssl = new ProcessBuilder("bash", "-ec", ISSUE_CERTIFICATES)
        .directory(tls.toFile())
        .redirectErrorStream(true)
        .start();
    String output = new String(openssl.getInputStream().readAllBytes(), UTF_8);
    assertThat(openssl.waitFor()).as(output).isZero();
  }

  /** Starts one of the {@link #SERVERS} with the data that it has, or a client with this name. */
  void start(String name, Jars jars) throws IOException {
    String writer = name + "." + ++starts;
    Class<?> main = SERVERS.contains(name) ? serverMain : clientMain;
    List<String> arguments = List.of(main.getName(), writer, "" + groups, addresses, name);
    running.put(
        name, new Member(writer, new Program(name, jars, directory, writes::accept, arguments)));
  }

  /** Closes a server in order. */
  void stop(String server) throws IOException, InterruptedException {
    writes.stopping(writer(server));
    Program program = member(server).program();
    if (program.awaitEnd() != 0) {
      throw program.failure("has not closed in order");
    }
    running.remove(server);
  }

  /** Ends a server like {@code kill -9}. */
  void kill(String server) {
    member(server).program().close();
    running.remove(server);
  }

  /** Returns the name that a process has for its present start. */
  String writer(String name) {
    return member(name).writer();
  }

  /** Waits until each running process has written to each group. */
  void awaitProgress() throws InterruptedException {
    writes.awaitProgress(running.values().stream().map(Member::writer).toList());
  }

  /** Waits until each running process has written to a group, which need not be a ledger. */
  void awaitProgress(int group) throws InterruptedException {
    for (Member member : running.values()) {
      writes.awaitCommands(member.writer(), group, 1);
    }
  }

  /** Waits for a condition, while the processes go on writing. */
  void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + SECONDS.toNanos(Program.TIMEOUT_SECONDS);
    while (!condition.call()) {
      assertThat(deadline - System.nanoTime()).as("time left until %s", what).isPositive();
      awaitProgress();
    }
  }

  /** Sends a request to a process, and returns its answer with "ok" or "failed" in front. */
  String attempt(String name, String operation, int group, String argument)
      throws InterruptedException {
    return member(name).program().ask(operation + " " + group + " " + argument);
  }

  /** Returns the result of a request that must succeed. */
  String ask(String name, String operation, int group, String argument)
      throws InterruptedException {
    long deadline = System.nanoTime() + SECONDS.toNanos(Program.TIMEOUT_SECONDS);
    String answer;
    do {
      answer = attempt(name, operation, group, argument);
    } while (isRefusalOfBusyServer(answer) && deadline - System.nanoTime() > 0);
    return result(name, operation, answer);
  }

  /** Returns whether a request had no effect because some server was silent for a second or two. */
  static boolean isRefusalOfBusyServer(String answer) {
    return BUSY.stream().anyMatch(answer::contains);
  }

  String ask(String name, String operation, int group) throws InterruptedException {
    return ask(name, operation, group, "");
  }

  /** Lets a process make a server the leader of all groups. */
  void transfer(String asking, String leader) throws InterruptedException {
    for (int group = 0; group < groups; group++) {
      String answer = ask(asking, "transfer", group, leader);
      if (!answer.equals(leader)) {
        throw new AssertionError(
            asking + " asked for the leader " + leader + ", but got " + answer);
      }
    }
  }

  /** Lets these servers drop the entries that a stopped one needs, so that it gets a snapshot. */
  void compactBeyondStoppedServer(int group, String... servers) throws Exception {
    awaitProgress(group);
    for (String server : servers) {
      long index = Long.parseLong(ask(server, "snapshot", group));
      await(
          server + " has compacted its log",
          () -> Long.parseLong(ask(server, "first", group)) > index);
    }
  }

  private String result(String name, String operation, String answer) {
    if (!answer.startsWith("ok ")) {
      throw new AssertionError(operation + " on " + member(name).program() + ": " + answer);
    }
    return answer.substring("ok ".length());
  }

  /** Starts the program {@code quorate} of a release for this cluster. */
  Program tool(Jars jars, String... words) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("io.quorate.cli.Quorate"));
    arguments.addAll(List.of(words));
    arguments.addAll(List.of("--cluster=ledger", "--server=" + addresses, "--timeout=60"));
    if (Files.exists(directory.resolve(Console.OPERATOR))) {
      arguments.add("--tls=" + Console.OPERATOR);
    }
    return new Program("quorate", jars, directory, line -> false, arguments);
  }

  /** Returns the ends of the logs of all running processes. */
  String logs() {
    return programs().map(Program::logEnd).collect(joining("\n"));
  }

  private Member member(String name) {
    return requireNonNull(running.get(name), name);
  }

  private Stream<Program> programs() {
    return running.values().stream().map(Member::program);
  }

  @Override
  public void close() {
    programs().forEach(Program::close);
  }
}
