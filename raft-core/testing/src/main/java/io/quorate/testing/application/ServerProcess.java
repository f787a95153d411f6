// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.application;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftNode;
import io.quorate.concurrent.Waits;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.message.Message;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartObserver;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.Transport;
import io.quorate.text.SafeLogger;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * One life of a server, from the call of the application's start-up code to the end of its close.
 *
 * @param <A> type of the application
 */
public final class ServerProcess<A> implements StartObserver {
  private static final SafeLogger LOG = SafeLogger.of(ServerProcess.class);

  private final NodeId id;
  private final Transport network;
  private final Transport transport;
  private final Links links;
  private final MemoryLogStorage storage;
  private final MemorySnapshotStore snapshots;
  private final Map<Long, Replica> replicas = new ConcurrentSkipListMap<>();
  private final CompletableFuture<A> application = new CompletableFuture<>();
  private volatile @Nullable Runnable closeServer;
  private volatile boolean isDown;

  /** Runs the start-up code, and later the close of the application. */
  private volatile @Nullable Thread thread;

  public ServerProcess(
      Transport network, Links links, MemoryLogStorage storage, MemorySnapshotStore snapshots) {
    this.id = network.self();
    this.network = network;
    this.links = links;
    this.storage = storage;
    this.snapshots = snapshots;
    // A proxy passes on every default method, also those of later releases.
    this.transport = (Transport) Proxy.newProxyInstance(
        Transport.class.getClassLoader(),
        new Class<?>[] {Transport.class, StartObserver.class},
        this::onTransportCall);
  }

  @SuppressWarnings("ReferenceEquality")
  private @Nullable Object onTransportCall(Object proxy, Method method, Object[] arguments)
      throws Throwable {
    if (method.getName().equals("equals")) {
      return proxy == arguments[0];
    }
    if (method.getName().equals("send")) {
      arguments[0] = ((List<?>) arguments[0])
          .stream()
              .filter(message -> !isDown && links.connects(id, ((Message) message).to()))
              .toList();
    }
    try {
      return method.invoke(
          method.getDeclaringClass() == StartObserver.class ? this : network, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  public Transport transport() {
    return transport;
  }

  public LogStorage storage() {
    return storage;
  }

  public SnapshotStore snapshots() {
    return snapshots;
  }

  @Override
  public void onServerStarted(Runnable close) {
    closeServer = close;
  }

  @Override
  public void onNodeStarted(RaftNode<?, ?> node, NodeSettings<?, ?> settings) {
    replicas.put(settings.group().value(), new Replica(node, settings));
  }

  /** Runs the start-up code on a thread of its own, because it may wait for the other servers. */
  public void start(Callable<A> startUp) {
    spawn("start", () -> {
      try {
        A started = startUp.call();
        if (closeServer == null && replicas.isEmpty()) {
          close(started);
          throw new IllegalStateException(
              "the start-up code has started no server with the transport of the fixture: pass it on as it is, without a wrapper");
        }
        if (!application.complete(started)) {
          closeNodes();
          close(started);
        }
      } catch (Throwable e) {
        application.completeExceptionally(e);
        closeNodes();
      }
    });
  }

  private void spawn(String job, Runnable body) {
    Thread next = new Thread(body, "quorate-test-" + id + "-" + job);
    next.setDaemon(true);
    thread = next;
    next.start();
  }

  /** Returns whether the start-up code has returned, or throws if it has failed. */
  public boolean hasStarted() {
    if (application.isCompletedExceptionally()) {
      Throwable failure = Waits.join(application.handle((_, thrown) -> thrown));
      throw new IllegalStateException(id + " did not start: " + failure, failure);
    }
    return application.isDone();
  }

  public A application() {
    return Waits.join(application);
  }

  /** Returns whether the start-up code has returned an application. */
  public boolean hasApplication() {
    return application.isDone() && !application.isCompletedExceptionally();
  }

  public boolean isDown() {
    return isDown;
  }

  /** Returns whether the start-up code or the close of the application is still running. */
  public boolean isBusy() {
    Thread last = thread;
    return last != null && last.isAlive();
  }

  public List<Replica> replicas() {
    return isDown
        ? List.of()
        : replicas.values().stream().filter(Replica::isOpen).toList();
  }

  /** Lets no further message leave, and gives up a start that has not ended. */
  public void disconnect() {
    isDown = true;
    if (application.cancel(false)) {
      requireNonNull(thread).interrupt();
    }
    network.close();
  }

  /** Cuts the network and the storage, and then ends the threads. */
  public void crash() {
    disconnect();
    storage.close();
    snapshots.close();
    closeNodes();
    closeApplication();
  }

  public void closeNodes() {
    // A leader would wait for a successor.
    replicas.values().forEach(replica -> replica.node().stepDown());
    Optional.ofNullable(closeServer).ifPresent(Runnable::run);
    replicas.values().forEach(replica -> replica.node().close());
  }

  /** Closes in the background, because the application may wait for a cluster that is gone. */
  public void closeApplication() {
    if (hasApplication()) {
      spawn("close", () -> close(application()));
    }
  }

  private void close(@Nullable A started) {
    if (started instanceof AutoCloseable closeable) {
      try {
        closeable.close();
      } catch (Exception e) {
        LOG.warn("{}: the application failed to close after its server had ended", id, e);
      }
    }
  }

  /** Returns a line for each group, and the stack of the application's code if that is running. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    replicas().forEach(replica -> text.append("\n    ").append(replica));
    Thread last = thread;
    if (last != null && last.isAlive()) {
      text.append("\n    the thread ").append(last.getName()).append(" has not ended");
      Arrays.stream(last.getStackTrace())
          .forEach(frame -> text.append("\n      at ").append(frame));
    }
    return text.toString();
  }
}
