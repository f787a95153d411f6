// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.examples.Programs;
import io.quorate.fixtures.Await;
import io.quorate.model.NodeId;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the shell blocks of the READMEs and of the guides, each page in one {@link Terminal}. */
class GuideCommandsTest {
  /** The commands that do not run here, and why. {@link CommandNamesTest} checks their names. */
  private static final Map<String, String> NOT_RUN = Map.of(
      "mvn .*", "it is the build that runs this test",
      "post[ (].*|curl .*:808./(jobs/|archive).*",
          "only the profile spring builds the job scheduler, and its FailoverTest sends such requests",
      ".*jobs/servers .*|quorate .* --cluster jobs .*",
          "SecondReleaseTest of the job scheduler runs it",
      "kubectl .*", "it needs a Kubernetes cluster",
      "v1=.*|javac .*/release2/.*|quorate rehearse .*",
          "SeatUpgradeTest builds and rehearses the releases",
      "examples demo", "it needs answers within a second; ClusterTest kills and adds servers too",
      "java .*\\.LeaseSimulation", "it takes long, and LeaseSimulationMainTest runs it",
      "java .* Shop.java n1", "it needs three terminals; ReadmeProgramTest runs it",
      "java .* com\\.example\\..*", "it needs a project of its own; ProjectsTest runs it");

  /** A command for running servers. Its user waits until they have started and have a leader. */
  private static final String REQUEST =
      "(.*\\| )?(quorate|call|ledger|examples client|java -jar \\S*quorate\\.jar) .*";

  private final List<RaftNode<Long, Long>> servers = new ArrayList<>();

  @TempDir
  private Path directory;

  /** A state machine with an empty snapshot. */
  private static final class Echo implements StateMachine<Long, Long> {
    @Override
    public Long apply(Entry<Long> entry) {
      return entry.command();
    }

    @Override
    public Capture snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  private static Stream<Page> guides() {
    return Page.ALL.stream()
        .filter(page -> page.toString()
            .matches("(raft-examples/)?README.md|docs/(quick-start|use/|operate/).*"));
  }

  static Stream<Page> guidesWithCommands() {
    return guides()
        .filter(page -> !page.equals(LockServiceGuideTest.GUIDE))
        .filter(page -> page.shellLines().stream().anyMatch(GuideCommandsTest::isRun));
  }

  private static boolean isRun(String line) {
    return NOT_RUN.keySet().stream().noneMatch(line::matches);
  }

  @Test
  @DisplayName("every exception in the list is still needed")
  void exceptions() {
    List<String> lines = guides().flatMap(page -> page.shellLines().stream()).toList();
    NOT_RUN.forEach((command, reason) ->
        assertThat(lines).as("%s: %s", command, reason).anyMatch(line -> line.matches(command)));
  }

  @ParameterizedTest
  @MethodSource("guidesWithCommands")
  @DisplayName("the commands of a page succeed in their order")
  @Tag("thorough")
  @DisabledOnOs(OS.WINDOWS)
  void commands(Page page) throws IOException, InterruptedException {
    List<String> lines =
        page.shellLines().stream().filter(GuideCommandsTest::isRun).toList();
    String text = String.join("\n", lines);
    assumeTrue(Programs.isInstalled("bash"), "needs bash");
    assumeTrue(!text.contains("curl ") || Programs.isInstalled("curl"), "needs curl");
    assumeTrue(!text.contains("openssl ") || Programs.hasOpenSsl3(), "needs OpenSSL 3");

    Terminal terminal = new Terminal(directory);
    if (text.contains("quorate lock ")) {
      runWithHeldLock(terminal, lines);
      return;
    }
    if (lines.stream().anyMatch(line -> line.startsWith("quorate "))) {
      startCluster(terminal);
    }
    run(terminal, lines);
  }

  /** Runs the lines on a server with the structures. A release gets the real token, and a "yes". */
  private static void runWithHeldLock(Terminal terminal, List<String> lines)
      throws IOException, InterruptedException {
    NodeId id = NodeId.of("n1");
    String address = "127.0.0.1:" + terminal.port(7001);
    try (RaftServer server = RaftServer.builder()
            .transport(NettyTransport.builder("counter", id).listen(address).build())
            .dataDirectory(terminal.temporary())
            .openAdministration(true)
            .start();
        Structures structures = Structures.builder()
            .lease(Await.LIMIT)
            .start(server, 1, node -> node.bootstrap(List.of(id)))) {
      long token = structures.leasedLock("invoices").acquire().getFence();
      // The tool picks the only group by itself if most of the named servers answer.
      run(
          terminal,
          Stream.concat(Stream.of("export QUORATE_SERVERS=127.0.0.1:7001"), lines.stream())
              .map(line ->
                  line.replaceFirst("(quorate lock release \\S+) \\d+", "echo yes | $1 " + token))
              .toList());
      assertThat(structures.lock("invoices").isLocked()).isFalse();
    }
  }

  private static void run(Terminal terminal, List<String> lines)
      throws IOException, InterruptedException {
    List<String> script = new ArrayList<>();
    if (lines.stream().anyMatch(line -> line.startsWith("quorate "))
        && lines.stream().noneMatch(line -> line.contains("alias quorate="))) {
      // The other pages rely on the preparations of the page about the command line.
      Page.named("docs/operate/command-line.md").shellLines().stream()
          .filter(line -> line.matches("(alias|export) .*"))
          .forEach(script::add);
    }
    lines.forEach(line -> script.add(line.matches(REQUEST) ? retried(line) : line));
    terminal.run(script);
  }

  /** Retries a request for two minutes, unless its exit code says that the usage is wrong. */
  static String retried(String request) {
    // On a busy machine, the status can report a slow disk for minutes, and then exits with 1.
    String condition = request.matches(".*quorate\\S* status.*")
        ? "{ " + request + " || [ $? = 1 ]; } | grep -w follower"
        : request;
    return "limit=$((SECONDS + 120)); until " + condition
        + "; do [ $? != 2 ] && [ $SECONDS -lt $limit ] || exit 1; sleep 0.2; done";
  }

  /** Starts the cluster of the examples, which the pages for operators assume. */
  private void startCluster(Terminal terminal) throws IOException {
    Map<NodeId, String> seeds = new TreeMap<>();
    for (int i = 1; i <= 3; i++) {
      seeds.put(NodeId.of("n" + i), "127.0.0.1:" + terminal.port(7000 + i));
    }
    for (Map.Entry<NodeId, String> seed : seeds.entrySet()) {
      NodeId id = seed.getKey();
      servers.add(RaftNode.builder(new Echo(), Codec.int64())
          .transport(
              NettyTransport.builder("counter", id).listen(seed.getValue()).build())
          .dataDirectory(terminal.temporary().resolve("counter").resolve(id.value()))
          .seeds(seeds)
          .openAdministration(true)
          .clients(Codec.int64())
          .start());
    }
  }

  @AfterEach
  void stopCluster() {
    servers.forEach(RaftNode::close);
  }
}
