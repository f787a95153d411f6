// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.session;

import io.quorate.Applied;
import io.quorate.NodeStoppedException;
import io.quorate.concurrent.Waits;
import io.quorate.spi.RequestFuture;
import io.quorate.structures.Structures;
import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.lease.ClaimRemover;
import io.quorate.structures.lease.HandleKeeper;
import io.quorate.structures.lease.LeaseKeeper;
import io.quorate.structures.lease.ProcessLeaseKeeper;
import io.quorate.structures.lease.Shutdown;
import io.quorate.structures.lease.ShutdownWaitLimit;
import io.quorate.structures.listener.MapFeeds;
import io.quorate.structures.listener.SharedReads;
import io.quorate.structures.listener.SharedWatches;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.Poller;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Throttle;
import io.quorate.structures.request.VersionGate;
import io.quorate.structures.request.WriteQueue;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.text.LogQueue;
import io.quorate.text.SafeLogger;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What all structures of one {@link Structures} share. Safe for use by any thread. */
public final class Session {
  private static final SafeLogger LOG = SafeLogger.queued(Session.class);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Group group;
  private final Scheduler scheduler;
  private final ClaimRemover remover;
  private final LeaseKeeper keeper;
  private final CompletableFuture<?> probe;
  private final VersionGate gate;
  private final WriteQueue writes;
  private final HandleKeeper handles;
  private final Shutdown shutdown;
  private final ProcessLeaseKeeper processLeases;
  private final String label;
  private final long owner;
  private final AtomicLong lastRegistration = new AtomicLong();
  private final Throttle registrationChecks;
  private final AtomicLong nextWarningAt;

  /** Waiters and listeners have a poller each, so that neither kind waits behind the other. */
  private final Poller waiters;

  private final SharedWatches listeners;
  private final Semaphore listenerPlaces;
  private final SharedReads reads;
  private final MapFeeds feeds = new MapFeeds();

  /** Guarded by its own monitor. It keeps its order, so that a simulation can be repeated. */
  private final Set<Activity> activities = new LinkedHashSet<>();

  private final AtomicBoolean hasCloser = new AtomicBoolean();
  private volatile boolean isClosing;

  /** Refuses requests. It is set after services and holders have had their time to end. */
  private volatile boolean isClosed;

  private volatile @Nullable ShutdownWaitLimit waitLimit;

  /** Something that goes on until it ends itself or the session closes. */
  public interface Activity {
    /** Ends the activity without blocking. Completes when the user's code has stopped. */
    CompletableFuture<?> stop();
  }

  public Session(Group group, Scheduler scheduler, Duration lease) {
    this(group, scheduler, lease, new SecureRandom().nextLong(), ProcessName.VALUE);
  }

  /** Creates a session whose claims have this owner, which no other session may have. */
  public Session(Group group, Scheduler scheduler, Duration lease, long owner, String label) {
    this.label = label;
    this.owner = owner;
    this.registrationChecks = new Throttle(scheduler, 64);
    this.processLeases = new ProcessLeaseKeeper(this, owner);
    this.group = group;
    this.scheduler = scheduler;
    this.remover = new ClaimRemover(group, scheduler, owner, lease);
    this.keeper = new LeaseKeeper(group, scheduler, lease, owner, remover);
    this.gate = new VersionGate(group, scheduler);
    this.handles = new HandleKeeper(group, scheduler, keeper, remover, gate);
    this.shutdown = new Shutdown(scheduler, keeper, remover, this::endLeases);
    this.waiters = new Poller(group, scheduler);
    this.listeners = new SharedWatches(new Poller(group, scheduler));
    this.reads = new SharedReads(group, scheduler);
    this.listenerPlaces = new Semaphore(group.maxListeners());
    this.nextWarningAt = new AtomicLong(scheduler.nanos());
    this.probe = group.neverCompleted();
    this.writes = new WriteQueue(group, scheduler, gate, probe);
  }

  public Group group() {
    return group;
  }

  public Scheduler scheduler() {
    return scheduler;
  }

  public LeaseKeeper keeper() {
    return keeper;
  }

  public VersionGate gate() {
    return gate;
  }

