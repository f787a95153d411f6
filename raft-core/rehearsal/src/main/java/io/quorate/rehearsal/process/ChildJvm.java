// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.process;

import io.quorate.rehearsal.driver.Driver;
import io.quorate.rehearsal.driver.Pulse;
import io.quorate.rehearsal.driver.Request;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.runtime.worker.StackSize;
import io.quorate.text.Printable;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The process of a {@link Driver}, and the connection to it. Ends it if it makes no progress. */
final class ChildJvm implements AutoCloseable {
  /** The arguments of a request. */
  interface Writer {
    void write(DataOutputStream out) throws IOException;
  }

  /** The values of an answer. */
  interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  private static final int BUFFER_BYTES = 1 << 16;
  private static final int OUTPUT_CHARS = 2000;
  private static final long MONITOR_MILLIS = 100;
  private static final long LAST_WORDS_MILLIS = 2000;

  /** The start of a JVM is not the release's work, and is slow on a busy machine. */
  private static final Duration START_TIME = Duration.ofMinutes(1);

  private final String name;
  private final Path pulse;
  private final Process process;
  private final Thread outputReader;
  private final SocketChannel socket;
  private final DataInputStream in;
  private final DataOutputStream out;

  /** Time without progress that the present request may take; null between requests. */
  private volatile @Nullable Duration limit = START_TIME;

  private volatile @Nullable Duration exceeded;

  /** The end of what the JVM has printed. */
  private volatile String output = "";

