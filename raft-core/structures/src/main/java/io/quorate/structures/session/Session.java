// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.session;

import io.quorate.Applied;
import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.lease.ClaimRemover;
import io.quorate.structures.lease.HandleKeeper;
import io.quorate.structures.lease.LeaseKeeper;
import io.quorate.structures.lease.ProcessLeaseKeeper;
import io.quorate.structures.lease.RegistrationContext;
import io.quorate.structures.lease.Shutdown;
import io.quorate.structures.lease.ShutdownWaitLimit;
import io.quorate.structures.listener.ListenerContext;
import io.quorate.structures.listener.MapFeeds;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.Poller;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Scope;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.text.LogQueue;
import io.quorate.text.SafeLogger;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What all structures of one {@code Structures} share. Safe for use by any thread. */
public final class Session {
  private static final SafeLogger LOG = SafeLogger.queued(Session.class);

  private final Group group;
  private final Scheduler scheduler;
  private final ClaimRemover remover;
  private final LeaseKeeper keeper;
  private final HandleKeeper handles;
  private final Shutdown shutdown;
  private final ProcessLeaseKeeper processLeases;
  private final String label;
  private final Scope scope;
  private final Acquisition.Context acquisitions;
  private final RegistrationContext registrations;
  private final ListenerContext listeners;
  private final MapFeeds feeds = new MapFeeds();

  private final AtomicBoolean hasCloser = new AtomicBoolean();

  /** Refuses requests. It is set after services and holders have had their time to end. */
  private volatile boolean isClosed;

  private volatile @Nullable ShutdownWaitLimit waitLimit;

  public Session(Group group, Scheduler scheduler, Duration lease) {
    this(group, scheduler, lease, new SecureRandom().nextLong(), ProcessName.VALUE);
  }

  /** Creates a session whose claims have this owner, which no other session may have. */
  public Session(Group group, Scheduler scheduler, Duration lease, long owner, String label) {
    this.label = label;
    this.group = group;
    this.scheduler = scheduler;
    this.remover = new ClaimRemover(group, scheduler, owner, lease);
    this.keeper = new LeaseKeeper(group, scheduler, lease, owner, remover);
    this.handles = new HandleKeeper(group, scheduler, keeper, remover);
    this.shutdown = new Shutdown(scheduler, keeper, remover, this::endLeases);
    this.scope = new Scope(group, scheduler, LOG);
    this.acquisitions =
        new Acquisition.Context(scope, keeper, new Poller(group, scheduler), this::noteGrant);
    this.processLeases = new ProcessLeaseKeeper(acquisitions, owner, label);
    this.registrations = new RegistrationContext(acquisitions, owner, label);
    this.listeners = new ListenerContext(scope);
  }

  public Scheduler scheduler() {
    return scheduler;
  }

  public LeaseKeeper keeper() {
    return keeper;
  }

  public HandleKeeper handles() {
    return handles;
  }

  public ProcessLeaseKeeper processLeases() {
    return processLeases;
  }

  /** Returns the default label of holders. */
  public String label() {
    return label;
  }

  public Scope scope() {
    return scope;
  }

  public Acquisition.Context acquisitions() {
    return acquisitions;
  }

  public RegistrationContext registrations() {
    return registrations;
  }

  public ListenerContext listeners() {
    return listeners;
  }

  public MapFeeds feeds() {
    return feeds;
  }

  public <T> Request<T> command(Command command, Function<Result, T> meaning) {
    return new Request<>(
        this,
        () -> remover.track(group.propose(command)).thenApply(Applied::result),
        result -> meaning.apply(Failures.requireAccepted(result)));
  }

  public <T> Request<T> read(Question question, Function<Result, T> meaning) {
    return new Request<>(
        this,
        () -> group.read(question),
        result -> meaning.apply(Failures.requireAccepted(result)));
  }

  /** Sends a request that has several steps, and waits for it. */
  public <T> T await(Supplier<CompletableFuture<T>> request) {
    requireMayBlock();
    return Failures.join(request.get());
  }