  public HandleKeeper handles() {
    return handles;
  }

  public ProcessLeaseKeeper processLeases() {
    return processLeases;
  }

  public LockName newRegistrationName() {
    return LockName.ofRegistration(owner, lastRegistration.incrementAndGet());
  }

  public Throttle registrationChecks() {
    return registrationChecks;
  }

  /** Returns the default label of holders. */
  public String label() {
    return label;
  }

  public Poller waiters() {
    return waiters;
  }

  public SharedWatches listeners() {
    return listeners;
  }

  public SharedReads reads() {
    return reads;
  }

  public MapFeeds feeds() {
    return feeds;
  }

  public Semaphore listenerPlaces() {
    return listenerPlaces;
  }

  public <T> Request<T> command(Command command, Function<Result, T> meaning) {
    return new Request<>(
        this,
        () -> remover.track(writes.propose(command)).thenApply(Applied::result),
        result -> meaning.apply(Failures.requireAccepted(result)));
  }

  public <T> Request<T> read(Question question, Function<Result, T> meaning) {
    return new Request<>(this, () -> group.read(question), meaning);
  }

  /** Reads what a server of preview 4 cannot answer. */
  public <T> Request<T> newRead(Question question, Function<Result, T> meaning) {
    return new Request<>(
        this,
        () -> group.read(question).exceptionally(failure -> {
          throw Failures.explainNewQuestion(failure);
        }),
        result -> meaning.apply(Failures.requireAccepted(result)));
  }

  /** Sends a write once the group is known to have its version. No later release overtakes it. */
  public CompletableFuture<Boolean> writeAfterGate(Command command) {
    return remover
        .track(writes.proposeAfterGate(command))
        .thenApply(applied -> Failures.requireAccepted(applied.result()).isYes());
  }

  /** Sends a request that has several steps, and waits for it. */
  public <T> T await(Supplier<CompletableFuture<T>> request) {
    requireMayBlock();
    return Request.join(request.get());
  }

  /** Sends a request that has several steps, and returns a future for the user. */
  public <T> CompletableFuture<T> async(Supplier<CompletableFuture<T>> request) {
    return async(2, request);
  }

  public <T> CompletableFuture<T> async(int version, Supplier<CompletableFuture<T>> request) {
    if (isClosed()) {
      return refuseClosed();
    }
    CompletableFuture<T> future = newFuture();
    // The gate may fail on the timer, which must never run the user's stages.
    Executor executor = gate.has(version) ? Runnable::run : scheduler.leaseCallbacks();
    CompletableFuture<?> unused = request
        .get()
        .whenCompleteAsync(
            (value, failure) -> {
              if (failure == null) {
                future.complete(value);
              } else {
                future.completeExceptionally(Failures.unwrap(failure));
              }
            },
            executor);
    return future;
  }

  /** Returns a future whose {@code join} runs no other task, and fails on a library thread. */
  public <T> CompletableFuture<T> newFuture() {
    return probe.newIncompleteFuture();
  }

  /** Returns a future like {@link #newFuture} for a long wait, which holds up no other listener. */
  public <T> CompletableFuture<T> newWait() {
    return new WaitFuture<>(this::isLibraryThread, scheduler);
  }

  /** Returns the future of a request after the close. Stages that depend on it are of its kind. */
  <T> CompletableFuture<T> refuseClosed() {
    CompletableFuture<T> future = newFuture();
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
    CompletableFuture<Void> begun = newWait();
    begun.complete(null);
    CompletableFuture<Optional<T>> meant =
        begun.thenCombine(change, (none, result) -> result.map(meaning));
    CompletableFuture<?> unused = meant.whenComplete((value, failure) -> change.cancel(false));
    return meant;
  }

  public boolean isClosed() {
    return isClosed;
  }

  public boolean isClosing() {
    return isClosing;
  }

  /** Throws before a blocking method has any effect, if it could not complete. */
  public void requireMayBlock() {
    if (isClosed()) {
      throw Failures.closed();
    }
    requireUserThread();
  }

