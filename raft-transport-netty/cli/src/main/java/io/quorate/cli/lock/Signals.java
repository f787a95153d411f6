// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.lock;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;

/**
 * The signals that would end this process and leave the program without supervision. They are
 * caught until {@link #close}.
 *
 * <p>A shutdown hook learns neither which signal has come, nor of a second one. So this class uses
 * {@code sun.misc.Signal}, by reflection because the compiler's warning cannot be suppressed.
 */
final class Signals implements AutoCloseable {
  /** {@code docs/operate/lock-service.md} lists these signals. */
  private static final List<String> NAMES = List.of("TERM", "INT", "HUP", "USR1", "USR2", "ALRM");

  /** The names of the signals that the program has yet to get. */
  final BlockingQueue<String> received = new ArrayBlockingQueue<>(64);

  /** Completes with the exit code of a process that the first signal has ended. */
  final CompletableFuture<Integer> firstExitCode = new CompletableFuture<>();

  private final Map<Object, Object> previousHandlers = new HashMap<>();
  private final Method handle;

  Signals() throws ReflectiveOperationException {
    Class<?> type = Class.forName("sun.misc.Signal");
    Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
    handle = type.getMethod("handle", type, handlerType);
    var run = MethodHandles.publicLookup()
        .findVirtual(Runnable.class, "run", MethodType.methodType(void.class));
    for (String name : NAMES) {
      try {
        Object signal = type.getConstructor(String.class).newInstance(name);
        int number = (Integer) type.getMethod("getNumber").invoke(signal);
        Runnable note = () -> {
          firstExitCode.complete(Supervisor.SIGNALED + number);
          boolean unused = received.offer(name);
        };
        Object handler = MethodHandleProxies.asInterfaceInstance(
            handlerType, MethodHandles.dropArguments(run.bindTo(note), 0, type));
        previousHandlers.put(signal, handle.invoke(null, signal, handler));
      } catch (InvocationTargetException e) {
        // This system has no such signal, or the JVM keeps it for itself.
      }
    }
  }

  @Override
  public void close() throws ReflectiveOperationException {
    for (Map.Entry<Object, Object> previous : previousHandlers.entrySet()) {
      handle.invoke(null, previous.getKey(), previous.getValue());
    }
  }
}
