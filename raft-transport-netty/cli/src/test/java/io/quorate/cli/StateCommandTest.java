// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.cli.Bank.Deposit;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.fixtures.Steady;
import io.quorate.json.TypedCommand;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.Tls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code state}. */
@Timeout(180)
@Tag("slow")
class StateCommandTest {
  private final String address = TestServers.freeAddress();

  @TempDir
  private Path directory;

  /** A state machine whose snapshot is whatever the test writes. */
  private record Fixed(StateMachine.Capture snapshot) implements StateMachine<Long, Long> {
    @Override
    public Long apply(Entry<Long> entry) {
      return entry.command();
    }

    @Override
    public void restore(InputStream in) {}
  }

  @Test
  void printsTheStateOfAServerAndOfItsBackup() throws IOException {
    String file = directory.resolve("backup").toString();
    try (var node =
        Bank.alone(Bank.transport("n1", address), directory.resolve("n1")).start()) {
      // The key puts a result before the state in the snapshot.
      long index =
          node.proposeOnce("key", new Deposit("ann", Long.MAX_VALUE)).join().index();

      Run state = run("state");

      assertThat(state.code()).isZero();
      assertThat(state.out()).isEqualTo("{\"accounts\":{\"ann\":9223372036854775807}}\n");
      assertThat(state.err().strip())
          .isEqualTo("State at index " + node.status().lastApplied());
      assertThat(node.status().lastApplied()).isGreaterThanOrEqualTo(index);
      assertThat(run("state", "--from", "n9").err()).contains("n9");

      node.propose(new Deposit(Bank.HOSTILE, 1)).join();
      assertThat(run("backup", file).code()).isZero();
    }
    assertThat(Run.of("state", file, "--json").out())
        .isEqualTo("{\"accounts\":{\"" + Bank.ESCAPED + "\":1,\"ann\":9223372036854775807}}\n");
    assertThat(Run.of("state", file, "--from", "n1").code()).isEqualTo(2);

    byte[] bytes = Files.readAllBytes(Path.of(file));
    bytes[bytes.length - 3] = '6';
    Files.write(Path.of(file), bytes);
    assertFails(Run.of("state", file), "its content is damaged");
  }

  @Test
  void showsTheFieldInWhichAServerHasDivergedAlsoWithoutAQuorum() throws IOException {
    Map<NodeId, String> seeds = new TreeMap<>(Map.of(
        NodeId.of("n1"), address,
        NodeId.of("n2"), TestServers.freeAddress(),
        NodeId.of("n3"), TestServers.freeAddress()));
    List<RaftNode<TypedCommand<Bank, ?>, Bytes>> nodes = new ArrayList<>();
    try {
      for (var seed : seeds.entrySet()) {
        String id = seed.getKey().value();
        nodes.add(Bank.SERVICE
            .withSetup(bank -> bank.bonus = id.equals("n3") ? 1 : 0)
            .newStateMachine()
            .nodeBuilder()
            .transport(Bank.transport(id, seed.getValue()))
            .dataDirectory(directory.resolve(id))
            .config(Steady.CONFIG)
            .bootstrap(seeds)
            .start());
      }
      Steady.elect(nodes.subList(0, 1)).propose(new Deposit("ann", 5)).join();
      Await.until(nodes, () -> run("status").out().contains("The state of n3 differs"));

      Run healthy = run("state", "--json");
      Run diverged = run("state", "--json", "--from", "n3");

      assertThat(healthy.out()).isEqualTo("{\"accounts\":{\"ann\":5}}\n");
      assertThat(healthy.err()).doesNotContain("Warning");
      assertThat(diverged.out()).isEqualTo("{\"accounts\":{\"ann\":6}}\n");
      // A restart must still rebuild the state from the log.
      assertThat(nodes.get(2).status().snapshotIndex()).isZero();
      assertThat(directory.resolve("n3/snapshots"))
          .isDirectoryNotContaining("glob:**.{snapshot,tmp}");

      Steady.close(nodes.subList(1, 3));
      nodes.get(0).stepDown();
      Await.until(nodes, () -> nodes.get(0).status().leader() == null);
      assertFails(run("state", "--timeout", "1s"), "add --from SERVER");
      Run alone = run("state", "--json", "--from", "n1");
      assertThat(alone.out()).isEqualTo(healthy.out());
      assertThat(alone.err()).contains("without a quorum");
    } finally {
      Steady.close(nodes);
    }
  }

  @Test
  void namesTheWayOutIfAQuorumRunsWithoutALeader() throws IOException {
    var seeds = Map.of(NodeId.of("n1"), address, NodeId.of("n2"), TestServers.freeAddress());
    for (boolean isRestart : List.of(false, true)) {
      List<RaftNode<TypedCommand<Bank, ?>, Bytes>> nodes = new ArrayList<>();
      try {
        for (var seed : seeds.entrySet()) {
          String id = seed.getKey().value();
          nodes.add(Bank.SERVICE
              .newStateMachine()
              .nodeBuilder()
              .transport(Bank.transport(id, seed.getValue()))
              .dataDirectory(directory.resolve(id))
              .config(Steady.CONFIG)
              .seeds(seeds)
              .start());
        }
        if (isRestart) {
          assertFails(run("state", "--timeout", "1s"), "add --from SERVER");
        } else {
          Steady.elect(nodes.subList(0, 1)).propose(new Deposit("ann", 5)).join();
        }
      } finally {
        Steady.close(nodes);
      }
    }
  }

