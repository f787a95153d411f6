// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.fixtures.Jvm;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** The process of a server, from its start to its end. */
public final class ServerProcess {
  /** Additional time for an answer. It is long because the machine may be busy. */
  private static final Duration TOLERANCE = Duration.ofSeconds(10);

  /** Answer to a request whose server was killed. An embedded client would be gone too. */
  static final String ENDED = "unknown the process ended";

  /** Answer to a request for a server that does not run. */
  static final String HAS_ENDED = "refused the process has ended";

  /**
   * The program of a process. It speaks the protocol of {@link ServerMain}.
   *
   * @param main class with the {@code main} method
   * @param toAnswer time after which a request without an answer is a problem
   * @param toClose time after which a process that does not close is a problem
   */
  public record Program(Class<?> main, Duration toAnswer, Duration toClose) {}

  private static final Program TORTURE = new Program(
      ServerMain.class, Settings.LONGEST_REQUEST.plus(TOLERANCE), Duration.ofSeconds(40));

  private record Request(String text, CompletableFuture<String> answer, long sentNanos) {}

  private final Program program;
  private final String name;
  private final Report report;
  private final Process process;
  private final BufferedWriter input;
  private final Map<Long, Request> open = new HashMap<>();
  private final CompletableFuture<Void> outputEnded = new CompletableFuture<>();
  private long lastRequest;
  /** Time of the last start or the end of the last pause. */
  private long resumedNanos = Long.MAX_VALUE;

  private boolean mayEnd;
  private boolean closing;
  private boolean ended;

  /** Starts a process of {@link ServerMain}. */
  ServerProcess(String name, List<String> arguments, Path log, IntConsumer port, Report report)
      throws IOException {
    this(TORTURE, name, arguments, log, port, report);
  }

  /**
   * Starts a process with a heap of 256 MB.
   *
   * @param log file for the error output of the process
   * @param port receives the port of the server when it listens
   */
  public ServerProcess(
      Program program,
      String name,
      List<String> arguments,
      Path log,
      IntConsumer port,
      Report report)
      throws IOException {
    this.program = program;
    this.name = name;
    this.report = report;
    Jvm jvm = Jvm.quick(
        "-ea",
        "-Xmx256m",
        "--enable-native-access=ALL-UNNAMED",
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
        "-Dorg.slf4j.simpleLogger.log.io.quorate.runtime.EventLog=info");
    process = jvm.running(program.main, arguments.toArray())
        .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start();
    input = process.outputWriter();
    Thread reader = new Thread(() -> read(port), "output of " + name);
    reader.setDaemon(true);
    reader.start();
  }

  private void read(IntConsumer port) {
    String reason = "the process gave no reason";
    try (BufferedReader output = process.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        String[] words = line.split(" ", 2);
        switch (words[0]) {
          case "port" -> {
            resumed();
            port.accept(Integer.parseInt(words[1]));
          }
          case "forced" -> report.forced(words[1]);
          case "stopped" -> reason = words[1];
          default -> answer(Long.parseLong(words[0]), words[1]);
        }
      }
    } catch (IOException e) {
      reason = e.toString();
    } finally {
      outputEnded.complete(null);
    }
    end(reason);
  }

  /** Runs an action once the process has ended and can no longer report its port. */
  CompletableFuture<Void> afterEnd(Runnable action) {
    return outputEnded.thenRun(action);
  }

  private void answer(long number, String answer) {
    Request request;
    synchronized (this) {
      request = open.remove(number);
      if (request != null) {
        reportIfLate(request);
      }
    }
    if (request != null) {
      request.answer.complete(answer);
    }
  }

  /** Reports a request that has waited too long. The time of starts and pauses does not count. */
  private void reportIfLate(Request request) {
    long nanos = System.nanoTime() - Math.max(request.sentNanos, resumedNanos);
    boolean hasDeadline = !request.text.startsWith("change");
    if (hasDeadline && nanos > program.toAnswer.toNanos()) {
      report.problem(name + " did not answer for " + nanos / 1_000_000 + " ms: " + request.text);
    }
  }

  private void end(String reason) {
    List<Request> lost;
    synchronized (this) {
      ended = true;
      lost = List.copyOf(open.values());
      open.clear();
      if (!mayEnd) {
        report.problem(name + " stopped unexpectedly: " + reason);
      }
    }
    lost.forEach(request -> request.answer.complete(ENDED));
  }

  /** Sends a request. The answer is {@code unknown} if the process ends first. */
  public CompletableFuture<String> ask(String text) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    synchronized (this) {
      if (closing || ended) {
        return CompletableFuture.completedFuture(HAS_ENDED);
      }
      long number = ++lastRequest;
      open.put(number, new Request(text, answer, System.nanoTime()));
      try {
        input.write(number + " " + text + "\n");
        input.flush();
      } catch (IOException _) {
        return answer; // The process has ended. The reader thread completes the answer.
      }
    }
    return answer;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Allows the process to end because of a fault. */
  synchronized void mayEnd() {
    mayEnd = true;
  }

  /** Sends SIGKILL without waiting, so that several processes can end at the same time. */
  public void beginKill() {
    mayEnd();
    process.destroyForcibly();
  }

  public void kill() throws InterruptedException {
    beginKill();
    process.waitFor();
  }

  /** Closes the node and waits for the end of the process. */
  public void stop() throws InterruptedException {
    synchronized (this) {
      mayEnd = true;
      closing = true;
      try {
        input.close();
      } catch (IOException e) {
        report.note(name + " has ended before it was closed: " + e.getMessage());
      }
    }
    if (!process.waitFor(program.toClose.toSeconds(), TimeUnit.SECONDS)) {
      report.problem(name + " did not close within " + program.toClose.toSeconds() + " s");
      kill();
    }
  }

  /**
   * Pauses the process for this time with SIGSTOP and SIGCONT. A shell sends both signals, so that
   * the process continues even if the test ends during the pause.
   */
  CompletableFuture<Void> pause(long millis) throws IOException {
    String script = "kill -STOP $0; sleep $1; kill -CONT $0";
    return new ProcessBuilder("sh", "-c", script, "" + process.pid(), "" + millis / 1e3)
        .start()
        .onExit()
        .thenAccept(shell -> resumed());
  }

  /** Sends SIGSTOP. SIGCONT follows when the result is closed or the test's process ends. */
  Closeable pause() throws IOException {
    String script = "kill -STOP $0 || exit; echo; read line; kill -CONT $0";
    Process shell = new ProcessBuilder("sh", "-c", script, "" + process.pid()).start();
    if (shell.getInputStream().read() < 0) {
      throw new IOException("cannot pause " + name);
    }
    return () -> {
      shell.getOutputStream().close();
      shell.onExit().join();
      resumed();
    };
  }

  private synchronized void resumed() {
    resumedNanos = System.nanoTime();
  }

  /** Reports requests that have waited too long for an answer. */
  synchronized void reportLateRequests() {
    open.values().forEach(this::reportIfLate);
  }
}
