// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static io.quorate.cli.LockRunTest.signal;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five scripts contend for one lock of three servers, all as processes, and each holder meets a
 * fault. The test runs only with a property such as {@code -Dlock.minutes=10}, where 0 means one
 * round of the faults.
 */
@EnabledIfSystemProperty(named = "lock.minutes", matches = "\\d+")
@Timeout(3600)
@EnabledOnOs(OS.LINUX)
class LockContentionTest {
  /**
   * The program, its child and its grandchild append their token to a shared file until the test
   * ends the job, or for five minutes. Nobody, the two descendants or all three ignore signals.
   */
  private static final String JOB = """
      write() {
        while [ -e shared ] && [ ! -e end.$QUORATE_FENCING_TOKEN ] && [ $((i += 1)) -lt 3000 ]
        do
          echo $QUORATE_FENCING_TOKEN $script $1 >> shared
          sleep 0.1
        done
      }
      script=$1
      [ $2 != ALL ] || trap '' TERM USR1
      (
        [ $2 = NOBODY ] || trap '' TERM USR1
        write grandchild &
        write child
        wait
      ) &
      write program
      wait
      """;

  private static final Pattern LEADER = Pattern.compile("\"leader\":\"n(\\d)\"");

  private enum Fault {
    NONE,
    KILL_LEADER,
    PAUSE_LEADER,
    CUT_OFF,
    SIGNAL
  }

  private enum Deaf {
    NOBODY,
    DESCENDANTS,
    ALL
  }

  private record Script(int number, Deaf deaf, List<TcpProxy> proxies, ChildProcess tool) {}

  private record Line(long token, int script, String writer) {}

  private final Random random = new Random(Long.getLong("lock.seed", 1));
  private final List<Integer> ports =
      Stream.generate(LoopbackPorts::reserve).limit(3).toList();
  private final String seeds = IntStream.range(0, 3)
      .mapToObj(i -> "n" + i + "=localhost:" + ports.get(i))
      .collect(joining(","));
  private final List<ChildProcess> servers = new ArrayList<>();
  private final List<Script> scripts = new ArrayList<>();
  private final List<Socket> deadEnds = new ArrayList<>();

  @TempDir
  private Path directory;

  @Test
  void theProgramsNeverOverlap() throws Exception {
    Files.writeString(directory.resolve("job"), JOB);
    Files.writeString(directory.resolve("settings"), "cluster=test\nseeds=" + seeds);
    // A script that could reach the members' own addresses would bypass its proxies. So for the
    // scripts, these lead to sockets that do not listen.
    Files.writeString(directory.resolve("hosts"), "127.0.0.2 localhost\n");
    for (int port : ports) {
      Socket deadEnd = new Socket();
      deadEnds.add(deadEnd);
      deadEnd.bind(new InetSocketAddress("127.0.0.2", port));
    }
    Files.createFile(directory.resolve("shared"));
    for (int i = 0; i < 3; i++) {
      servers.add(startServer(i));
    }
    awaitLeaderOfThree();
    for (int i = 0; i < 5; i++) {
      List<TcpProxy> proxies = new ArrayList<>();
      for (int port : ports) {
        proxies.add(TcpProxy.to(port).mayStayIdle());
      }
      scripts.add(startScript(i, proxies));
    }

    long end =
        System.nanoTime() + Duration.ofMinutes(Long.getLong("lock.minutes", 0)).toNanos();
    Map<String, Integer> outcomes = new TreeMap<>();
    long token = 0;
    do {
      List<Fault> round = new ArrayList<>(List.of(Fault.values()));
      Collections.shuffle(round, random);
      for (Fault fault : round) {
        Line holder = awaitHolderAfter(token);
        token = holder.token;
        assertThat(scripts).as(this::describe).allMatch(any -> any.tool.isAlive());
        Script script = scripts.get(holder.script);
        outcomes.merge(
            fault + "/" + script.deaf + " " + finish(script, token, fault), 1, Integer::sum);
        scripts.set(script.number, startScript(script.number, script.proxies));
      }
    } while (System.nanoTime() - end < 0);
    while (scripts.stream().anyMatch(script -> script.tool.isAlive())) {
      Line holder = awaitHolderAfter(token);
      token = holder.token;
      finish(scripts.get(holder.script), token, Fault.NONE);
    }
    for (Script script : scripts) {
      assertThat(script.tool.awaitExit(Await.LIMIT)).as(script.tool::output).isZero();
    }

    List<Long> tokens = lines().stream().map(Line::token).toList();
    System.out.printf(
        "%d lines of %d holders: %s%n",
        tokens.size(), tokens.stream().distinct().count(), outcomes);
    assertThat(tokens).isSorted();
    assertThat(ProcessHandle.allProcesses().flatMap(any -> any.info().commandLine().stream()))
        .noneMatch(line -> line.contains(directory.resolve("job").toString()));
  }