  @Test
  @Tag("thorough")
  void aClientsCertificateCanQueryButCannotPrintTheState() throws Exception {
    X509Bundle authority = subject("ca").setIsCertificateAuthority(true).buildSelfSigned();
    Path server = issue(authority, "tls", subject("n1").addSanDnsName("n1"));
    Path client = issue(authority, "client", subject("c").addSanUriName("quorate:client"));
    Path operator = issue(authority, "operator", subject("o").addSanUriName("quorate:operator"));
    NettyTransport transport = NettyTransport.builder(TestServers.CLUSTER, NodeId.of("n1"))
        .trustedNetwork()
        .listen(address)
        .tls(Tls.mutual(server))
        .build();
    try (var node = Bank.alone(transport, directory.resolve("n1")).start()) {
      node.propose(new Deposit("ann", 5)).join();

      assertFails(run("state", "--tls=" + client), "operator");
      assertFails(run("state", "--tls=" + client, "--from=n1"), "operator");
      assertThat(run("query", "{\"@type\":\"Names\"}", "--tls=" + client).out())
          .isEqualTo("[\"ann\"]\n");
      assertThat(run("state", "--tls=" + operator).out()).contains("\"ann\":5");
    }
  }

  @Test
  void printsNothingOfASnapshotThatOnlyBeginsLikeJson() throws IOException {
    byte[] content = ("[" + "1,".repeat(50_000) + "\0").getBytes(UTF_8);
    try (var node = start(out -> out.write(content))) {
      node.propose(1L).join();

      assertFails(run("state"), "is not JSON. For the built-in structures, use \"quorate map\"");
      assertFails(run("query", "{}"), "this is no typed service");
    }
  }

  @Test
  @Tag("thorough")
  void streams100MegabytesThroughASmallHeapAndLeavesNoCopy() throws Exception {
    Path expected = directory.resolve("expected");
    try (OutputStream out = Files.newOutputStream(expected)) {
      byte[] elements =
          "{\"id\":12345,\"name\":\"abcdefghijklmnopq\"},".repeat(25_000).getBytes(UTF_8);
      byte[] text = "x".repeat(1_000_000).getBytes(UTF_8);
      out.write('[');
      for (int i = 0; i < 100; i++) {
        if (i == 50) {
          out.write('"'); // This one string is larger than the heap.
        }
        out.write(i < 50 ? elements : text);
      }
      out.write("\"]\n".getBytes(UTF_8));
    }
    Path temporary = Files.createDirectory(directory.resolve("tmp"));
    Path printed = directory.resolve("printed");
    try (var node = start(out -> Files.copy(expected, out))) {
      node.propose(1L).join();
      var command = Jvm.quick("-Xmx32m", "-Djava.io.tmpdir=" + temporary)
          .running(
              Quorate.class, (Object[]) TestServers.with(address, new String[] {"state", "--json"}))
          .redirectError(directory.resolve("errors").toFile());
      try (ChildProcess state = ChildProcess.start(command, printed)) {
        assertThat(state.awaitExit(ChildProcess.NO_LIMIT))
            .as(Files.readString(directory.resolve("errors")))
            .isZero();
      }
    }
    assertThat(Files.size(printed)).isGreaterThan(100_000_000);
    assertThat(Files.mismatch(printed, expected)).isEqualTo(-1);
    assertThat(temporary).isEmptyDirectory();
  }

  private RaftNode<Long, Long> start(StateMachine.Capture snapshot) throws IOException {
    return RaftNode.builder(new Fixed(snapshot), Codec.int64())
        .transport(Bank.transport("n1", address))
        .dataDirectory(directory.resolve("n1"))
        .config(Steady.ALONE)
        .clients(Codec.int64())
        .bootstrap(List.of(NodeId.of("n1")))
        .start();
  }

  private static CertificateBuilder subject(String name) {
    return new CertificateBuilder().ecp256().subject("CN=" + name);
  }

  private Path issue(X509Bundle authority, String name, CertificateBuilder owner) throws Exception {
    X509Bundle issued = owner.buildIssuedBy(authority);
    Path files = Files.createDirectory(directory.resolve(name));
    Files.writeString(files.resolve("tls.crt"), issued.getCertificatePathPEM());
    Files.writeString(files.resolve("tls.key"), issued.getPrivateKeyPEM());
    Files.writeString(files.resolve("ca.crt"), authority.getCertificatePEM());
    return files;
  }

  private static void assertFails(Run run, String reason) {
    assertThat(run.err()).contains(reason);
    assertThat(run.out()).isEmpty();
    assertThat(run.code()).isOne();
  }

  private Run run(String... args) {
    return Run.of(TestServers.with(address, args));
  }
}
