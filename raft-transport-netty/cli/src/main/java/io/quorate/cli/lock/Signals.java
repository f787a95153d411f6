// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.lock;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Signals that would end or stop this process, and leave the program without supervision. They are
 * caught until {@link #close}.
 *
 * <p>A shutdown hook learns neither which signal has come, nor of a second one. So this class uses
 * {@code sun.misc.Signal}, by reflection because the compiler's warning cannot be suppressed.
 */
final class Signals implements AutoCloseable {
  /** The signals that are passed on to the command. */
  static final List<String> FORWARDED = List.of("TERM", "INT", "HUP", "USR1", "USR2", "ALRM");

  static final List<String> JOB_CONTROL = List.of("TSTP", "TTIN", "TTOU", "CONT");

  /** The names of the signals that the program has yet to get. */
  final BlockingQueue<String> received = new ArrayBlockingQueue<>(64);

  /** Completes with the exit code of a process that the first signal has ended. */
  final CompletableFuture<Integer> firstExitCode = new CompletableFuture<>();

  /** The names of all signals that have come. */
  final Set<String> seen = ConcurrentHashMap.newKeySet();

  /** The name of the latest signal, or SIGCONT if none is left to act on. */
  volatile String latest = "CONT";

  private final Map<Object, Object> previousHandlers = new ConcurrentHashMap<>();
  private final Method handle;

  @SuppressWarnings("ReferenceEquality")
  Signals(List<String> names) throws ReflectiveOperationException {
    Class<?> type = Class.forName("sun.misc.Signal");
    Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
    handle = type.getMethod("handle", type, handlerType);
    Object ignore = handlerType.getField("SIG_IGN").get(null);
    var run = MethodHandles.publicLookup()
        .findVirtual(Runnable.class, "run", MethodType.methodType(void.class));
    for (String name : names) {
      try {
        Object signal = type.getConstructor(String.class).newInstance(name);
        int number = (Integer) type.getMethod("getNumber").invoke(signal);
        Runnable note = () -> {
          seen.add(name);
          latest = name;
          firstExitCode.complete(Supervisor.SIGNALED + number);
          var _ = received.offer(name);
        };
        Object handler = MethodHandleProxies.asInterfaceInstance(
            handlerType, MethodHandles.dropArguments(run.bindTo(note), 0, type));
        previousHandlers.put(signal, handle.invoke(null, signal, handler));
        // A handler would keep the program from inheriting that the caller ignores Ctrl-Z.
        boolean isKept = previousHandlers.get(signal) == ignore && JOB_CONTROL.contains(name);
        handle.invoke(null, signal, isKept ? ignore : handler);
      } catch (InvocationTargetException _) {
        // This system has no such signal, or the JVM keeps it for itself.
      }
    }
  }

  /** Exchanges the present handlers with the previous ones. */
  void toggle() throws ReflectiveOperationException {
    for (Map.Entry<Object, Object> previous : previousHandlers.entrySet()) {
      previous.setValue(handle.invoke(null, previous.getKey(), previous.getValue()));
    }
  }

  @Override
  public void close() throws ReflectiveOperationException {
    toggle();
  }
}
