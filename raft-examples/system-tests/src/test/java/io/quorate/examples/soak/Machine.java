// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import io.quorate.examples.torture.Outcome;
import io.quorate.examples.torture.Report;
import io.quorate.examples.torture.ServerProcess;
import io.quorate.examples.torture.SmallDisk;
import io.quorate.fixtures.proxy.TcpProxy;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The machine of one server: its process, its disk, and the link on which the others reach it. Any
 * thread may send requests, but only one may start and stop the process.
 *
 * <p>For root, the disk is a file system of {@link #DISK_BYTES}. Other users get a directory. The
 * server then does not know the limit, and its files must stay below it nevertheless.
 */
final class Machine implements AutoCloseable {
  static final long DISK_BYTES = 1 << 30;

  /** Time after which something counts as hanging, however busy the machine is. */
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** Bandwidth of each connection on a slow link, which is less than the writes need. */
  private static final long SLOW_BYTES_PER_SECOND = 512 << 10;

  private static final ServerProcess.Program PROGRAM =
      new ServerProcess.Program(SoakMain.class, TIMEOUT, TIMEOUT);

  private final String name;
  private final Path directory;
  private final Report report;
  private final Optional<SmallDisk> disk;
  private final TcpProxy link;
  private volatile boolean isSlow;
  private volatile CompletableFuture<?> groupsStarted = new CompletableFuture<>();
  private volatile @Nullable ServerProcess process;

  /** Creates a machine whose data and log file are in this directory. */
  Machine(String name, Path parent, Report report) throws IOException, InterruptedException {
    this.name = name;
    this.directory = parent.resolve(name);
    this.report = report;
    link = TcpProxy.to().tap(Throttle::new);
    disk = SmallDisk.mount(directory, DISK_BYTES);
  }

  /** Delays the thread that forwards a connection. */
  private final class Throttle extends OutputStream {
    @Override
    public void write(int value) {
      write(new byte[1], 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      if (isSlow) {
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(length) / SLOW_BYTES_PER_SECOND);
      }
    }
  }

  /** Starts the process. Its first request is the list of the groups to run. */
  void start(List<Machine> all, String groups) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(name, data().toString()));
    all.forEach(machine -> arguments.add(machine.name + "=" + machine.link.address()));
    Path log = directory.resolveSibling(name + ".log");
    process = new ServerProcess(PROGRAM, name, arguments, log, link::target, report);
    report.note(name + " starts");
    groupsStarted =
        send(groups).thenAccept(answer -> report.note(name + " has its groups: " + answer));
  }

  /** Kills the process like {@code kill -9}. */
  void kill() throws InterruptedException {
    ServerProcess ending = takeProcess();
    if (ending != null) {
      ending.kill();
    }
  }

  /** Closes the server and waits for the end of its process. */
  void stop() throws InterruptedException {
    ServerProcess ending = takeProcess();
    if (ending != null) {
      ending.stop();
    }
  }

  private @Nullable ServerProcess takeProcess() {
    ServerProcess taken = process;
    process = null;
    groupsStarted = new CompletableFuture<>();
    // Another program may get the port.
    link.target();
    return taken;
  }

  boolean isUp() {
    return process != null;
  }

  /** Returns whether the process reads requests. It does not while it starts its groups. */
  boolean isReady() {
    return groupsStarted.isDone();
  }

  void setSlow(boolean now) {
    isSlow = now;
  }

  /** Sends a request to {@link SoakMain}. The future always gets an answer. */
  CompletableFuture<String> send(String request) {
    ServerProcess current = process;
    return current == null
        ? CompletableFuture.completedFuture("refused the server is down")
        : current
            .ask(request)
            .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .exceptionally(timeout -> {
              report.problem(name + " does not answer: " + request);
              return "unknown no answer";
            });
  }

  /** Returns the result of a request, or nothing if the request fails. */
  Optional<String> ask(String request) {
    return resultOf(send(request).join());
  }

  /** Returns the result in an answer, or nothing if the request has failed. */
  static Optional<String> resultOf(String answer) {
    return Outcome.of(answer) == Outcome.OK
        ? Optional.of(answer.substring("ok ".length()))
        : Optional.empty();
  }

  boolean hasOwnFileSystem() {
    return disk.isPresent();
  }

  /** Returns the file system of a machine that has its own. */
  SmallDisk disk() {
    return disk.orElseThrow();
  }

  Path data() {
    return directory.resolve("data");
  }

  /** Returns the size of all files, which the server may change meanwhile. */
  long diskBytes() {
    return bytesOf(data().toFile());
  }

  private static long bytesOf(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : List.of(children).stream().mapToLong(Machine::bytesOf).sum();
  }

  @Override
  public void close() throws IOException {
    try (link) {
      kill();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      if (disk.isPresent()) {
        disk.get().close();
      }
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
