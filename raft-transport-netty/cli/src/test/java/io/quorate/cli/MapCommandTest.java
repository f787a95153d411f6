// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.fixtures.Jvm;
import io.quorate.fixtures.Steady;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands for maps, on the server of an application. */
@Timeout(120)
@Tag("slow")
class MapCommandTest {
  private static final String ADDRESS = LoopbackPorts.reserveAddress();
  private static final List<NodeId> VOTERS = List.of(NodeId.of("n1"));

  @TempDir
  private static Path directory;

  private static RaftServer server;
  private static Structures structures;

  @BeforeAll
  static void start() throws IOException {
    server = RaftServer.builder()
        .transport(NettyTransport.builder("test", VOTERS.get(0))
            .trustedNetwork()
            .listen(ADDRESS)
            .build())
        .dataDirectory(directory.resolve("data"))
        .config(Steady.ALONE)
        .start();
    structures = Structures.builder().clients().start(server, 1, node -> node.bootstrap(VOTERS));
  }

  @AfterAll
  static void stop() {
    structures.close();
    server.close();
  }

  @Test
  void pagesCoverAPrefixOnce() {
    List.of("a", "b", "b1", "b2", "b3", "c")
        .forEach(key -> structures.map("pages").set(key, "v"));

    Run first = map("list", "pages", "b", "--limit=2");
    Run last = map("list", "pages", "b", "--limit=2", "--after=b1");

    assertThat(first.out().lines().skip(1)).containsExactly("b    v", "b1   v");
    assertThat(first.err()).contains("--after='b1'");
    assertThat(last.out().lines().skip(1)).containsExactly("b2   v", "b3   v");
    assertThat(last.err()).isEmpty();
    assertThat(map("list", "pages", "--limit=1", "--json").out()).contains("\"next\":\"a\"");
    assertThat(map("list", "pages", "d", "--json").out())
        .contains("{\"entries\":[],\"next\":null}");
  }

  @Test
  void largeValuesEndAPageEarly() {
    IntStream.range(0, 9).forEach(i -> structures.map("large").set("k" + i, "x".repeat(600_000)));
    Run page = map("list", "large");
    assertThat(page.out()).hasLineCount(9).contains("... (600000 bytes)").hasSizeLessThan(3000);
    assertThat(page.err()).contains("--after='k7'");
  }

  @Test
  void whatAListingShowsIsPrintableAndCanBeTypedAgain() {
    String key = "\0\033[2J\n\\x41\u009b\u202e\ufffd";
    Bytes value = Bytes.wrap(new byte[] {0, 27, '\\', '\r', -101, -1});
    structures.map("odd", Codec.bytes()).set(key, value);

    String row = map("list", "odd").out().lines().toList().get(1);
    String[] cells = row.split(" +", -1);

    assertThat(row).matches("[ -~]+");
    assertThat(map("put", "copy", cells[0], cells[1], "--escaped").code()).isZero();
    assertThat(structures.map("copy", Codec.bytes()).get(key)).isEqualTo(value);
    assertThat(map("list", "odd", "--json").out().strip())
        .matches("[ -~]+")
        .contains("\"value\":null,\"base64\":\"ABtcDZv/\"");
    assertThat(map("remove", "odd", cells[0], "--escaped", "--json").out())
        .contains("\"removed\":true");
    assertThat(map("get", "odd", cells[0], "--escaped").code()).isOne();
  }

  @Test
  void aScriptCanTellAnAbsentKeyFromAFailure() {
    Run absent = map("get", "empty", "k", "--json");
    assertThat(absent.out()).hasLineCount(1).contains("\"present\":false").doesNotContain("error");
    assertThat(absent.code()).isOne();
  }

  @Test
  void wrongArgumentsChangeNothing() {
    assertThat(List.of(
            map("put", "wrong", "", "v"),
            map("put", "wrong", "K\ufffdln", "v"),
            map("put", "wrong", "\\xff", "v", "--escaped"),
            map("put", "wrong", "k", "\\n", "--escaped"),
            map("list", "wrong", "--limit=0")))
        .allMatch(run -> run.code() == 2 && run.err().lines().count() == 1);
    assertThat(structures.map("wrong").size()).isZero();
  }

