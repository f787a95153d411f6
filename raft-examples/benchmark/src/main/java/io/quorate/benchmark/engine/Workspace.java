// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import io.quorate.examples.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A temporary directory for the data of servers. The servers are stopped and the directory is
 * deleted when it is closed, and when this JVM receives a signal to end.
 */
public final class Workspace implements AutoCloseable {
  /** The start of a server. */
  public interface Start {
    void run() throws IOException;
  }

  private final Path directory;
  private final Runnable stopServers;
  private boolean isClosed;

  /** Creates the directory inside an existing parent. */
  public Workspace(Path parent, Runnable stopServers) throws IOException {
    this.directory = Files.createTempDirectory(parent.toAbsolutePath(), "quorate-bench-");
    this.stopServers = stopServers;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "close"));
  }

  public Path directory() {
    return directory;
  }

  /** Holds the lock during a start, so that the shutdown hook misses no server. */
  public synchronized void start(Start server) throws IOException {
    requireOpen();
    server.run();
  }

  /** Fails if the servers were stopped, for example after a signal. */
  public synchronized void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("the benchmark was stopped");
    }
  }

  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      stopServers.run();
      try {
        Directories.delete(directory);
      } catch (IOException e) {
        System.err.println("cannot delete " + directory + ": " + e);
      }
    }
  }
}