  ChildJvm(String name, LaunchOptions launch, int hashes, Workspace workspace) throws IOException {
    this.name = name;
    Path home = workspace.whileOpen(
        () -> Files.createDirectory(workspace.directory().resolve("jvm" + hashes)));
    this.pulse = home.resolve("pulse");
    Pulse.create(pulse);
    List<String> command = workspace.whileOpen(() -> command(launch, home));
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      Path address = bind(server, home.resolve("socket"));
      try {
        command.addAll(List.of(
            address.toString(),
            pulse.toString(),
            String.valueOf(hashes),
            workspace.directory().toString()));
        process = workspace.start(new ProcessBuilder(command)
            .directory(home.resolve("work").toFile())
            .redirectErrorStream(true));
        outputReader = daemon("rehearsal-output", this::readOutput);
        daemon("rehearsal-watch", () -> monitor(server));
        socket = accept(server);
      } finally {
        Files.deleteIfExists(address);
      }
    }
    limit = null;
    in =
        new DataInputStream(new BufferedInputStream(Channels.newInputStream(socket), BUFFER_BYTES));
    out = new DataOutputStream(
        new BufferedOutputStream(Channels.newOutputStream(socket), BUFFER_BYTES));
  }

  private static List<String> command(LaunchOptions launch, Path home) throws IOException {
    Path bin = launch.javaHome().toAbsolutePath().resolve("bin");
    if (!Files.isDirectory(bin)) {
      throw new IllegalArgumentException(launch.javaHome() + " is not the home of a JDK");
    }
    // A class path can be too long for a command line.
    Path arguments = Files.writeString(
        home.resolve("arguments"),
        "-cp \"" + ClassPath.of(launch.classPath(), home).replaceAll("[\\\\\"]", "\\\\$0") + "\"",
        Charset.forName(System.getProperty("native.encoding", "UTF-8")));
    List<String> command = new ArrayList<>(List.of(
        bin.resolve("java").toString(),
        // A JVM that is killed leaves its file with counters behind.
        "-XX:-UsePerfData",
        "-Xss" + StackSize.OF_STATE_MACHINES,
        "-Djava.io.tmpdir=" + Files.createDirectory(home.resolve("work"))));
    command.addAll(launch.options());
    command.addAll(List.of("@" + arguments, Driver.class.getName()));
    return command;
  }

  private static Path bind(ServerSocketChannel server, Path preferred) throws IOException {
    try {
      server.bind(UnixDomainSocketAddress.of(preferred));
    } catch (SocketException _) {
      server.bind(null); // The path of a socket has at most about 100 bytes.
    }
    return ((UnixDomainSocketAddress) server.getLocalAddress()).getPath();
  }

  private SocketChannel accept(ServerSocketChannel server) throws IOException {
    try {
      return server.accept();
    } catch (IOException _) {
      throw lost("at the start of its JVM");
    }
  }

  private static Thread daemon(String threadName, Runnable work) {
    Thread thread = new Thread(work, threadName);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private void readOutput() {
    char[] piece = new char[OUTPUT_CHARS];
    try (var reader = process.inputReader()) {
      for (int read = reader.read(piece); read >= 0; read = reader.read(piece)) {
        String all = output + new String(piece, 0, read);
        output = all.substring(Math.max(0, all.length() - OUTPUT_CHARS));
      }
    } catch (IOException _) {
      // The process has ended.
    }
  }

  private void monitor(ServerSocketChannel server) {
    try (server) {
      Pulse.Reading last = null;
      // Rounds are counted instead of time, so that a suspended machine is no hanging release.
      long quietMillis = 0;
      while (!process.waitFor(MONITOR_MILLIS, TimeUnit.MILLISECONDS)) {
        Duration allowed = limit;
        Pulse.Reading now = Pulse.read(pulse);
        quietMillis = allowed != null && now.equals(last) ? quietMillis + MONITOR_MILLIS : 0;
        last = now;
        if (allowed != null && Duration.ofMillis(quietMillis).compareTo(allowed) > 0) {
          exceeded = allowed;
          process.getOutputStream().write(0);
          process.getOutputStream().flush();
          process.waitFor(LAST_WORDS_MILLIS, TimeUnit.MILLISECONDS);
          Workspace.kill(process);
        }
      }
    } catch (IOException | InterruptedException _) {
      Workspace.kill(process);
    }
  }

  /** Sends a request, and waits for its answer as long as the release makes progress. */
  <T> T call(Request request, Slot slot, Duration stallTimeout, Writer arguments, Reader<T> answer)
      throws IOException {
    String failure;
    boolean isStart = request == Request.START && stallTimeout.compareTo(START_TIME) < 0;
    limit = isStart ? START_TIME : stallTimeout;
    try {
      out.writeUTF(request.name());
      out.writeUTF(slot.name());
      arguments.write(out);
      out.flush();
      if (in.readBoolean()) {
        return answer.read(in);
      }
      failure = in.readUTF();
    } catch (IOException _) {
      throw lost(activity(request));
    } finally {
      limit = null;
    }
    throw new ReleaseFailure(
        name + " fails " + activity(request) + ": " + Printable.line(failure),
        Pulse.read(pulse).index());
  }

  private static String activity(Request request) {
    return switch (request) {
      case START, OPEN -> "at its start";
      case RESTORE -> "in restore()";
      case SNAPSHOT -> "in snapshot()";
      case DIGEST -> "in digest()";
      case LOAD, APPLY -> "while it applies the entry";
      case DESCRIBE -> "while it describes a command";
      case RECODE, READ, VARIANTS, DECODE -> "in its codec";
      case VALIDATE -> "in validate()";
      case CLOSE -> "while it closes its state machine";
    };
  }

  private IOException lost(String activity) throws IOException {
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (!process.waitFor(LAST_WORDS_MILLIS, TimeUnit.MILLISECONDS)) {
        Workspace.kill(process);
      }
      int code = process.waitFor();
      outputReader.join(LAST_WORDS_MILLIS);
      Duration waited = exceeded;
      String printed = Printable.lines(output).strip();
      return new ReleaseFailure(
          name
              + (waited == null
                  ? " ends with exit code " + code
                  : " makes no progress for " + waited.toMillis() + " ms")
              + " " + activity
              + (printed.isEmpty()
                  ? ""
                  : ". Its last output:\n" + printed.indent(4).stripTrailing()),
          Pulse.read(pulse).index());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new InterruptedIOException("the rehearsal was interrupted");
    }
  }

  @Override
  public void close() throws IOException {
    // First the kill, which finds the descendants only while the process lives.
    try (socket) {
      if (process.isAlive()) {
        Workspace.kill(process);
      }
    }
  }
}
