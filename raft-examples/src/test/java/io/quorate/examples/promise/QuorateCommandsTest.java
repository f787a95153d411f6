// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.promise;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.cli.Quorate;
import io.quorate.cli.lock.LockRunCommand;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.fixtures.Steady;
import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import picocli.CommandLine;

/** The promise of the program {@code quorate}. */
@Isolated("replaces the standard streams")
@Timeout(120)
@Tag("slow")
class QuorateCommandsTest {
  private static final String MODULE = "raft-transport-netty/cli";

  /** A command whose bytes are easy to find in a file: eight times the letter U. */
  private static final long MARK = 0x5555555555555555L;

  private final Set<String> facts = new TreeSet<>();

  @TempDir
  private Path data;

  /** A state machine with two versions of its commands and an empty snapshot. */
  private static final class Echo implements StateMachine<Long, Long> {
    @Override
    public Long apply(Entry<Long> entry) {
      return entry.command();
    }

    @Override
    public int version() {
      return 2;
    }

    @Override
    public Capture snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  @Test
  @DisplayName("quorate keeps its commands, options, arguments and environment variables")
  void keepsTheCommandLine() throws IOException {
    // The program adds this command at its start.
    CommandLine all = new CommandLine(Quorate.class);
    all.getSubcommands().get("lock").addSubcommand(LockRunCommand.class);

    new Promise(MODULE, "command-line.txt").checkCommandLine(CommandLines.of("quorate", all));
  }

  @Test
  @DisplayName("every command of quorate keeps its JSON keys and exit codes")
  void keepsTheOutput() throws IOException {
    long marked;
    try (Servers servers = new Servers(
        data,
        () -> RaftNode.builder(new Echo(), Codec.int64())
            .clients(Codec.int64())
            .attribute("zone", "a"))) {
      changeMembers(servers);
      administer(servers);
      marked = loseTheMajority(servers);
    }
    inspectAndRepair(marked);
    spread();
    showLocksAndPage();
    lookIntoService();
    decide();
    for (String words : List.of(
        "--help",
        "--version",
        "generate-completion",
        "no-such-command",
        "log",
        "status --no-such-flag",
        "log dump --from 1")) {
      facts.add(Output.of(() -> Quorate.run(words.split(" ", -1))).exit(words));
    }

    new Promise(MODULE, "output.txt").check(facts);
    // A command that is added later needs a run here, so that its first release can promise it.
    assertThat(CommandLines.of("", Quorate.class))
        .filteredOn(fact -> fact.endsWith(": --json"))
        .map(fact -> CommandLines.commandOf(fact).strip())
        .filteredOn(command -> !facts.contains(command + ": $ is an object"))
        .as("commands with JSON output that this test does not run")
        .isEmpty();
  }

  private void changeMembers(Servers servers) throws IOException {
    String first = servers.start("n1");
    servers.node("n1").propose(1L).join();
    note("member address", ask(servers, "member address n1 " + first));
    note("member priority", ask(servers, "member priority n1 0"));
    note("member add", ask(servers, "member add n2 " + servers.start("n2")));
    // A server notices its removal after an election timeout. The others keep n3 from leading.
    String hasty = servers.start("n3", Servers.HASTY);
    note("member add --learner", ask(servers, "member add n3 " + hasty + " --learner"));
    note("member promote", ask(servers, "member promote n3"));
    note("member demote", ask(servers, "member demote n3"));
    note("member replace", ask(servers, "member replace n3 n4 " + servers.start("n4")));

    String removed = "status --server " + servers.address("n3");
    note(
        "status, removed server runs",
        await(
            servers,
            removed,
            status -> Stream.of("removed", "no-member", "follower").allMatch(status.out()::contains)
                && !status.out().contains("\"leader\":null")));
    servers.node("n3").close();
    note("member list", await(servers, "member list", list -> list.out().contains("zone")));
    // Only the last command has waited until the servers have announced their attributes.
    facts.removeIf(fact -> fact.contains(".zone") && !fact.startsWith("member list"));
    note("member promote, refused", ask(servers, "member promote n9"));
  }