  /** Lets a holder meet a fault and end, and returns its exit code. */
  private int finish(Script script, long token, Fault fault) throws Exception {
    int expected = 0;
    switch (fault) {
      case NONE -> {}
      case KILL_LEADER -> {
        int leader = awaitLeaderOfThree();
        servers.get(leader).close();
        awaitLeaderWithout(leader);
        servers.set(leader, startServer(leader));
        awaitLeaderOfThree();
      }
      case PAUSE_LEADER -> {
        int leader = awaitLeaderOfThree();
        signal("STOP", servers.get(leader));
        awaitLeaderWithout(leader);
        // About ten seconds of the job's work, which is more than it may do without a renewal.
        int enough = lines().size() + 300;
        Await.until(() -> lines().size() > enough || !script.tool.isAlive());
        signal("CONT", servers.get(leader));
      }
      case CUT_OFF -> {
        var state = random.nextBoolean() ? TcpProxy.State.CUT : TcpProxy.State.HELD;
        script.proxies.forEach(proxy -> proxy.set(state));
        awaitHolderAfter(token);
        script.proxies.forEach(proxy -> proxy.set(TcpProxy.State.OPEN));
        expected = 124;
      }
      case SIGNAL -> {
        boolean isTerm = random.nextBoolean();
        signal(isTerm ? "TERM" : "USR1", script.tool);
        if (script.deaf == Deaf.ALL) {
          int enough = lines().size() + 30;
          Await.until(() -> lines().size() > enough);
        } else {
          expected = isTerm ? 143 : 138;
        }
      }
    }
    if (expected == 0) {
      Files.createFile(directory.resolve("end." + token));
    }
    assertThat(script.tool.awaitExit(Await.LIMIT))
        .as("the exit code after %s:%n%s", fault, script.tool.output())
        .isEqualTo(expected);
    return expected;
  }

  private Line awaitHolderAfter(long token) throws IOException {
    Predicate<Line> isNext = line -> line.token > token && line.writer.equals("grandchild");
    Await.until(this::describe, () -> lines().stream().anyMatch(isNext));
    return lines().stream().filter(isNext).findFirst().orElseThrow();
  }

  private String describe() {
    String all = seeds.replaceAll("n\\d=", "");
    return Run.of("lock", "list", "--cluster=test", "--server=" + all)
        + scripts.stream()
            .map(script -> "\nalive: " + script.tool.isAlive() + "\n" + script.tool.output())
            .collect(joining());
  }

  private List<Line> lines() throws IOException {
    String text = Files.readString(directory.resolve("shared"));
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .map(line -> line.split(" ", -1))
        .map(words -> new Line(Long.parseLong(words[0]), Integer.parseInt(words[1]), words[2]))
        .toList();
  }

  private int awaitLeaderOfThree() {
    return leaderIn(Await.value(() -> status(0), json -> json.contains("\"spare\":1")));
  }

  private void awaitLeaderWithout(int server) {
    Await.value(
        () -> leaderIn(status((server + 1) % 3)), leader -> leader >= 0 && leader != server);
  }

  private static int leaderIn(String status) {
    Matcher leader = LEADER.matcher(status);
    return leader.find() ? Integer.parseInt(leader.group(1)) : -1;
  }

  private String status(int server) {
    String address = "127.0.0.1:" + ports.get(server);
    return Run.of("status", "--json", "--cluster=test", "--server=" + address).out();
  }

  private ChildProcess startServer(int number) throws IOException {
    return start(
        Jvm.quick("-Xmx384m"),
        "n" + number,
        "server",
        "settings",
        "--set=id=n" + number,
        "--set=dataDirectory=n" + number,
        "--set=transport.listen=127.0.0.1:" + ports.get(number));
  }

  private Script startScript(int number, List<TcpProxy> proxies) throws IOException {
    Deaf deaf = List.of(Deaf.values()).get(random.nextInt(3));
    String addresses = proxies.stream().map(TcpProxy::address).collect(joining(","));
    ChildProcess tool = start(
        Jvm.quick("-Xmx128m", "-Djdk.net.hosts.file=hosts"),
        "script" + number,
        "lock",
        "run",
        "--cluster=test",
        "--server=" + addresses,
        "--timeout=50s",
        "--lease=15s",
        "nightly",
        "--",
        "sh",
        directory.resolve("job"),
        number,
        deaf);
    return new Script(number, deaf, proxies, tool);
  }

  private ChildProcess start(Jvm jvm, String name, Object... words) throws IOException {
    return ChildProcess.start(
        jvm.running(Quorate.class, words).directory(directory.toFile()),
        directory.resolve(name + ".log"));
  }

  @AfterEach
  void endAllProcesses() throws IOException {
    for (Script script : scripts) {
      script.tool.close();
      script.proxies.forEach(TcpProxy::close);
    }
    servers.forEach(ChildProcess::close);
    for (Socket deadEnd : deadEnds) {
      deadEnd.close();
    }
  }
}