  @Test
  void aValueIsNoRequestForHelp() {
    for (String value : List.of("-hX3k9Qw", "-Version=2", "-h", "--version", "--help=true")) {
      Run refused = map("put", "hyphen", "k", value);
      assertThat(refused.code()).as(value).isEqualTo(2);
      assertThat(refused.err()).contains("Write -- before");
      assertThat(structures.map("hyphen").get("k")).isNull();

      assertThat(map("put", "hyphen", "--", value, value).code()).isZero();
      assertThat(structures.map("hyphen").get(value)).isEqualTo(value);
    }
    assertThat(Run.of("backup", "-hourly").code()).isEqualTo(2);
    for (String option : List.of("-h", "-V", "-hV", "--help", "--version")) {
      assertThat(map("put", option).code()).isZero();
      assertThat(map("put", "hyphen", option).code()).isZero();
      assertThat(map("put", "hyphen", "k", "v", option).code()).isZero();
      assertThat(map("remove", "hyphen", option).code()).isZero();
      assertThat(map("remove", "hyphen", "k", option).code()).isZero();
      assertThat(map("list", "hyphen", option).code()).isZero();
      assertThat(Run.of("backup", "file", option).code()).isZero();
    }
  }

  @Test
  void aLongTextIsCutBetweenCharacters() {
    structures.map("long").set("k", "\u65e5".repeat(90));
    structures.map("short").set("k", "\u65e5".repeat(66));
    assertThat(map("list", "long").out())
        .contains(map("list", "short").out().strip() + "... (270 bytes)");
  }

  @Test
  void withoutANameItListsTheMapsThatHaveEntries() {
    List.of("~a", "~b", "~c\n", "~d").forEach(name -> structures.map(name).set("k", "v"));
    structures.map("~b").delete("k");

    assertThat(map("list", "--after=~").out().lines())
        .containsExactly("MAP", "~a", "~c\\x0a", "~d");
    assertThat(map("list", "--after=~", "--limit=1", "--json").out())
        .contains("{\"maps\":[\"~a\"],\"next\":\"~a\"}");
    assertThat(map("list", "--after=~d", "--json").out()).contains("{\"maps\":[],\"next\":null}");
  }

  @Test
  void aValueIsNoFileOfArguments() throws IOException {
    String value = "@" + Files.writeString(directory.resolve("ann"), "secret");
    assertThat(Quorate.run(words("put", "at", "@@k", value))).isZero();
    assertThat(structures.map("at").get("@@k")).isEqualTo(value);
  }

  @Test
  void anotherStateMachineGetsNoCommand() throws IOException {
    List<Boolean> applied = new CopyOnWriteArrayList<>();
    StateMachine<Bytes, Bytes> other = entry -> {
      applied.add(true);
      return Bytes.EMPTY;
    };
    server
        .node(2, other, Codec.bytes())
        .clients(Codec.bytes())
        .bootstrap(VOTERS)
        .start();
    assertThat(map("put", "m", "k", "v", "--group=2").code()).isOne();
    assertThat(applied).isEmpty();
  }

  @Test
  void aWatchFollowsAPrefixUntilItsReaderLeaves() throws Exception {
    ReplicatedMap<String> map = structures.map("watched");
    map.set("a/1", "x");
    var pipe = new PipedReader();
    var command = Quorate.commandLine()
        .setOut(new PrintWriter(new PipedWriter(pipe)))
        .setErr(new PrintWriter(new StringWriter()));
    var watch =
        new FutureTask<>(() -> command.execute(words("watch", "watched", "a/", "--prefix")));
    new Thread(watch).start();
    try (var lines = new BufferedReader(pipe)) {
      assertThat(lines.readLine()).isEqualTo("put\ta/1\tx");
      map.set("b/1", "y");
      map.remove("a/1");
      assertThat(lines.readLine()).isEqualTo("absent\ta/1");
    }
    map.set("a/2", "z");
    assertThat(watch.get()).isOne();
  }

  @Test
  void theStandardStreamsCarryExactBytes() throws Exception {
    byte[] value = new byte[1 << 20];
    new Random(1).nextBytes(value);
    Path in = Files.write(directory.resolve("in"), value);
    Path out = directory.resolve("out");
    for (String verb : List.of("put", "get")) {
      Process process = Jvm.quick()
          .running(Quorate.class, (Object[]) words(verb, "bytes", "k"))
          .redirectInput(in.toFile())
          .redirectOutput(out.toFile())
          .start();
      assertThat(process.waitFor()).isZero();
    }
    assertThat(Files.mismatch(in, out)).isEqualTo(-1);
  }

  private static Run map(String... words) {
    return Run.of(words(words));
  }

  private static String[] words(String... words) {
    List<String> all = new ArrayList<>(List.of("map", "--cluster=test", "--server=" + ADDRESS));
    all.add(1, words[0]);
    all.addAll(List.of(words).subList(1, words.length));
    return all.toArray(String[]::new);
  }
}