  private void administer(Servers servers) {
    note(
        "status",
        await(
            servers,
            "status",
            status ->
                status.out().contains("\"healthy\":true") && !status.out().contains("unknown")));
    note("version", ask(servers, "version"));
    note("version 2", await(servers, "version 2", version -> version.code() == 0));
    note("version, refused", ask(servers, "version 1"));
    note("transfer", ask(servers, "transfer n1"));
    note("snapshot", ask(servers, "snapshot n4"));
    note("backup", ask(servers, "backup", path("backup")));
    note("backup, file exists", ask(servers, "backup", path("backup")));
    note("spread, no RaftServer", ask(servers, "spread"));
    note("force-configuration, not confirmed", ask(servers, "force-configuration n1"));
    note("force-configuration, majority runs", ask(servers, "force-configuration n1 --yes"));
  }

  /** Leaves n1 alone, with a command that n2 lacks. Returns the index of that command. */
  private long loseTheMajority(Servers servers) throws IOException {
    servers.node("n2").read(() -> true).join();
    servers.node("n2").close();
    note("member remove", ask(servers, "member remove n2"));
    long marked = servers.node("n1").propose(MARK).join().index();
    servers.node("n4").read(() -> true).join();
    servers.node("n4").close();
    servers.restartAlone("n1");
    note(
        "status, majority lost",
        await(servers, "status", status -> status.out().contains("\"leader\":null")));
    // The role of a server without a leader, and its findings, depend on the moment.
    facts.removeIf(
        fact -> fact.matches("status, majority lost: .*(\\.findings\\[|can be \"(?!unknown)).*"));
    note(
        "force-configuration",
        await(servers, "force-configuration n1 --yes", forced -> forced.code() == 0));
    return marked;
  }

  private void inspectAndRepair(long marked) throws IOException {
    String n1 = path("n1");
    note("log info", run("log info", n1));
    note("log info, no data directory", run("log info", path("nothing")));
    note("log dump", run("log dump", n1));
    note("log verify", run("log verify", n1));
    note("log repair", run("log repair", n1));
    note("backup verify", run("backup verify", path("backup")));
    note(
        "rehearse",
        run(
            "rehearse --codec Codec#int64 --new-command x --state-machine",
            Echo.class.getName(),
            "--old",
            System.getProperty("java.class.path"),
            path("backup")));
    note("log diff", run("log diff", n1, path("n4")));
    note("force-configuration --data", run("force-configuration n2 --yes --data", path("n2")));
    note("log diff, parted", run("log diff", path("n4"), path("n2")));
    note("log diff, both forced", run("log diff", n1, path("n2")));
    note("log skip", run("log skip", n1, String.valueOf(marked)));
    note("log cut, not damaged", run("log cut --yes", n1));
    damage(data.resolve("n1/log"));
    note("log verify, damaged", run("log verify", n1));
    note("log cut, not confirmed", run("log cut", n1));
    note("log cut", run("log cut --yes", n1));
    note(
        "restore",
        run("restore --self r1 --seeds r1=r1.example:7000 --data", path("r1"), path("backup")));
  }

  private void spread() throws IOException {
    NodeId self = NodeId.of("s1");
    NettyTransport transport = NettyTransport.builder(Servers.CLUSTER, self)
        .trustedNetwork()
        .listen("127.0.0.1:0")
        .build();
    try (RaftServer server = RaftServer.builder()
        .transport(transport)
        .storage(MemoryLogStorage.create())
        .start()) {
      var group = server.node(1, new Echo(), Codec.int64()).clients(Codec.int64());
      group.bootstrap(List.of(self)).start().propose(1L).join();
      String address = "127.0.0.1:" + transport.localAddress().getPort();
      note("spread", run("spread --group 1 --cluster " + Servers.CLUSTER + " --server " + address));
    }
  }

