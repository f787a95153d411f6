// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.fixtures.Steady;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.model.NodeId;
import io.quorate.structures.FencedLock;
import io.quorate.structures.LeasedLock;
import io.quorate.structures.LockHandle;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command {@code lock run}, as a process where its streams, locale or signals matter. */
@Timeout(120)
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class LockRunTest {
  private static final int PORT = LoopbackPorts.reserve();

  /** A shell that obeys SIGTERM, and a child that only notes it. Both end within two minutes. */
  private static final String STUBBORN_CHILD = """
      cd "$0"
      sh -c 'trap "touch warned" TERM; echo $$ > new; mv new child
             while [ -e child ] && [ $((i += 1)) -lt 1200 ]; do sleep 0.1; done' 2>/dev/null &
      wait
      """;

  private static TcpProxy proxy;
  private static RaftServer server;
  private static Structures structures;

  @TempDir
  private Path directory;

  private String name;
  private LeasedLock lock;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    NodeId id = NodeId.of("n1");
    proxy = TcpProxy.to(PORT);
    server = RaftServer.builder()
        // A client that learned the server's own address would bypass the proxy.
        .transport(NettyTransport.builder("test", id)
            .trustedNetwork()
            .listen("127.0.0.1:" + PORT)
            .advertise(proxy.address())
            .build())
        .dataDirectory(data)
        .config(Steady.ALONE)
        .start();
    structures =
        Structures.builder().clients().start(server, 1, node -> node.bootstrap(List.of(id)));
  }

  @AfterAll
  static void stop() {
    structures.close();
    server.close();
    proxy.close();
  }

  @BeforeEach
  void chooseALock() {
    proxy.set(TcpProxy.State.OPEN);
    proxy.tap(OutputStream::nullOutputStream);
    name = directory.toString();
    lock = structures.leasedLock(name);
  }

  @Test
  void theProgramGetsItsArgumentsItsStreamsAndTheToken() throws Exception {
    String file = "@" + Files.writeString(directory.resolve("file"), "expanded");
    String script = "printf '[%s]' \"$@\" $QUORATE_FENCING_TOKEN >&2; cat; exit 3";
    List<String> odd = List.of("", "a b", "--", "-h", "--json", "\"q\"", "${x}", "*", "@@", file);
    List<String> words = words("--", "sh", "-c", script, "sh");
    words.addAll(odd);
    try (ChildProcess tool = start(process(words))) {
      long token = Await.value(lock::getHolder, held -> held.isPresent()).get().fence();
      tool.send("input");
      tool.closeInput();

      assertThat(tool.awaitExit(Await.LIMIT)).isEqualTo(3);
      assertThat(tool.output()).isEqualTo("[" + String.join("][", odd) + "][" + token + "]input\n");
      assertThat(lock.getHolder()).isEmpty();
    }
  }

  @ParameterizedTest
  @Tag("thorough")
  @CsvSource({"C, \\303\\266, 2", "C.UTF-8, \\366, 2", "C.UTF-8, \\303\\266, 0", "C, o, 0"})
  void anArgumentArrivesWholeOrNotAtAll(String locale, String bytes, int code) throws Exception {
    Path got = directory.resolve("got");
    String script = "printf '%s %s' \"$1\" \"$ODD\" > \"$0\"";
    ProcessBuilder command = process(words("--", "sh", "-c", script, got.toString()));
    String caller = "ODD=$(printf '\\377') exec \"$@\" \"$(printf \"$0\")\"";
    command.command().addAll(0, List.of("sh", "-c", "export ODD; " + caller, bytes));
    command.environment().put("LC_ALL", locale);
    try (ChildProcess tool = start(command)) {
      assertThat(tool.awaitExit(Await.LIMIT)).as(tool.output()).isEqualTo(code);
    }
    if (code == 0) {
      assertThat(got).content(ISO_8859_1).isEqualTo(bytes.translateEscapes() + " \377");
    } else {
      assertThat(got).doesNotExist();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true                                   | 2   | then --
      true -h                                | 2   | Write -- before
      other -- true                          | 2   | then --
      --                                     | 2   | COMMAND
      --lease=10ms -- true                   | 2   | --lease
      --hold-at-least=2y -- true             | 2   | --hold-at-least
      --wait=-1 -- true                      | 2   | --wait
      --group=7 -- true                      | 2   | does not run group 7
      --hold-at-least=1h -- ./absent --json  | 127 | absent
      """)
  void aMistakeHasItsCodeAndLeavesTheLockFree(String words, int code, String cause) {
    Run run = run(words.split(" ", -1));
    assertThat(run.err()).contains(cause);
    assertThat(run.out()).isEmpty();
    assertThat(run.code()).isEqualTo(code);
    assertThat(lock.getHolder()).isEmpty();
  }

  @Test
  @Tag("thorough")
  void anOutageIsNoLockThatIsTaken() throws Exception {
    try (LockHandle held = lock.withAutoRenewal().acquire()) {
      var waiter = inThread("--wait=4s", "--timeout=3s", "--", "true");
      Await.until(() -> waiters() == 1);
      proxy.set(TcpProxy.State.CUT);

      assertThat(waiter.get().code()).isEqualTo(125);
      assertThat(run("--timeout=200ms", "--", "true").code()).isEqualTo(125);
      assertThat(held.isHeld()).isTrue();
    }
  }

  @Test
  void aJavaHolderExcludesTheProgram() throws Exception {
    Path ran = directory.resolve("ran");
    FencedLock held = structures.lock(name);
    FutureTask<Run> waiter;
    held.lock();
    try {
      for (String wait : List.of("--wait=0", "--wait=100ms")) {
        assertThat(run(wait, "--", "touch", ran.toString())).isEqualTo(new Run(75, "", ""));
      }
      Await.until(() -> waiters() == 0);
      waiter = inThread("--", "touch", ran.toString());
      Await.until(() -> waiters() == 1);
      assertThat(ran).doesNotExist();
    } finally {
      held.unlock();
    }

    assertThat(waiter.get()).isEqualTo(new Run(0, "", ""));
    assertThat(ran).exists();
  }

  @Test
  void theMinimumTimeOutlastsTheCommandAndItsLease() {
    assertThat(run("--lease=10s", "--hold-at-least=1h", "--", "sleep", "1.2").code())
        .isZero();
    assertThat(lock.getHolder().orElseThrow().leaseLeft())
        .isBetween(Duration.ofMinutes(50), Duration.ofHours(1));
  }

  @Test
  @Tag("thorough")
  void anOutageEndsNoProgramWithinTheMinimumTime() throws Exception {
    String script = "cd \"$0\"; : > started; sleep 7; : > done";
    var holder = inThread("--lease=4s", "--hold-at-least=1h", "--", "sh", "-c", script, name);
    Await.until(() -> Files.exists(directory.resolve("started")));
    proxy.set(TcpProxy.State.CUT);
    Await.until(() -> holder.isDone() || Files.exists(directory.resolve("done")));
    proxy.set(TcpProxy.State.OPEN);

    assertThat(holder.get().code()).as(holder.get().err()).isZero();
    assertThat(lock.tryAcquire()).isEmpty();
  }

  @Test
  @Tag("thorough")
  void anOutageEndsTheProgramBeforeTheMinimumTimeIsOver() throws Exception {
    var holder =
        inThread("--lease=10s", "--hold-at-least=13s", "--", "sh", "-c", STUBBORN_CHILD, name);
    ProcessHandle child = awaitProcess("child");
    proxy.set(TcpProxy.State.HELD);

    lock.acquire().close();

    assertThat(child.info().command()).isEmpty();
    assertThat(directory.resolve("warned")).exists();
    proxy.set(TcpProxy.State.OPEN);
    assertThat(holder.get().code()).isEqualTo(124);
  }

  /** The program handles a signal by its exit, or dies of it if the code is above 128. */
  @ParameterizedTest
  @CsvSource({
    "    , 0, worker setsid nohup",
    "    , 1, worker setsid nohup",
    "    , 255, setsid nohup",
    "USR1, 0, setsid nohup",
    "HUP , 1, setsid nohup",
    "USR1, 138, ''",
    "TERM, 0, ''",
    "INT , 255, ''"
  })
  @Tag("thorough")
  void whatAProgramLeavesBehindDependsOnItsEnd(String signal, int code, String survivors)
      throws Exception {
    String script = """
        cd "$0"
        [ $2 = 138 ] || trap "exit $2" $1
        child='echo $$ > $0.new; mv $0.new $0; exec sleep 100'
        sh -c "$child" worker &
        (setsid sh -c "$child" setsid &)
        nohup sh -c "$child" nohup > /dev/null 2>&1 &
        until [ -e end ] || [ $((i += 1)) -gt 1200 ]; do sleep 0.1; done
        exit $2
        """;
    String trapped = signal == null ? "ALRM" : signal;
    ProcessBuilder command = process(words("--", "sh", "-c", script, name, trapped, "" + code));
    command.command().addAll(0, List.of("env", "--default-signal"));
    Map<String, ProcessHandle> children = new HashMap<>();
    try (ChildProcess tool = start(command)) {
      for (String child : List.of("worker", "setsid", "nohup")) {
        children.put(child, awaitProcess(child));
      }
      if (signal == null) {
        Files.createFile(directory.resolve("end"));
      } else {
        signal(signal, tool);
      }

      assertThat(tool.awaitExit(Await.LIMIT)).as(tool.output()).isEqualTo(code);
      assertThat(children.keySet())
          .filteredOn(child -> children.get(child).info().command().isPresent())
          .containsExactlyInAnyOrder(survivors.isEmpty() ? new String[0] : survivors.split(" "));
    } finally {
      children.values().forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  void aSignalEndsAWait() throws Exception {
    try (LockHandle held = lock.withAutoRenewal().acquire();
        ChildProcess tool = start(process(words("--lease=1h", "--", "echo", "ran")))) {
      Await.until(tool::output, () -> waiters() == 1);
      signal("TERM", tool);

      assertThat(tool.awaitExit(Await.LIMIT)).isEqualTo(143);
      assertThat(tool.output()).isEmpty();
      assertThat(waiters()).isZero();
      assertThat(held.isHeld()).isTrue();
    }
  }

  @Test
  void signalsReachTheProgramWhichKeepsItsLockUntilItEnds() throws Exception {
    String script = """
        for s in TERM USR1 USR2 ALRM; do trap "echo $s" $s; done
        echo ready
        until [ -e "$0/end" ] || [ $((i += 1)) -gt 1200 ]; do sleep 0.1; done
        exit 5
        """;
    try (ChildProcess tool = start(process(words("--", "sh", "-c", script, name)))) {
      Await.until(tool::output, () -> tool.output().contains("ready"));
      for (String signal : List.of("TERM", "USR1", "USR2", "ALRM")) {
        signal(signal, tool);
        Await.until(tool::output, () -> tool.output().contains(signal));
      }
      assertThat(lock.tryAcquire()).isEmpty();
      Files.createFile(directory.resolve("end"));

      assertThat(tool.awaitExit(Await.LIMIT)).isEqualTo(5);
      assertThat(lock.getHolder()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"cut, 124", "signal, 143"})
  @Tag("thorough")
  void aChildThatOutlivesTheProgramEndsBeforeTheNextHolderBegins(String fault, int code)
      throws Exception {
    try (ChildProcess tool =
        start(process(words("--lease=12s", "--", "sh", "-c", STUBBORN_CHILD, name)))) {
      ProcessHandle child = awaitProcess("child");
      if (fault.equals("cut")) {
        proxy.set(TcpProxy.State.HELD);
      } else {
        signal("TERM", tool);
      }

      lock.acquire().close();

      assertThat(child.info().command()).isEmpty();
      assertThat(directory.resolve("warned")).exists();
      proxy.set(TcpProxy.State.OPEN);
      assertThat(tool.awaitExit(Await.LIMIT)).as(tool.output()).isEqualTo(code);
    }
  }

  @Test
  void aReleaseByAnotherProcessEndsTheProgram() throws Exception {
    var holder = inThread("--lease=8s", "--", "sh", "-c", STUBBORN_CHILD, name);
    ProcessHandle child = awaitProcess("child");

    assertThat(lock.release(lock.getHolder().orElseThrow().fence())).isTrue();

    assertThat(holder.get().code()).isEqualTo(124);
    assertThat(holder.get().err()).contains("somebody has released the lock");
    assertThat(child.info().command()).isEmpty();
  }

  @Test
  @Tag("thorough")
  void anOrphanEndsWithItsOwnRunAndWithNoOther() throws Exception {
    String script = """
        cd "$0"
        orphan() {
          (sh -c 'echo $$ > $0.new; mv $0.new $0; exec sleep 120' $1 &)
          until [ -e $1 ] || [ $((j += 1)) -gt 1200 ]; do sleep 0.1; done
        }
        trap 'trap "" TERM; orphan child; exit' TERM
        orphan $1
        while [ $((i += 1)) -lt 1200 ]; do sleep 0.1; done
        """;
    List<String> inner = words("--lease=1h", "--", "sh", "-c", script, name, "nested");
    inner.set(inner.indexOf(name), name + "-inner");
    List<String> outer = words("--lease=12s", "--");
    outer.addAll(process(inner).command());
    List<String> other = words("--lease=12s", "--", "sh", "-c", script, name, "early");
    other.set(other.indexOf(name), name + "-other");
    try (ChildProcess nesting = start(process(outer));
        ChildProcess tool = start(process(other))) {
      ProcessHandle nested = awaitProcess("nested");
      ProcessHandle early = awaitProcess("early");

      signal("TERM", tool);
      ProcessHandle late = awaitProcess("child");
      tool.awaitExit(Await.LIMIT);

      assertThat(early.info().command()).isEmpty();
      assertThat(late.info().command()).isEmpty();
      assertThat(nested.info().command()).isPresent();

      // The inner command dies without any cleanup, so only the outer one can end its orphan.
      ProcessHandle.of(nesting.pid())
          .orElseThrow()
          .children()
          .forEach(ProcessHandle::destroyForcibly);

      assertThat(nesting.awaitExit(Await.LIMIT)).isEqualTo(137);
      assertThat(nested.info().command()).isEmpty();
    }
  }

  /** The first request with the lock's name asks for it, and the second one renews it. */
  @ParameterizedTest
  @Tag("thorough")
  @CsvSource({
    "1, --timeout=3s, --wait=1h, 0",
    "2, --timeout=3s, --wait=1h, 0",
    "2, --lease=8s, --wait=1h, 0",
    "1, --timeout=3s, --wait=0, 125",
    "2, --lease=8s, --wait=0, 125"
  })
  void aWaiterOutlastsAStall(int request, String limit, String wait, int code) {
    var opened = new CompletableFuture<Void>();
    beforeRequest(request, () -> {
      proxy.set(TcpProxy.State.HELD);
      CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS).execute(() -> {
        proxy.set(TcpProxy.State.OPEN);
        opened.complete(null);
      });
    });

    Run run = run(limit, wait, "--", "touch", name + "/ran");

    assertThat(opened).succeedsWithin(Await.LIMIT);
    assertThat(run.code()).as(run.err()).isEqualTo(code);
    assertThat(Files.exists(directory.resolve("ran"))).isEqualTo(code == 0);
  }

  @Test
  void aWaiterQueuesAgainIfItsLockIsGoneBeforeTheStart() {
    var released = new CompletableFuture<Boolean>();
    beforeRequest(
        2, () -> released.complete(lock.release(lock.getHolder().orElseThrow().fence())));

    assertThat(run("--", "sh", "-c", "exit 3")).isEqualTo(new Run(3, "", ""));
    assertThat(released).isCompletedWithValue(true);
  }

  private void beforeRequest(int number, Runnable fault) {
    AtomicInteger requests = new AtomicInteger();
    proxy.tap(() -> new OutputStream() {
      @Override
      public void write(int single) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        if (new String(bytes, offset, length, ISO_8859_1).contains(name)
            && requests.incrementAndGet() == number) {
          fault.run();
        }
      }
    });
  }

  private ProcessHandle awaitProcess(String fileWithId) throws IOException {
    Path file = directory.resolve(fileWithId);
    Await.until(() -> Files.exists(file));
    return ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).orElseThrow();
  }

  /** Fails unless the id still belongs to a child of this JVM. */
  static void signal(String name, ChildProcess child) throws IOException, InterruptedException {
    assertThat(child.isAlive()).as(child::output).isTrue();
    String script = "grep -qx \"PPid:.$PPID\" /proc/$1/status && kill -s $0 $1";
    ChildProcess.run(new ProcessBuilder("sh", "-c", script, name, "" + child.pid()), Await.LIMIT);
  }

  private int waiters() {
    return lock.getHolder().orElseThrow().waiters();
  }

  private ChildProcess start(ProcessBuilder command) throws IOException {
    return ChildProcess.start(command, directory.resolve("output"));
  }

  private static ProcessBuilder process(List<String> words) {
    // The jar's manifest allows native access. Without that, the transport would use NIO.
    return Jvm.quick("-Xmx128m", "--enable-native-access=ALL-UNNAMED")
        .running(Quorate.class, words.toArray());
  }

  private FutureTask<Run> inThread(String... rest) {
    var task = new FutureTask<>(() -> run(rest));
    new Thread(task).start();
    return task;
  }

  private Run run(String... rest) {
    return Run.of(words(rest).toArray(String[]::new));
  }

  private List<String> words(String... rest) {
    var first = Stream.of("lock", "run", "--cluster=test", "--server=" + proxy.address(), name);
    return new ArrayList<>(Stream.concat(first, Stream.of(rest)).toList());
  }
}
