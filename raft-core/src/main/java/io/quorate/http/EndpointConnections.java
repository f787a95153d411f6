// SPDX-License-Identifier: Apache-2.0
package io.quorate.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * The connections of a {@code HealthEndpoint}. Each one carries a single request.
 *
 * <p>If too many are open, a new connection takes the place of the oldest one. So callers that send
 * only half a request cannot keep others out. Otherwise Kubernetes would get no answer, and restart
 * a server that is well.
 *
 * <p>The JDK's {@code HttpServer} cannot do that. Each half-sent request blocks one of its threads,
 * and its limits on connections and times are properties of the whole JVM, and off by default.
 */
public final class EndpointConnections implements AutoCloseable {
  private static final int MAX_OPEN = 16;
  private static final int MAX_REQUEST_CHARS = 8_000;
  private static final Duration MAX_SILENCE = Duration.ofSeconds(2);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ServerSocket listener = new ServerSocket();
  private final Function<String, byte[]> answer;

  /** Open connections and the tasks that serve them, the oldest one first. Guarded by itself. */
  private final SequencedMap<Socket, Runnable> open = new LinkedHashMap<>();

  private final ThreadPoolExecutor threads;

  /** One thread that always serves the same queue, for a process at its limit of threads. */
  private final ThreadPoolExecutor reserve;

  /**
   * Listens on this address.
   *
   * @param answer returns the answer to a request, which begins with this line
   */
  public EndpointConnections(InetSocketAddress address, Function<String, byte[]> answer)
      throws IOException {
    this.answer = answer;
    ThreadFactory factory = task -> {
      Thread thread = new Thread(task, "quorate-health");
      thread.setDaemon(true);
      return thread;
    };
    threads = new ThreadPoolExecutor(
        MAX_OPEN,
        MAX_OPEN,
        MAX_SILENCE.toNanos(),
        TimeUnit.NANOSECONDS,
        new ArrayBlockingQueue<>(MAX_OPEN),
        factory);
    threads.allowCoreThreadTimeOut(true);
    reserve = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, threads.getQueue(), factory);
    try {
      listener.bind(address);
      reserve.prestartCoreThread();
      factory.newThread(this::acceptAll).start();
    } catch (IOException | RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  private void acceptAll() {
    while (!listener.isClosed()) {
      try {
        accept(listener.accept());
      } catch (Throwable _) {
        // The endpoint is closed, or the process has no file or memory left.
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private void accept(Socket connection) throws IOException {
    Runnable task = () -> serve(connection);
    synchronized (open) {
      if (open.size() >= MAX_OPEN) {
        Socket oldest = open.firstEntry().getKey();
        // Tasks of closed connections would fill the queue while the threads are slow.
        threads.remove(open.remove(oldest));
        oldest.close();
      }
      open.put(connection, task);
    }
    try {
      threads.execute(task);
    } catch (RejectedExecutionException _) {
      // The endpoint is closed.
      end(connection);
    } catch (OutOfMemoryError _) {
      reserve.execute(task);
    }
  }

  private void serve(Socket connection) {
    try {
      connection.setSoTimeout((int) MAX_SILENCE.toMillis());
      connection.getOutputStream().write(answer.apply(firstLine(connection.getInputStream())));
    } catch (IOException _) {
      // The caller has gone, was too slow, or has sent something else.
    } finally {
      end(connection);
    }
  }

  /** Reads a request up to the empty line at its end, and returns its first line. */
  private static String firstLine(InputStream in) throws IOException {
    StringBuilder request = new StringBuilder();
    while (request.length() < MAX_REQUEST_CHARS) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("the request has no end");
      } else if (next != '\r') {
        request.append((char) next);
      }
      if (request.indexOf("\n\n", request.length() - 2) >= 0) {
        return request.substring(0, request.indexOf("\n"));
      }
    }
    throw new IOException("the request is too long");
  }

  private void end(Socket connection) {
    synchronized (open) {
      open.remove(connection);
    }
    try {
      connection.close();
    } catch (IOException _) {
      // The caller has gone.
    }
  }

  /** Closes all connections. A second call has no effect. */
  @Override
  public void close() {
    threads.shutdownNow();
    reserve.shutdownNow();
    try {
      listener.close();
      synchronized (open) {
        for (Socket connection : open.keySet()) {
          connection.close();
        }
      }
    } catch (IOException _) {
      // Nobody uses the connections any more.
    }
  }
}