  private void showLocksAndPage() throws IOException {
    NodeId self = NodeId.of("l1");
    NettyTransport transport = NettyTransport.builder(Servers.CLUSTER, self)
        .trustedNetwork()
        .listen("127.0.0.1:0")
        .build();
    try (RaftServer server = RaftServer.builder()
            .transport(transport)
            .dataDirectory(data.resolve("l1"))
            .config(Steady.ALONE)
            .openAdministration(true)
            .start();
        Structures structures = Structures.builder()
            .lease(Await.LIMIT)
            .clients()
            .start(server, 1, node -> node.bootstrap(List.of(self)))) {
      long token = structures.leasedLock("job").tryAcquire().orElseThrow().getFence();
      String target = " --group 1 --cluster " + Servers.CLUSTER + " --server 127.0.0.1:"
          + transport.localAddress().getPort();
      note("lock list", run("lock list" + target));
      note("lock release", run("lock release --yes job " + token + target));
      note("lock release, not held", run("lock release --yes job " + token + target));

      note("map put", run("map put settings a 1" + target));
      structures.map("settings").set("b", "2");
      note("map get", run("map get settings a" + target));
      note("map list", run("map list settings --limit 1" + target));
      note("map list, no map", run("map list" + target));
      note("map remove", run("map remove settings a" + target));
      note("map get, absent", run("map get settings a" + target));

      noteFirstLine("ui", target);
      noteFirstLine("map watch", " settings" + target);
    }
  }

  /** A typed service without fields, because the keys of its JSON belong to the application. */
  record Blank() {
    sealed interface Change<R> extends TypedCommand<Blank, R> {}

    sealed interface Question<R> extends TypedQuery<Blank, R> {}

    record Touch() implements Change<Boolean> {
      @Override
      public Boolean apply(Blank state, CommandContext context) {
        return true;
      }
    }

    record Show(boolean refuse) implements Question<Blank> {
      @Override
      public Blank answer(Blank state) {
        if (refuse) {
          throw new RefusedException("as asked");
        }
        return state;
      }
    }
  }

  private void lookIntoService() throws IOException {
    NodeId self = NodeId.of("t1");
    NettyTransport transport = NettyTransport.builder(Servers.CLUSTER, self)
        .trustedNetwork()
        .listen("127.0.0.1:0")
        .build();
    try (var node = TypedService.of(Blank::new, Blank.Change.class, Blank.Question.class)
        .withRemoteClients()
        .newStateMachine()
        .nodeBuilder()
        .transport(transport)
        .dataDirectory(data.resolve("t1"))
        .config(Steady.ALONE)
        .bootstrap(List.of(self))
        .start()) {
      node.propose(new Blank.Touch()).join();
      String target = " --cluster " + Servers.CLUSTER + " --server 127.0.0.1:"
          + transport.localAddress().getPort();
      note("log dump --running", run("log dump --running", path("t1")));
      note("state", run("state" + target));
      note("state, not JSON", run("state", path("backup")));
      note("query", run("query" + target, "{\"@type\":\"Show\"}"));
      note("query, refused", run("query" + target, "{\"@type\":\"Show\",\"refuse\":true}"));
      note("query, unknown", run("query" + target, "{\"@type\":\"Other\"}"));
    }
  }

  /** Notes the JSON of a command that runs until its process ends. */
  private void noteFirstLine(String command, String arguments) throws IOException {
    Object[] words = (command + " --json" + arguments).split(" ", -1);
    try (ChildProcess process =
        ChildProcess.piped(Jvm.quick().running(Quorate.class, words), Redirect.DISCARD)) {
      facts.addAll(JsonKeys.of(command, requireNonNull(process.line(), "the command has ended")));
    }
  }

