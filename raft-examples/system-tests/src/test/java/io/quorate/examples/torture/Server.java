// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static java.util.Objects.requireNonNull;

import io.quorate.examples.Directories;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server that can be stopped and started again. Its name stays the same. Thread-safe. */
final class Server {
  private final String name;
  private final Path directory;
  private final Path log;
  private final Report report;
  private final Network network;
  private final String clientAddress;

  private String founders;
  private Settings settings;
  private boolean hasFullDisk;
  private long clockErrorMillis;
  private volatile @Nullable ServerProcess process;

  /** Completes when the last process has ended, and the links to it refuse connections. */
  private CompletableFuture<Void> linksRefuse = CompletableFuture.completedFuture(null);

  /**
   * Creates a server that does not run yet.
   *
   * @param parent directory for the data and the log file of the server
   * @param founders names of the first members with commas between them, or {@link ServerMain#JOIN}
   */
  Server(
      String name, Path parent, Network network, String founders, Settings settings, Report report)
      throws IOException {
    this.name = name;
    this.directory = parent.resolve(name).resolve("data");
    this.log = parent.resolve(name + ".log");
    this.network = network;
    this.founders = founders;
    this.settings = settings;
    this.report = report;
    clientAddress = LoopbackPorts.reserveAddress();
  }

  /** Returns the address for remote clients. It stays the same. */
  String clientAddress() {
    return clientAddress;
  }

  String name() {
    return name;
  }

  /** Returns the links from the other servers to this one. */
  List<TcpProxy> incoming() {
    return network.to(name);
  }

  /** Returns the links from this server to the others. */
  List<TcpProxy> outgoing() {
    return List.copyOf(network.from(name).values());
  }

  /** Returns the links in both directions. */
  List<TcpProxy> links() {
    return Stream.of(outgoing(), incoming()).flatMap(List::stream).toList();
  }

  /** Starts the server if it does not run. */
  synchronized void start() throws IOException {
    if (isRunning()) {
      return;
    }
    linksRefuse.join();
    List<String> arguments = new ArrayList<>(List.of(
        name,
        directory.toString(),
        settings.toString(),
        founders,
        clientAddress,
        "" + clockErrorMillis));
    network.from(name).forEach((peer, link) -> arguments.add(peer + "=" + link.address()));
    ServerProcess started = new ServerProcess(name, arguments, log, this::setPort, report);
    process = started;
    linksRefuse =
        started.afterEnd(() -> incoming().forEach(link -> link.target().stopListening()));
    if (hasFullDisk) {
      started.mayEnd();
    }
  }

  private void setPort(int port) {
    for (TcpProxy link : incoming()) {
      link.target(port);
      try {
        link.resumeListening();
      } catch (IOException e) {
        report.problem("a link to " + name + " cannot listen: " + e);
      }
    }
  }

  boolean isRunning() {
    ServerProcess current = process;
    return current != null && current.isAlive();
  }

  /** Sends a request to {@link ServerMain} and returns its answer. */
  CompletableFuture<String> ask(String request) {
    ServerProcess current = process;
    return current == null
        ? CompletableFuture.completedFuture("refused the server was never started")
        : current.ask(request);
  }

  /** Sends a request to the {@link StructureRequests} of the server and returns its answer. */
  CompletableFuture<String> askStructures(String request) {
    return ask("structures " + request);
  }

  /** Kills the process like {@code kill -9}. */
  synchronized void kill() throws InterruptedException {
    if (process != null) {
      process.kill();
      linksRefuse.join();
    }
  }

  /** Stops the server and starts it again with other settings. */
  synchronized void restart(Settings next) throws IOException, InterruptedException {
    if (process != null) {
      process.stop();
    }
    settings = next;
    start();
  }

  /** Kills the server, deletes its data, and starts a new server that waits to be added. */
  synchronized void replaceDisk() throws IOException, InterruptedException {
    kill();
    founders = ServerMain.JOIN;
    Directories.delete(directory);
    start();
  }

  /** Pauses the process for this time. */
  synchronized CompletableFuture<Void> pause(long millis) throws IOException {
    return process == null || !process.isAlive()
        ? CompletableFuture.completedFuture(null)
        : process.pause(millis);
  }

  /** Pauses the process until the result is closed. */
  synchronized Closeable pause() throws IOException {
    return requireNonNull(process, "the server was never started").pause();
  }

  /** Sends a request and ignores the answer. */
  void tell(String text) {
    var _ = ask(text);
  }

  /** Lets the wall clock of the server jump. The clock keeps its error after a restart. */
  synchronized void moveClock(long millis) {
    clockErrorMillis += millis;
    tell("clock " + clockErrorMillis);
  }

  /** Makes the next write fail. The server then stops. */
  synchronized void failDisk() {
    if (process != null) {
      process.mayEnd();
      tell("disk fail");
    }
  }

  /** Sets whether the disk is full. With a full disk, the server may stop and may fail to start. */
  synchronized void setFullDisk(boolean isFull) {
    hasFullDisk = isFull;
    if (isFull && process != null) {
      process.mayEnd();
    }
  }

  /** Reports requests that have waited too long for an answer. */
  void reportLateRequests() {
    ServerProcess current = process;
    if (current != null) {
      current.reportLateRequests();
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
