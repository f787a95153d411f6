// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.libraries;

import io.netty.util.NetUtil;
import io.quorate.RaftException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Keeps Netty from holding on to an application that was undeployed.
 *
 * <p>Netty leaves thread-local values in the threads that call it. Its static fields keep the stack
 * of its first caller. On a thread of an application server, each of them would keep the
 * application's class loader alive. So a short-lived thread makes these calls.
 */
public final class ClassLoaderLeakGuard {
  private static final String FLIGHT_EVENTS = "io.netty.jfr.enabled";

  private static volatile boolean isNettyInitialized;

  private ClassLoaderLeakGuard() {}

  /** The start of a transport or a client. */
  @FunctionalInterface
  public interface Start<T> {
    T run() throws IOException;
  }

  /** Runs a start on a new thread, and waits for it even if the caller is interrupted. */
  static <T> T run(Start<T> start) throws IOException {
    FutureTask<T> task = new FutureTask<>(() -> {
      initializeNetty();
      return start.run();
    });
    Thread thread = new Thread(task, "quorate-start");
    thread.setDaemon(true);
    thread.start();
    boolean interrupted = false;
    try {
      while (true) {
        try {
          thread.join();
          task.cancel(false); // Only if the thread has died before it ran the task.
          return task.get();
        } catch (InterruptedException _) {
          interrupted = true;
        }
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException unchecked) {
        throw RaftException.forCaller(unchecked);
      }
      if (e.getCause() instanceof Error error) {
        throw RaftException.forCaller(error);
      }
      throw e.getCause() instanceof IOException failure
          ? RaftException.forCaller(failure)
          : new IOException(e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns whether Netty accepts this text as an IPv6 address. Any thread may ask. */
  public static boolean isIpV6Address(String text) {
    try {
      return isNettyInitialized
          ? NetUtil.isValidIpV6Address(text)
          : run(() -> NetUtil.isValidIpV6Address(text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Lets Netty read its settings. For its events, Netty gives the flight recorder a listener that
   * nobody can remove, and that keeps Netty's class loader alive. So they are switched off if that
   * loader may be discarded, unless the user has decided otherwise.
   */
  private static synchronized void initializeNetty() throws ClassNotFoundException {
    if (isNettyInitialized) {
      return;
    }
    ClassLoader netty = NetUtil.class.getClassLoader();
    boolean mayBeUnloaded = !ClassLoader.getSystemClassLoader().equals(netty);
    boolean switchesOff =
        mayBeUnloaded && System.getProperties().putIfAbsent(FLIGHT_EVENTS, "false") == null;
    try {
      Class.forName("io.netty.util.internal.PlatformDependent", true, netty);
      Class.forName(NetUtil.class.getName(), true, netty);
      isNettyInitialized = true;
    } finally {
      if (switchesOff) {
        System.clearProperty(FLIGHT_EVENTS);
      }
    }
  }
}