  /** Leaves a witness and a server that fails on a command which the lost leader has applied. */
  private void decide() throws IOException {
    NodeId lost = NodeId.of("d1");
    NodeId failing = NodeId.of("d2");
    NodeId witness = NodeId.of("d3");
    List<NodeId> all = List.of(lost, failing, witness);
    Map<NodeId, String> addresses = new TreeMap<>();
    all.forEach(id -> addresses.put(id, LoopbackPorts.reserveAddress()));
    StateMachine<Long, Long> echo = Entry::command;
    StateMachine<Long, Long> refusing = entry -> {
      throw new IllegalStateException("this release cannot apply the command");
    };
    long index;
    try (RaftNode<?, ?> voter = start(RaftNode.witness().bootstrap(all), witness, addresses)) {
      try (RaftNode<Long, Long> leader =
          start(RaftNode.builder(echo, Codec.int64()).bootstrap(all), lost, addresses)) {
        try (RaftNode<Long, Long> absent =
            start(RaftNode.builder(echo, Codec.int64()).bootstrap(all), failing, addresses)) {
          campaignUntil(leader, () -> lost.equals(absent.status().leader()));
          absent.read(() -> true).join();
          Await.until(
              List.of(leader, voter, absent),
              () -> !voter.status().configuration().isEmpty()
                  && absent.status().configuration().member(witness).isWitness());
        }
        index = leader.propose(1L).join().index();
        leader.stepDown(); // Otherwise it would wait for the absent server to take over.
      }
      try (RaftNode<Long, Long> last = start(
          RaftNode.builder(refusing, Codec.int64()).clients(Codec.int64()).restart(),
          failing,
          addresses)) {
        // Only the witness has the command. It hands the leadership over.
        campaignUntil(voter, () -> last.status().lastIndex() >= index);
        Await.until(
            List.of(voter, last),
            () -> last.health().findings().stream()
                .anyMatch(found -> found.kind().equals("undecided-command")));
        String command = "decide " + index + " --failed --cluster " + Servers.CLUSTER + " --server "
            + addresses.get(failing);
        note("decide, not confirmed", run(command));
        note("decide", run(command + " --yes"));
        assertThat(last.read(() -> true).join()).isTrue();
      }
    }
  }

  /** Orders an election, and another one each second, because a vote can be lost. */
  private static void campaignUntil(RaftNode<?, ?> node, BooleanSupplier hasLed) {
    for (int round = 0; !hasLed.getAsBoolean(); round++) {
      if (round % 100 == 0) {
        node.campaign();
      }
      LockSupport.parkNanos(10_000_000);
    }
  }

  /** Starts a server that holds no election of its own accord. */
  private <C, R> RaftNode<C, R> start(
      RaftNode.Builder<C, R> node, NodeId id, Map<NodeId, String> addresses) throws IOException {
    var transport = NettyTransport.builder(Servers.CLUSTER, id)
        .trustedNetwork()
        .listen(requireNonNull(addresses.get(id)));
    addresses.forEach(transport::peer);
    return node.transport(transport.build())
        .dataDirectory(data.resolve(id.value()))
        // One voter is lost for good, and the wait for it would take two minutes.
        .config(Servers.CONFIG.toBuilder()
            .electionTimers(false)
            .restartWait(Duration.ZERO)
            .build())
        .start();
  }

  private static void damage(Path log) throws IOException {
    try (Stream<Path> files = Files.list(log)) {
      for (Path file : files.toList()) {
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(
            file, content.replace("UUUUUUUU", "UUUUVUUU"), StandardCharsets.ISO_8859_1);
      }
    }
  }

  private void note(String subject, Output output) {
    facts.addAll(output.facts(subject));
  }

  /** Repeats a command until its output has this property. */
  private static Output await(Servers servers, String words, Predicate<Output> condition) {
    long deadline = System.nanoTime() + 30_000_000_000L;
    Output output = ask(servers, words);
    // After the deadline, the comparison with the promise tells what the output lacks.
    while (!condition.test(output) && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(50_000_000);
      output = ask(servers, words);
    }
    return output;
  }

  private static Output ask(Servers servers, String words, String... paths) {
    return run(
        words + " --cluster " + Servers.CLUSTER + " --server " + servers.address("n1"), paths);
  }

  private static Output run(String words, String... further) {
    List<String> arguments = new ArrayList<>(List.of(words.split(" ", -1)));
    arguments.addAll(List.of(further));
    arguments.add("--json");
    return Output.of(() -> Quorate.run(arguments.toArray(String[]::new)));
  }

  private String path(String name) {
    return data.resolve(name).toString();
  }
}
