// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A proxy that forwards connections to a server and cuts some of them. It cuts a connection that
 * has carried a certain number of bytes, until the planned number of cuts is reached.
 */
public final class CuttingProxy implements AutoCloseable {
  private final ServerSocket listener;
  private final int targetPort;
  private final int plannedCuts;
  private final long bytesPerConnection;
  private final AtomicLong forwardedBytes = new AtomicLong();
  private final AtomicInteger cutsLeft;

  /**
   * Starts the proxy.
   *
   * @param targetPort port of the server on this machine
   * @param cuts number of planned cuts
   * @param bytes expected number of bytes, over which the cuts are distributed
   */
  public CuttingProxy(int targetPort, int cuts, long bytes) throws IOException {
    this.targetPort = targetPort;
    this.plannedCuts = cuts;
    this.cutsLeft = new AtomicInteger(cuts);
    this.bytesPerConnection = bytes / (cuts + 1);
    this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    thread(this::accept);
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Returns the number of bytes that the proxy has sent to the server. */
  public long forwardedBytes() {
    return forwardedBytes.get();
  }

  /** Returns the number of connections that the proxy has cut. */
  public int cuts() {
    return plannedCuts - cutsLeft.get();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket source = listener.accept();
        Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
        source.setTcpNoDelay(true);
        target.setTcpNoDelay(true);
        thread(() -> pass(source, target, true));
        thread(() -> pass(target, source, false));
      } catch (IOException e) {
        // The proxy is closed, or the server does not listen yet. The client connects again.
      }
    }
  }

  private void pass(Socket from, Socket to, boolean toServer) {
    byte[] buffer = new byte[1 << 16];
    long carried = 0;
    try (from;
        to;
        InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        out.write(buffer, 0, read);
        if (toServer) {
          forwardedBytes.addAndGet(read);
          carried += read;
          if (carried >= bytesPerConnection && cutsLeft.get() > 0) {
            cutsLeft.decrementAndGet();
            return;
          }
        }
      }
    } catch (IOException e) {
      // One side has closed its connection. The proxy closes the other one.
    }
  }

  private static void thread(Runnable task) {
    Thread thread = new Thread(task, "proxy");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
