// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A loopback proxy that delays each direction by half a round trip. It loses nothing and ends TCP
 * on both sides, so it hides the windows of TCP. A connection ends when either side closes it.
 */
public final class DelayingLink implements Closeable {
  private static final int PIECE_BYTES = 1 << 16;
  private static final int MAX_PIECES = 1024;

  /** The bytes of one read. No bytes stand for the end of the connection. */
  @SuppressWarnings("ArrayRecordComponent") // Pieces are never compared.
  private record Piece(long dueNanos, byte[] bytes) {}

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private final ServerSocket listener;
  private final long delayNanos;
  private final AtomicLong receivedBytes = new AtomicLong();

  public DelayingLink(int port, int targetPort, Duration roundTrip) throws IOException {
    listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    delayNanos = roundTrip.toNanos() / 2;
    start(() -> {
      while (!listener.isClosed()) {
        connect(listener.accept(), targetPort);
      }
    });
  }

  int port() {
    return listener.getLocalPort();
  }

  long receivedBytes() {
    return receivedBytes.get();
  }

  private void connect(Socket source, int targetPort) throws IOException {
    try {
      Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
      pass(source, target);
      pass(target, source);
    } catch (IOException e) {
      source.close(); // The server does not listen yet, and its peer connects again.
    }
  }

  private void pass(Socket from, Socket to) throws IOException {
    to.setTcpNoDelay(true);
    BlockingQueue<Piece> pieces = new ArrayBlockingQueue<>(MAX_PIECES);
    start(() -> receive(from, pieces));
    start(() -> {
      try (from;
          to) {
        for (Piece piece = pieces.take(); piece.bytes().length > 0; piece = pieces.take()) {
          while (piece.dueNanos() - System.nanoTime() > 0) {
            LockSupport.parkNanos(piece.dueNanos() - System.nanoTime());
          }
          to.getOutputStream().write(piece.bytes());
        }
      } finally {
        pieces.clear(); // The receiver may wait for room.
      }
    });
  }

  private void receive(Socket from, BlockingQueue<Piece> pieces)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[PIECE_BYTES];
    try {
      var in = from.getInputStream();
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        receivedBytes.addAndGet(read);
        pieces.put(new Piece(System.nanoTime() + delayNanos, Arrays.copyOf(buffer, read)));
      }
    } finally {
      pieces.put(new Piece(0, new byte[0]));
    }
  }

  private static void start(Task task) {
    Thread thread = new Thread(() -> {
      try {
        task.run();
      } catch (IOException | InterruptedException e) {
        // The link or one of its connections is closed.
      }
    });
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