  /** Sends a request that has several steps, and returns a future for the user. */
  public <T> CompletableFuture<T> async(Supplier<CompletableFuture<T>> request) {
    if (isClosed()) {
      return refuseClosed();
    }
    CompletableFuture<T> future = scope.newFuture();
    CompletableFuture<?> _ = request.get().whenComplete((value, failure) -> {
      if (failure == null) {
        future.complete(value);
      } else {
        future.completeExceptionally(Failures.unwrap(failure));
      }
    });
    return future;
  }

  /** Returns the future of a request after the close. Stages that depend on it are of its kind. */
  <T> CompletableFuture<T> refuseClosed() {
    CompletableFuture<T> future = scope.newFuture();
    future.completeExceptionally(Failures.closed());
    return future;
  }

  /** Waits for a change. Cancelling the future ends the wait. */
  public <T> CompletableFuture<Optional<T>> watch(
      Question.Watch watch, Duration timeout, Function<Result, T> meaning) {
    if (isClosed()) {
      return refuseClosed();
    }
    CompletableFuture<Optional<Result>> change = group.watch(watch, timeout);
    CompletableFuture<Void> begun = scope.newWait();
    begun.complete(null);
    CompletableFuture<Optional<T>> meant =
        begun.thenCombine(change, (_, result) -> result.map(meaning));
    CompletableFuture<?> _ = meant.whenComplete((value, failure) -> change.cancel(false));
    return meant;
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Throws before a blocking method has any effect, if it could not complete. */
  public void requireMayBlock() {
    if (isClosed()) {
      throw Failures.closed();
    }
    requireUserThread();
  }

  public void requireUserThread() {
    if (scope.isLibraryThread()) {
      throw new IllegalStateException("this call might never end, because the thread "
          + Thread.currentThread().getName()
          + " is needed for the request: use an ...Async method, or another thread");
    }
  }

  /**
   * Puts the chosen waits for locks under a {@link ShutdownWaitLimit}, until this thread closes the
   * session.
   */
  public void limitWaits(Thread closer, Predicate<Acquisition.Wish> isLimited) {
    ShutdownWaitLimit limit = new ShutdownWaitLimit(scope, keeper, handles, closer, isLimited);
    waitLimit = limit;
    limit.enforce();
  }

  private void noteGrant(LockName lock) {
    ShutdownWaitLimit limit = waitLimit;
    if (limit != null) {
      limit.noteGrant(lock);
    }
  }

  /** Closes in the background if the calling thread is one that the close may have to wait for. */
  public void close() {
    boolean isFirst = !hasCloser.getAndSet(true);
    CompletableFuture<?> done = beginClose(Thread.currentThread());
    if (!isFirst) {
      return; // The first call may be waiting for a service that waits for this thread.
    }
    if (scheduler.isCallbackThread() || scope.isLibraryThread()) {
      CompletableFuture<?> _ = done.thenRunAsync(this::finishClose, scheduler.leaseCallbacks());
    } else {
      scope.awaitBriefly(done, Shutdown.TIMEOUT);
      finishClose();
    }
  }

  /**
   * Ends the waits and the locks of this thread, and begins the {@link Shutdown} unless another
   * call has. It does not block.
   */
  public CompletableFuture<?> beginClose(Thread closer) {
    Optional<List<Scope.Activity>> open = scope.beginClose();
    keeper.beginClose(closer);
    processLeases.close();
    open.ifPresent(all -> shutdown.begin(CompletableFuture.allOf(
        all.stream().map(Scope.Activity::stop).toArray(CompletableFuture<?>[]::new))));
    return shutdown.done;
  }

  /** Refuses requests, and ends all leases. Completes when the holders have been told. */
  private CompletableFuture<?> endLeases() {
    isClosed = true;
    return CompletableFuture.allOf(keeper.close(), handles.close());
  }

  private void finishClose() {
    isClosed = true;
    scheduler.close();
    LogQueue.runAndFlush(group::close);
  }
}
