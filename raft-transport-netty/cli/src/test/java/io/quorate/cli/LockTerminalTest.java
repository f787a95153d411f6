// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.structures.LeasedLock;
import io.quorate.structures.LockHandle;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The command {@code lock run} on a pseudo-terminal, which the utility {@code script} provides. The
 * terminal has a session of its own, so its signals reach no other process.
 */
@Timeout(120)
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class LockTerminalTest {
  private static final String ADDRESS = "127.0.0.1:" + LoopbackPorts.reserve();
  private static final String CTRL_C = "\003";
  private static final String CTRL_Z = "\032";

  /** Notes each signal at once, which a shell would do only between two commands. */
  private static final String COUNTER = """
      echo $$ > job.pid
      exec perl -e '
        open LOG, ">>signals"; select LOG; $| = 1;
        $SIG{$_} = sub { print "$_[0]\\n" } for qw(INT USR1);
        print "ready\\n";
        select undef, undef, undef, 0.1 while -e "job" && $i++ < 1200'
      """;

  /** A program with a child and an orphan, which all write until the file of the job is gone. */
  private static final String WRITERS = """
      write() {
        while [ -e job ] && [ $((i += 1)) -lt 2400 ]; do echo $1 >> work; sleep 0.05; done
      }
      (write orphan &)
      write child &
      write program
      wait
      """;

  private static RaftServer server;
  private static Structures structures;

  @TempDir
  private Path directory;

  private LeasedLock lock;
  private ChildProcess terminal;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    NodeId id = NodeId.of("n1");
    server = RaftServer.builder()
        .transport(
            NettyTransport.builder("test", id).trustedNetwork().listen(ADDRESS).build())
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
  }

  /** Writes the script "tool", which notes its id and becomes the command. */
  @BeforeEach
  void writeTheTool() throws IOException {
    lock = structures.leasedLock(directory.toString());
    writeTheTool(Quorate.class);
  }

  private void writeTheTool(Class<?> main) throws IOException {
    String words = Jvm.quick("-Xmx128m")
        .running(main, "lock", "run", "--cluster=test", "--server=" + ADDRESS, directory)
        .command()
        .stream()
        .map(word -> "'" + word.replace("'", "'\\''") + "'")
        .collect(joining(" "));
    Files.writeString(directory.resolve("tool"), "echo $$ > tool.pid; exec " + words + " \"$@\"");
  }

  @AfterEach
  void endAllProcesses() {
    if (terminal != null) {
      terminal.close();
    }
    processesOfTheJob().forEach(ProcessHandle::destroyForcibly);
  }

  /** The property {@code lock.interrupts} sets the number of jobs, and {@code lock.seed} varies. */
  @Test
  @Timeout(3600)
  @Tag("thorough")
  void ctrlCAtAnyMomentLeavesNoWorker() throws Exception {
    // A shell's worker ignores SIGINT. The program exits at once, and often before Java reacts.
    String job = """
        trap 'exit 1' INT
        for worker in 1 2; do sleep 100 & (sleep 100 &); done
        : > started
        while [ $((i += 1)) -lt 1000 ]; do sleep 0.1 & wait $!; done
        """;
    Random random = new Random(Long.getLong("lock.seed", 1));
    Map<String, Integer> outcomes = new TreeMap<>();
    for (int i = 0; i < Integer.getInteger("lock.interrupts", 6); i++) {
      Files.deleteIfExists(directory.resolve("started"));
      Files.deleteIfExists(directory.resolve("code"));
      String wrapper = random.nextInt(4) == 0 ? "timeout 100" : "";
      open(job, "trap : INT; sh tool -- " + wrapper + " sh job; echo $? > code; sleep 100");
      // A third of the keys falls around the program's start.
      boolean isEarly = random.nextInt(3) == 0;
      await(() -> isEarly ? lock.getHolder().isPresent() : exists("started"));
      LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(random.nextInt(150_000)));
      terminal.send(CTRL_C);

      await(() -> lock.getHolder().isEmpty());

      assertThat(processesOfTheJob()).as("the workers of job %d", i).isEmpty();
      await(() -> read("code").endsWith("\n"));
      assertThat(read("code").strip()).as(terminal::output).isIn("1", "130");
      outcomes.merge("exit code " + read("code").strip(), 1, Integer::sum);
      terminal.close();
    }
    System.out.println("Interrupted jobs: " + outcomes);
  }

  /** The job signals all of its group but Java, as if Java's handler had yet to run. */
  @ParameterizedTest
  @ValueSource(strings = {"INT", "TERM", "HUP"})
  @Tag("thorough")
  void aSignalToTheGroupCountsEvenIfJavaIsLate(String signal) throws Exception {
    String job = """
        trap 'exit 1' $1
        sleep 100 &
        kill -s $1 $(grep -lx "PPid:.$PPID" /proc/[0-9]*/status | cut -d / -f 3 | grep -vx $$) $$
        wait
        """;
    open(job, "sh tool -- sh job " + signal + "; echo $? > code; sleep 100");

    await(() -> read("code").equals("1\n"));

    assertThat(processesOfTheJob()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "timeout 100", "setsid"})
  @Tag("thorough")
  void eachCtrlCReachesTheProgramOnce(String wrapper) throws Exception {
    open(COUNTER, "exec sh tool -- " + wrapper + " sh job");
    String expected = "ready\n";
    awaitSignals(expected);
    // The command forwards in order, so SIGUSR1 follows each surplus SIGINT. It would end timeout.
    String receiver = wrapper.startsWith("timeout") ? "job.pid" : "tool.pid";
    for (int i = 0; i < 5; i++) {
      signal("USR1", receiver);
      awaitSignals(expected += "USR1\n");
      terminal.send(CTRL_C);
      awaitSignals(expected += "INT\n");
    }
    signal("USR1", receiver);
    awaitSignals(expected + "USR1\n");
  }

  @Test
  void aSigintForTheCommandAloneIsForwardedAtATerminalToo() throws Exception {
    open(COUNTER, "exec sh tool -- sh job");
    awaitSignals("ready\n");
    signal("INT", "tool.pid");
    awaitSignals("ready\nINT\n");
  }

  @Test
  void ctrlCStartsTheCountdownOfTimeout() throws Exception {
    open(COUNTER, "exec sh tool -- timeout -s TERM -k 0.1 100 sh job");
    awaitSignals("ready\n");
    terminal.send(CTRL_C);
    assertThat(terminal.awaitExit(Await.LIMIT)).isEqualTo(137);
  }

  @ParameterizedTest
  @CsvSource({"'', fg", "timeout 100, fg", "timeout 100, bg; wait %1"})
  @Tag("thorough")
  void ctrlZSuspendsTheWholeJobUntilItIsResumed(String wrapper, String resume) throws Exception {
    startWritersInAShell("--lease=1h -- " + wrapper);
    for (int i = 1; i <= 2; i++) {
      suspend();
      Files.delete(directory.resolve("work"));
      terminal.send(i == 1 ? "fg" : resume + "; echo $? > code");
      awaitAllWriters();
    }
    Files.delete(directory.resolve("job"));

    await(() -> read("code").equals("0\n"));
    assertThat(lock.getHolder()).isEmpty();
  }

  /** Java starts a program through a child, which the key can reach on its way. */
  @ParameterizedTest
  @CsvSource({"PATH, 3, 130", "PATH, 26, 148", "LD_LIBRARY_PATH, 3, 130", "LD_LIBRARY_PATH, 26, 148"
  })
  @Tag("thorough")
  void aKeyDuringTheStartCounts(String variable, int key, int code) throws Exception {
    pressDuringTheStart(variable, key, code, 2);
  }

  @Test
  void ctrlZDuringTheStartCountsInAnApplicationAndResumesNoOtherChild() throws Exception {
    writeTheTool(Application.class);
    pressDuringTheStart("PATH", 26, 148, 3);
    assertThat(exists("resumed")).isFalse();
  }

  /** Starts a child of its own first, which fixes the way in which Java starts programs. */
  public static final class Application {
    public static void main(String[] args) throws IOException {
      new ProcessBuilder("sh", "-c", "kill -s STOP $$; : > resumed").start();
      System.exit(Quorate.run(args));
    }
  }

  private void pressDuringTheStart(String variable, int key, int code, int children)
      throws Exception {
    open("exec sleep 100", "exec bash --norc -i");
    // The child needs many milliseconds to search these directories, and no pipe holds them all.
    terminal.send("PROMPT_COMMAND='echo $? >> code'; SLOW=$(printf '/none/%d:' {1..9000})");
    terminal.send(variable + "=$SLOW$PATH sh tool --lease=1h -- sh job");
    await(() -> read("tool.pid").endsWith("\n"));
    ProcessHandle tool =
        ProcessHandle.of(Long.parseLong(read("tool.pid").strip())).orElseThrow();
    await(() -> lock.getHolder().isPresent() && tool.children().count() == children);

    terminal.send(Character.toString(key));

    await(() -> !read("code").matches("(0\n)*"));
    assertThat(read("code")).as(terminal::output).matches("0\n(" + code + "\n)+");
  }

  /** As an editor does, which restores the terminal first. */
  @Test
  void aProgramMayHandleCtrlZBeforeItStopsItself() throws Exception {
    String handler = """
        $SIG{TSTP} = sub {
          select undef, undef, undef, 0.2; print "TSTP\\n"; $SIG{TSTP} = "DEFAULT"; kill TSTP => $$ };
        print "ready""";
    open(COUNTER.replace("print \"ready", handler), "exec bash --norc -i");
    terminal.send("sh tool --lease=1h -- sh job");
    awaitSignals("ready\n");

    suspend();

    assertThat(read("signals")).isEqualTo("ready\nTSTP\n");
    Files.delete(directory.resolve("job"));
    terminal.send("fg; echo $? > code");
    await(() -> read("code").equals("0\n"));
  }

  @Test
  void aProgramThatHandlesCtrlZAndGoesOnIsSuspendedToo() throws Exception {
    open("trap : TSTP\n" + WRITERS, "exec bash --norc -i");
    terminal.send("sh tool --lease=1h -- sh job");
    awaitAllWriters();
    suspend();
  }

  /** Both commands get the signal, and the outer one also stops the inner one. */
  @Test
  @Tag("thorough")
  void aJobUnderTwoLocksIsResumedToo() throws Exception {
    Files.writeString(directory.resolve("inner"), read("tool").replace(directory + "'", "inner'"));
    startWritersInAShell("--lease=1h -- sh inner --lease=1h --");
    for (int i = 0; i < 5; i++) {
      suspend();
      Files.delete(directory.resolve("work"));
      terminal.send("fg");
      await(() -> read("work").lines().count() > 30);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "timeout 100"})
  @Tag("thorough")
  void aSuspendedJobNeverRunsAgainOnceItsLockHasPassedOn(String wrapper) throws Exception {
    startWritersInAShell("--lease=8s -- " + wrapper);
    terminal.send(CTRL_Z);

    try (LockHandle next = lock.withAutoRenewal().acquire()) {
      assertThat(processesOfTheJob()).isEmpty();
      terminal.send("fg; echo $? > code");
      await(() -> read("code").equals("124\n"));
      assertThat(next.isHeld()).isTrue();
    }
  }

  @Test
  @Tag("thorough")
  void aResumedJobOutlastsTheLeaseInWhichItWasSuspended() throws Exception {
    startWritersInAShell("--lease=8s -- timeout 100");
    suspend();
    terminal.send("fg; echo $? > code");

    assertThat(lock.tryAcquire(Duration.ofSeconds(9))).isEmpty();

    Files.delete(directory.resolve("job"));
    await(() -> read("code").equals("0\n"));
  }

  @Test
  void aBackgroundJobThatReadsTheTerminalIsSuspendedAsAWhole() throws Exception {
    String job = "timeout 100 sh -c ': > started; sleep 100' &"
        + " until [ -e started ]; do sleep 0.05; done; read line; kill $!; exit $line";
    open(job, "exec bash --norc -i");
    terminal.send("sh tool --lease=1h -- sh job & wait $!; : > stopped");
    await(() -> exists("stopped"));
    awaitSuspendedJob();

    terminal.send("fg; echo $? > code");
    terminal.send("7");

    await(() -> read("code").equals("7\n"));
  }

  /** As under {@code ssh -t} or {@code docker run -t}, where nobody could resume the job. */
  @Test
  void ctrlZDoesNothingWithoutAShell() throws Exception {
    open(COUNTER, "exec sh tool -- sh job");
    awaitSignals("ready\n");
    terminal.send(CTRL_Z);
    await(() -> terminal.output().contains("^Z"));
    signal("USR1", "tool.pid");
    awaitSignals("ready\nUSR1\n");
  }

  @Test
  void theProgramStillIgnoresTheStopSignalsThatItsCallerIgnores() throws Exception {
    open(
        "kill -s TSTP $$; env --list-signal-handling true", "trap '' TSTP TTOU; sh tool -- sh job");
    assertThat(terminal.awaitExit(Await.LIMIT)).isZero();
    assertThat(terminal.output()).contains("TSTP", "TTOU").doesNotContain("TTIN");
  }

  private void startWritersInAShell(String arguments) throws IOException {
    open(WRITERS, "exec bash --norc -i");
    terminal.send("sh tool " + arguments + " sh job");
    awaitAllWriters();
  }

  private void awaitAllWriters() {
    await(() -> read("work").lines().distinct().count() == 3);
  }

  /** Returns when the shell reads commands again. */
  private void suspend() throws IOException {
    Files.deleteIfExists(directory.resolve("stopped"));
    terminal.send(CTRL_Z);
    terminal.send(": > stopped");
    await(() -> exists("stopped"));
    awaitSuspendedJob();
  }

  /** A shell whose child was stopped between vfork and exec waits in the state D. */
  private void awaitSuspendedJob() {
    assertThat(processesOfTheJob()).isNotEmpty();
    await(() -> processesOfTheJob().stream()
        .allMatch(process -> proc(process, "status").matches("(?s).*\nState:\t[TD].*")));
  }

  private void awaitSignals(String expected) {
    await(() -> read("signals").length() >= expected.length());
    assertThat(read("signals")).isEqualTo(expected);
  }

  private void signal(String name, String fileWithId) throws Exception {
    String pid = read(fileWithId).strip();
    assertThat(ProcessHandle.of(terminal.pid()).orElseThrow().descendants())
        .anyMatch(process -> process.pid() == Long.parseLong(pid));
    ChildProcess.run(new ProcessBuilder("sh", "-c", "kill -s $0 $1", name, pid), Await.LIMIT);
  }

  /** Runs a line of bash on a new terminal, in which no signal is ignored. */
  private void open(String job, String line) throws IOException {
    Files.writeString(directory.resolve("job"), job);
    ProcessBuilder command =
        new ProcessBuilder("env", "--default-signal", "script", "-qefc", line, "/dev/null");
    command.environment().put("SHELL", "/bin/bash");
    command.environment().put("HISTFILE", "/dev/null");
    command.environment().put("TEST_DIRECTORY", directory.toString());
    terminal =
        ChildProcess.start(command.directory(directory.toFile()), directory.resolve("screen"));
  }

  /** Returns the living processes that have both a token and this test's variable. */
  private List<ProcessHandle> processesOfTheJob() {
    return ProcessHandle.allProcesses()
        .filter(process -> {
          String variables = proc(process, "environ");
          return variables.contains("TEST_DIRECTORY=" + directory + "\0")
              && variables.contains("QUORATE_FENCING_TOKEN=");
        })
        .toList();
  }

  private static String proc(ProcessHandle process, String file) {
    return textOf(Path.of("/proc/" + process.pid(), file));
  }

  private String read(String file) {
    return textOf(directory.resolve(file));
  }

  private static String textOf(Path file) {
    try {
      return Files.readString(file, ISO_8859_1);
    } catch (IOException absent) {
      return "";
    }
  }

  private boolean exists(String file) {
    return Files.exists(directory.resolve(file));
  }

  private void await(Callable<Boolean> condition) {
    Await.until(terminal::output, condition);
  }
}