  public void requireUserThread() {
    if (isLibraryThread()) {
      throw new IllegalStateException("this call might never end, because the thread "
          + Thread.currentThread().getName()
          + " is needed for the request: use an ...Async method, or another thread");
    }
  }

  public boolean isLibraryThread() {
    return probe instanceof RequestFuture<?> request && request.isOnLibraryThread();
  }

  /** Returns false if the session has begun to close. */
  public boolean register(Activity activity) {
    synchronized (activities) {
      return !isClosing && activities.add(activity);
    }
  }

  public void unregister(Activity activity) {
    synchronized (activities) {
      activities.remove(activity);
    }
  }

  public List<Activity> activities() {
    synchronized (activities) {
      return List.copyOf(activities);
    }
  }

  /**
   * Puts the chosen waits for locks under a {@link ShutdownWaitLimit}, until this thread closes the
   * session.
   */
  public void limitWaits(Thread closer, Predicate<Acquisition.Wish> isLimited) {
    ShutdownWaitLimit limit = new ShutdownWaitLimit(this, closer, isLimited);
    waitLimit = limit;
    limit.enforce();
  }

  public void noteGrant(LockName lock) {
    ShutdownWaitLimit limit = waitLimit;
    if (limit != null) {
      limit.noteGrant(lock);
    }
  }

  public void retryLater(Runnable step) {
    scheduler.schedule(step, RETRY_NANOS);
  }

  /** Repeats a step of a listener after any failure, except that of a node which never returns. */
  public void retryListener(Object subject, Throwable failure, Runnable step) {
    if (!(Failures.unwrap(failure) instanceof NodeStoppedException)) {
      scheduler.schedule(step, Failures.isTransient(failure) ? RETRY_NANOS : 4 * RETRY_NANOS);
    }
    warn("A listener cannot watch " + subject, failure);
  }

  /** Logs a failure that is retried. An outage causes many, so most are left out. */
  public void warn(String what, Throwable failure) {
    long now = scheduler.nanos();
    long next = nextWarningAt.get();
    if (now - next >= 0 && nextWarningAt.compareAndSet(next, now + WARNING_NANOS)) {
      LOG.warn("{}: {}", what, Failures.unwrap(failure).toString().replace("\n", "; "));
    }
  }

  /** Closes in the background if the calling thread is one that the close may have to wait for. */
  public void close() {
    boolean isFirst = !hasCloser.getAndSet(true);
    CompletableFuture<?> done = beginClose(Thread.currentThread());
    if (!isFirst) {
      return; // The first call may be waiting for a service that waits for this thread.
    }
    if (scheduler.isCallbackThread() || isLibraryThread()) {
      CompletableFuture<?> unused =
          done.thenRunAsync(this::finishClose, scheduler.leaseCallbacks());
    } else {
      awaitBriefly(done, Shutdown.PATIENCE);
      finishClose();
    }
  }

  /**
   * Ends the waits and the locks of this thread, and begins the {@link Shutdown} unless another
   * call has. It does not block.
   */
  public CompletableFuture<?> beginClose(Thread closer) {
    boolean isFirst;
    List<Activity> open;
    synchronized (activities) {
      isFirst = !isClosing;
      isClosing = true;
      open = List.copyOf(activities);
    }
    keeper.beginClose(closer);
    processLeases.close();
    if (isFirst) {
      shutdown.begin(CompletableFuture.allOf(
          open.stream().map(Activity::stop).toArray(CompletableFuture<?>[]::new)));
    }
    return shutdown.done;
  }

  /** Refuses requests, and ends all leases. Completes when the holders have been told. */
  private CompletableFuture<?> endLeases() {
    isClosed = true;
    gate.close();
    return CompletableFuture.allOf(keeper.close(), handles.close());
  }

  private void finishClose() {
    isClosed = true;
    scheduler.close();
    LogQueue.runAndFlush(group::close);
  }

  /** Waits for any outcome of a cleanup, without regard to interrupts. */
  public void awaitBriefly(CompletableFuture<?> cleanup, Duration patience) {
    if (!isLibraryThread() && !Waits.awaitUninterruptibly(cleanup, patience.toNanos())) {
      LOG.debug("A release is not confirmed, so its lease may have to expire");
    }
  }
}
