// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;

import io.quorate.backup.Backup;
import io.quorate.concurrent.RequestFuture;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.apply.Application;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.apply.NoStateMachine;
import io.quorate.runtime.context.KeySettings;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One node of a Raft cluster, with its replica of the state machine.
 *
 * <pre>{@code
 * Counter counter = new Counter();
 * RaftNode<Long, Long> node = RaftNode.builder(counter, Codec.int64())
 *     .transport(transport)
 *     .dataDirectory(Path.of("data"))
 *     .seeds(Map.of(
 *         NodeId.of("n1"), "10.0.0.1:7000",
 *         NodeId.of("n2"), "10.0.0.2:7000",
 *         NodeId.of("n3"), "10.0.0.3:7000"))
 *     .start();
 *
 * node.propose(5L).thenAccept(applied -> System.out.println(applied.result()));
 * node.read(counter::value).thenAccept(System.out::println);
 * }</pre>
 *
 * <p>Guide: {@code docs/use/state-machines.md}.
 *
 * <h2>Futures</h2>
 *
 * Every future completes exactly once. If a proposal fails, {@link RaftException#mayHaveApplied}
 * tells whether the command may still take effect.
 *
 * <p>Stages that depend on a future run on the node's threads. After a successful proposal or read,
 * that is the thread of the state machine. Use the {@code …Async} methods for slow stages. A stage
 * on a thread of the node cannot {@code join} another future of a node, because the wait might
 * never end: use {@code thenCompose}.
 *
 * <h2>Arguments</h2>
 *
 * Methods throw a {@link NullPointerException} if an argument is null, and an
 * {@link IllegalArgumentException} if a timeout is not positive. They have no effect then.
 *
 * <h2>Threads</h2>
 *
 * All methods are safe for use by any thread. Only {@link #awaitReady} and {@link #close} block.
 *
 * <h2>Your own implementations</h2>
 *
 * You can implement this interface, for example to wrap a node. Every method that a later release
 * adds has a default implementation, so your class still compiles and runs. A default may throw an
 * {@link UnsupportedOperationException}, so a wrapper must forward a new method to offer it.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 */
public interface RaftNode<C, R> extends AutoCloseable {

  /** Returns the id of this server. */
  NodeId id();

  /**
   * Proposes a command to the cluster, on any server. The server forwards the command to the
   * leader. If there is none, the command waits for the next one.
   *
   * <p>The timeout is {@link RaftConfig#requestTimeout}.
   *
   * <p>If one call on this node returns before the next begins, their commands take effect in that
   * order, also if nobody waits for the results. So a coroutine, an actor or a lock orders commands
   * like a thread. A command that fails leaves a gap, and does not stop later ones. One with an
   * unknown outcome takes effect in its place, or never.
   *
   * <p>While a command is retried, the later commands of this node wait for it as their timeouts
   * run, also those of other threads. A command with an idempotency key keeps its place, but a
   * repeat only returns the result of the first command.
   *
   * @return completes when a majority has stored the command and this server has applied it. So a
   *     later {@linkplain ReadConsistency#LOCAL local read} on this server sees the command. The
   *     future fails
   *     <ul>
   *       <li>with an {@link OutcomeUnknownException} if the command may have been applied
   *       <li>with a {@link NotLeaderException} if no leader has taken the command in time
   *       <li>with a {@link CommandFailedException} if {@link StateMachine#apply},
   *           {@link StateMachine#validate} or the {@link Codec} has thrown an exception, or if the
   *           encoded command is larger than {@link RaftConfig#maxCommandBytes}. A retry is
   *           useless.
   *       <li>with another {@link RaftException} if the command will never be applied, so that you
   *           can safely retry it
   *     </ul>
   */
  CompletableFuture<Applied<R>> propose(C command);

  /** Proposes a command with this timeout; see {@link #propose(Object)}. */
  CompletableFuture<Applied<R>> propose(C command, Duration timeout);

  /**
   * Proposes a command with an idempotency key of your caller, such as an HTTP header. While the
   * cluster {@linkplain Builder#keys keeps the key}, it applies only the first command with that
   * key, from whichever server or client. A repeat gets the first result. So you can repeat this
   * call after every failure, also after an {@link OutcomeUnknownException}.
   *
   * <p>A command that fails frees its key. All callers share the keys of a group, so put the name
   * of the user into a key that an untrusted caller has chosen.
   *
   * @param key 1 to 1,024 characters
   * @return like {@link #propose(Object)}. A repeat has the index of its own entry. The future
   *     fails
   *     <ul>
   *       <li>with a {@link CommandFailedException} that
   *           {@linkplain CommandFailedException#isKeyReused says so} if the first command had
   *           other bytes
   *       <li>with an {@link OverloadedException} if the cluster has no room for another key
   *       <li>with an {@link OutcomeUnknownException} that
   *           {@linkplain OutcomeUnknownException#isHandled is handled} if this server has not kept
   *           the result
   *     </ul>
   *
   * @throws IllegalStateException if {@link Builder#keys} was not called
   */
  default CompletableFuture<Applied<R>> proposeOnce(String key, C command) {
    throw new UnsupportedOperationException("this node has no idempotency keys");
  }

  /** Proposes a command with a key and this timeout; see {@link #proposeOnce(String, Object)}. */
  default CompletableFuture<Applied<R>> proposeOnce(String key, C command, Duration timeout) {
    throw new UnsupportedOperationException("this node has no idempotency keys");
  }

  /**
   * Reads the state machine, on any server. The read is linearizable: it sees every command that
   * had completed on any server before this call (§6.4).
   *
   * <p>The timeout is {@link RaftConfig#requestTimeout}.
   *
   * @param query reads the state machine, on the thread that applies commands. Return a copy of
   *     data that later commands can change.
   * @return completes with the result of the query. It fails with the exception of the query, or
   *     with a {@link RaftException}. You can safely retry the read.
   */
  <T> CompletableFuture<T> read(Supplier<T> query);

  /** Reads with this timeout; see {@link #read(Supplier)}. */
  <T> CompletableFuture<T> read(Supplier<T> query, Duration timeout);

  /** Reads with this consistency; see {@link #read(Supplier)}. */
  <T> CompletableFuture<T> read(Supplier<T> query, ReadConsistency consistency);

  /** Reads with this consistency and timeout; see {@link #read(Supplier)}. */
  <T> CompletableFuture<T> read(Supplier<T> query, ReadConsistency consistency, Duration timeout);

  /** Reads, and tells the index and the cursor of the state that the query has seen. */
  default <T> CompletableFuture<Indexed<T>> readIndexed(
      Supplier<T> query, ReadConsistency consistency) {
    throw new UnsupportedOperationException("this node cannot tell the index of a read");
  }

  /**
   * Waits until a condition on the state holds (a watch), on any server:
   *
   * <pre>{@code
   * node.readWhen(() -> jobs.resultOf(id), Duration.ofSeconds(30));
   * }</pre>
   *
   * <p>The condition first runs as a linearizable read, and again after the state has changed. It
   * does not see every state, so ask for something that stays true, such as a version that is
   * higher than yours. Keep it fast: all watches together get about a sixteenth of the state
   * machine's time. If you have thousands of watches, give them {@link WatchKeys}.
   *
   * @param condition reads the state machine, on the thread that applies commands. It returns an
   *     empty value to go on waiting.
   * @return completes with the first value that is present, or with an empty one at the timeout. It
   *     fails like a {@linkplain #read(Supplier) read} if the condition throws or could not run at
   *     all. Cancel it to end the watch.
   */
  default <T> CompletableFuture<Optional<T>> readWhen(
      Supplier<Optional<T>> condition, Duration timeout) {
    throw new UnsupportedOperationException("this node has no watches");
  }

  /**
   * Reads on an executor, while the state machine goes on applying commands. Use this for slow
   * reads of a state that several threads can use, such as a database. The consistency is the same
   * as without an executor, if the query sees only whole commands.
   *
   * <p>A restore and {@link #close} wait for a query that has begun. So the query must end by
   * itself: the timeout fails the future, but does not interrupt the thread.
   *
   * @param executor must run the query or throw, without blocking. If it throws, the read fails
   *     with an {@link OverloadedException}.
   */
  default <T> CompletableFuture<T> readOn(
      Executor executor, Supplier<T> query, ReadConsistency consistency, Duration timeout) {
    throw new UnsupportedOperationException("this node cannot read on an executor");
  }

  /**
   * Reads linearizably on an executor; see {@link #readOn(Executor, Supplier, ReadConsistency,
   * Duration)}. The timeout is {@link RaftConfig#requestTimeout}.
   */
  default <T> CompletableFuture<T> readOn(Executor executor, Supplier<T> query) {
    throw new UnsupportedOperationException("this node cannot read on an executor");
  }

  /**
   * Reads the change feed: the commands that the cluster has applied, in order, after a cursor. Use
   * it for change data capture, to keep another system up to date, such as a search index:
   *
   * <pre>{@code
   * Changes<Command> changes = node.changes(cursor).join();
   * changes.entries().forEach(searchIndex::update);
   * cursor = changes.cursor();
   * }</pre>
   *
   * <p>All servers give the same commands, so a reader can continue on any of them. Commands that
   * were not applied are missing: duplicates from retries, and those that the state machine
   * refused. One answer has at most 256 KiB, or a single larger command.
   *
   * <p>The timeout is {@link RaftConfig#requestTimeout}.
   *
   * @param cursor {@link Changes#START}, or the cursor of an answer, a write or a read
   * @return completes as soon as there is a command, or with an empty list at the timeout. It fails
   *     with a {@link CompactedException} if this server no longer has all these commands, which is
   *     a {@link HistoryReplacedException} if the cursor comes from another history.
   * @throws IllegalArgumentException if the text is no cursor
   */
  default CompletableFuture<Changes<C>> changes(String cursor) {
    throw new UnsupportedOperationException("this node has no cursors");
  }

  /** Returns applied commands with this timeout; see {@link #changes(String)}. */
  default CompletableFuture<Changes<C>> changes(String cursor, Duration timeout) {
    throw new UnsupportedOperationException("this node has no cursors");
  }

  /**
   * Returns the applied commands from an index on, which is at least 1. Unlike
   * {@link #changes(String)}, it notices another history only as {@link ReadConsistency#atLeast}
   * does.
   */
  CompletableFuture<Changes<C>> changes(long from);

  /** Returns applied commands with this timeout; see {@link #changes(long)}. */
  CompletableFuture<Changes<C>> changes(long from, Duration timeout);

  /**
   * Runs a service on this server only while it leads. Call this method on every server:
   *
   * <pre>{@code
   * node.whileLeader(leadership -> new MailSender(leadership));
   * }</pre>
   *
   * <p>The service starts after this server has applied everything from earlier terms. The library
   * closes it when the leadership ends, when the node is closed, or when you close the returned
   * registration. Two services of one registration never overlap on one server.
   *
   * <p><b>They can overlap on two servers.</b> If a network partition isolates a leader, its
   * service may run beside the service of the next leader for up to two election timeouts. The
   * overlap has no bound if the old leader is behind a congested link, or if its process stands
   * still. Only the fencing token {@link Leadership#fence} protects you then. Commands that the old
   * service proposes with {@link Leadership#propose} have no effect. Other systems must check the
   * token themselves.
   *
   * <p>{@link #close} waits at most one second for the service to close.
   *
   * @param service starts the service, on a thread of its own
   */
  LeaderService.Registration whileLeader(LeaderService<C, R> service);

  /**
   * Changes the membership of the cluster, on any server:
   *
   * <pre>{@code
   * node.change(change -> change.addVoter(n4, "10.0.0.4:7100").remove(n2));
   * }</pre>
   *
   * <p>New voters first receive the log as learners. Once they have caught up, the whole change
   * takes effect atomically, with joint consensus if several voters change. This can take as long
   * as it needs, because the leader gives up a change that makes no progress.
   *
   * <p>If the leader changes, the next leader continues. So if somebody has meanwhile made the
   * opposite change, this change can undo it.
   *
   * <p>Before the voters change, the leader asks the members, and refuses the change if no quorum
   * of the new voters answers within two election timeouts. A leader that loses its vote also waits
   * until the state machine of another voter has caught up, and gives up if that voter comes no
   * closer for 300 election timeouts. {@link #changeUnchecked} skips both.
   *
   * @return completes with the new configuration when the change is committed. It fails
   *     <ul>
   *       <li>with a {@link MembershipChangeException} if the leader has refused the change or
   *           given it up, so that the members are the same as before
   *       <li>with a {@link NotLeaderException} if no leader has taken the change within
   *           {@link RaftConfig#requestTimeout}
   *       <li>with an {@link OutcomeUnknownException} if the contact to the leaders was lost for
   *           that long. You can safely retry the change.
   *     </ul>
   */
  CompletableFuture<ClusterConfiguration> change(UnaryOperator<MembershipChange> description);

  /**
   * Changes the members of the cluster and reports the progress; see
   * {@link #change(UnaryOperator)}.
   *
   * @param progress receives a sentence about each step, on the thread of the {@link RaftListener}s
   */
  CompletableFuture<ClusterConfiguration> change(
      UnaryOperator<MembershipChange> description, Consumer<String> progress);

  /**
   * Changes the members like {@link #change(UnaryOperator)}, but without the leader's checks that a
   * quorum of the new voters answers and that one of them can serve.
   *
   * <p><b>Dangerous:</b> the change takes effect at once and cannot be withdrawn. If no quorum of
   * the new voters runs, the cluster accepts no request until enough of them have started.
   */
  default CompletableFuture<ClusterConfiguration> changeUnchecked(
      UnaryOperator<MembershipChange> description) {
    return change(description);
  }

  /**
   * Transfers the leadership to the voter that is most up to date (§3.10). The leader goes on
   * serving until the state machine of that voter has caught up, and gives up if it gains nothing
   * for ten election timeouts. During the transfer itself, for at most an election timeout, the
   * leader accepts no requests. You can call this method on any server.
   *
   * @return completes with the new leader. It fails with a {@link TransferFailedException} if the
   *     voter was not elected, and with a {@link NotLeaderException} if no leader has answered
   *     within {@link RaftConfig#requestTimeout}.
   */
  CompletableFuture<NodeId> transferLeadership();

  /**
   * Transfers the leadership to this voter; see {@link #transferLeadership()}.
   *
   * <p>The transfer fails if the target does not answer for one election timeout, if the target
   * comes no closer for ten election timeouts, or if a later request names another target. A leader
   * that hands over because it is closing, its state machine hangs or its disk is full does not
   * wait, and picks the voter that has applied the most. An ordinary election compares only the
   * logs, so a server whose state machine is far behind can win it.
   */
  CompletableFuture<NodeId> transferLeadership(NodeId target);

  /**
   * Makes a leader step down at once. An election decides who leads next, and this server can win
   * it. Prefer {@link #transferLeadership()}, which needs no election timeout.
   */
  void stepDown();

  /**
   * Starts an election on this server, even if it hears a leader. This is for clusters without
   * {@link RaftConfig.Builder#electionTimers}. After a restart, the election may
   * {@linkplain RaftConfig.Builder#restartWait wait} if a voter is absent or has a better log.
   *
   * <p>With {@link RaftConfig.Builder#leaseReads}, the call has no effect on a server that has
   * heard a leader within the election timeout. Use {@link #transferLeadership()} instead.
   */
  void campaign();

  /**
   * Decides a command for which the cluster waits, without the servers that are missing. The
   * leader's finding {@code undecided-command} names the index and these servers. Prefer to start
   * them, because only they know whether the command was acknowledged.
   *
   * @return completes with the index when the decision is committed. It fails with a
   *     {@link NotLeaderException} if this server does not lead, or leads no longer; the decision
   *     may then still take effect. It fails with an {@link IllegalArgumentException} if the
   *     cluster does not wait for this command.
   */
  default CompletableFuture<Long> decideCommand(long index, CommandDecision decision) {
    return RequestFuture.failed(
        new UnsupportedOperationException("this node cannot decide commands"));
  }

  /**
   * Takes a snapshot now, and compacts the log.
   *
   * @return completes when the snapshot is on disk. It fails with a
   *     {@link SnapshotFailedException}.
   */
  CompletableFuture<SnapshotMetadata> snapshot();

  /**
   * Takes an online backup: writes the present state of the state machine to a file. The backup
   * contains every command that had completed on any server before this call.
   * {@link Recovery#restore} begins a new cluster with it.
   *
   * <p>This server takes a snapshot for that, so prefer a follower. It keeps its log. The file gets
   * its name when it is complete and durable.
   *
   * @param file new file, in an existing directory
   * @return completes with the description of the backup. It fails with an {@link IOException} if
   *     the file exists or cannot be written, and with a {@link RaftException} if this server has
   *     no leader, cannot take a snapshot, or is marked as diverged ({@link StateMachine#digest}).
   */
  CompletableFuture<Backup> backup(Path file);

  /** Returns the present state of this server, also after it has stopped. */
  RaftStatus status();

  /**
   * Returns the newest configuration that this server knows to be committed, with the index of its
   * entry. Unlike that of the {@link #status}, no change of leader can undo it. It is empty until
   * the server knows one, and it may be outdated on a server that lags or is cut off.
   */
  default Indexed<ClusterConfiguration> committedConfiguration() {
    throw new UnsupportedOperationException("this node cannot tell its committed configuration");
  }

  /** Returns the metrics of this server, also after it has stopped. */
  RaftMetrics metrics();

  /** Returns the connected clients of this server, and what the structures of this group use. */
  default RaftUsage usage() {
    throw new UnsupportedOperationException("this node cannot tell its usage");
  }

  /**
   * Returns whether this server works, and what an operator should do. After a start, the server
   * finds out by itself whether it is {@linkplain Health#ready ready}.
   */
  Health health();

  /**
   * Waits until this node is {@linkplain Health#ready ready}. At the first start of a cluster, that
   * takes until all seeds run. Do not call this method in a listener or a state machine.
   *
   * @throws NodeStoppedException if the node has stopped or is closed
   */
  default void awaitReady() throws InterruptedException {
    Readiness.of(this).await();
  }

  /**
   * Waits for at most this time; see {@link #awaitReady()}.
   *
   * @throws TimeoutException with what the node waits for. The node goes on running.
   */
  default void awaitReady(Duration timeout) throws InterruptedException, TimeoutException {
    Readiness.of(this).await(timeout);
  }

  /**
   * Stops this server. Requests that have not completed fail, and acknowledged commands are safe.
   *
   * <p>A leader first transfers its leadership, for at most an election timeout. The node also
   * closes its transport, its log storage and its snapshot store, unless they belong to a
   * {@link RaftServer}.
   *
   * <p>The node waits up to an election timeout until the commands that were proposed on it are
   * committed, and 100 ms for their results. An idle or typed state machine gets up to two seconds
   * for a last {@link StateMachine#digest}. A {@link DurableStateMachine} with idempotency keys
   * ends its batch and is synced for a last snapshot, which keeps their results.
   *
   * <p>Then the node begins no further call of the state machine, because the log keeps the rest.
   * It waits for the present call, and until all captures are closed. So you can close the database
   * of the state machine afterwards, except in two cases:
   *
   * <ul>
   *   <li>The call has not returned within ten seconds. This method logs that, and returns.
   *   <li>You call this method in a listener, a callback of a future or the state machine. These
   *       run on threads of the library, which never wait for a state machine. Call it again on a
   *       thread of your own: a second call only waits.
   * </ul>
   *
   * <p>In both cases, the node cannot start again before the call has ended.
   */
  @Override
  void close();

  /** Returns a builder for a server with this state machine. */
  static <C, R> Builder<C, R> builder(StateMachine<C, R> stateMachine, Codec<C> codec) {
    return new Builder<>(stateMachine, codec);
  }

  /**
   * Returns a builder for a witness: a voter without a state machine. Two servers and a witness
   * stay available if any one of the three fails, and no acknowledged command is lost.
   *
   * <pre>{@code
   * RaftNode.witness()
   *     .transport(transport)
   *     .dataDirectory(Path.of("data"))
   *     .seeds(addresses)
   *     .start();
   * }</pre>
   *
   * <p>A witness stores the log and the snapshots of the leader, so it needs a disk like the other
   * servers, but hardly any memory. It leads only until another server can take over.
   * {@link #propose}, {@link #read(Supplier)}, {@link #snapshot} and {@link #whileLeader} fail with
   * an {@link UnsupportedOperationException}. All other methods work as usual.
   */
  static Builder<Void, Void> witness() {
    return Builder.ofWitness(null, GroupId.FIRST);
  }

  /**
   * The description of a server. Set a transport, a data directory and the {@link #seeds}. The same
   * description fits every start.
   *
   * <p>Tests and special cases can say instead how the server starts:
   *
   * <ul>
   *   <li>{@link #bootstrap} on the first start of a new cluster
   *   <li>{@link #join} on the first start of a server that is added later
   *   <li>{@link #restart} on all later starts
   * </ul>
   *
   * <p>{@link #start} fails if this does not fit the stored data.
   *
   * @param <C> type of the commands
   * @param <R> type of the results
   */
  final class Builder<C, R> {
    private final StateMachine<C, R> stateMachine;
    private final Codec<C> codec;
    private final List<RaftListener> listeners = new ArrayList<>();
    private final NavigableMap<String, String> attributes = new TreeMap<>();
    private final ResourcesBuilder resources = new ResourcesBuilder();
    private final Map<String, UnaryOperator<Bytes>> queries = new HashMap<>();
    private final Map<String, Executor> executors = new HashMap<>();
    private final Map<String, Function<Bytes, Optional<Bytes>>> watches = new HashMap<>();
    private @Nullable Codec<R> results;
    private @Nullable KeySettings<R> keys;
    private boolean changes;
    private @Nullable Boolean openAdministration;
    private final GroupId group;
    private final @Nullable ServerRuntime server;
    private RaftConfig config;
    private @Nullable StartMode startMode;
    private boolean used;

    private Builder(StateMachine<C, R> stateMachine, Codec<C> codec) {
      this(stateMachine, codec, null, GroupId.FIRST);
    }

    /** Creates a builder for a node on a server, or on a server of its own if there is none. */
    Builder(
        StateMachine<C, R> stateMachine,
        Codec<C> codec,
        @Nullable ServerRuntime server,
        GroupId group) {
      this.stateMachine = requireNonNull(stateMachine, "stateMachine");
      this.codec = requireNonNull(codec, "codec");
      this.server = server;
      this.group = group;
      this.config = server == null ? RaftConfig.DEFAULT : server.config();
      this.startMode = server == null ? null : server.startMode();
    }

    /** Creates a builder for a witness, on a server of its own if there is none. */
    static Builder<Void, Void> ofWitness(@Nullable ServerRuntime server, GroupId group) {
      NoStateMachine<Void, Void> none = new NoStateMachine<>();
      return new Builder<>(none, none, server, group);
    }

    /**
     * Sets the transport, which also determines the id of this server. The node closes the
     * transport.
     */
    public Builder<C, R> transport(Transport transport) {
      resources.transport = requireNonNull(transport, "transport");
      return this;
    }

    /**
     * Sets the directory for all data of this server: its log and its snapshots. {@link #start}
     * creates the directory if it does not exist. It fails if the directory belongs to another
     * server.
     */
    public Builder<C, R> dataDirectory(Path directory) {
      resources.dataDirectory = requireNonNull(directory, "directory");
      return this;
    }

    /**
     * Sets the storage of the log, instead of a {@link #dataDirectory}. The node closes the
     * storage.
     */
    public Builder<C, R> storage(LogStorage storage) {
      resources.storage = requireNonNull(storage, "storage");
      return this;
    }

    /**
     * Sets the store for snapshots. The node closes the store.
     *
     * <p>The default is a store in the {@link #dataDirectory}. If you have set a {@link #storage}
     * instead, the default is no store. The log then grows forever, and this server cannot receive
     * a snapshot from the leader.
     */
    public Builder<C, R> snapshots(SnapshotStore store) {
      resources.snapshots = requireNonNull(store, "store");
      return this;
    }

    /** Sets the settings. The default is {@link RaftConfig#DEFAULT}. */
    public Builder<C, R> config(RaftConfig config) {
      this.config = requireNonNull(config, "config");
      return this;
    }

    /**
     * Lets remote clients propose commands and run the {@linkplain #query queries} of this state
     * machine. By default they can only see the status, and operators with a certificate can
     * administer the cluster. On a trusted network without TLS, this method also
     * {@linkplain #openAdministration opens the administration}. Call this method on all servers.
     *
     * <p>Every server keeps the result of a client's command, so that any server can answer a
     * retry. The client confirms the results that it has received with its later commands, and the
     * servers then drop them. Results are kept in two places:
     *
     * <ul>
     *   <li>The client's session, which snapshots contain, holds 32 KiB, where a result counts with
     *       its size plus 113 bytes. A server with a state on disk that restarts lacks the results
     *       since its last snapshot.
     *   <li>If the session is full, a cache in memory holds 64 MiB for each server, but at most a
     *       sixteenth of the heap. There, a result counts with its size plus 257 bytes. It is lost
     *       if the server restarts or restores a snapshot, and does not apply the command again. A
     *       full cache also drops the results of the client that has been idle longest. So keep the
     *       unconfirmed results of all busy clients below the size of the cache.
     * </ul>
     *
     * @param results codec of the results
     */
    public Builder<C, R> clients(Codec<R> results) {
      this.results = requireNonNull(results, "results");
      return this;
    }

    /**
     * Lets remote clients run a query.
     *
     * @param answer reads the state machine, on the thread that applies commands
     */
    public <Q, A> Builder<C, R> query(Query<Q, A> query, Function<Q, A> answer) {
      requireNonNull(answer, "answer");
      UnaryOperator<Bytes> known = queries.put(
          query.name(), question -> query.answer().encode(answer.apply(query.decode(question))));
      if (known != null) {
        throw new IllegalArgumentException("there are two queries \"" + query.name() + "\"");
      }
      return this;
    }

    /**
     * Lets remote clients run a query on an executor, beside the commands; see
     * {@link RaftNode#readOn(Executor, Supplier, ReadConsistency, Duration)}.
     */
    public <Q, A> Builder<C, R> queryOn(
        Executor executor, Query<Q, A> query, Function<Q, A> answer) {
      requireNonNull(executor, "executor");
      query(query, answer);
      executors.put(query.name(), executor);
      return this;
    }

    /** Lets remote clients run a query without an argument. */
    public <A> Builder<C, R> query(Query<Void, A> query, Supplier<A> answer) {
      return query(query, _ -> answer.get());
    }

    /** Lets remote clients wait for a condition; see {@link RaftNode#readWhen}. */
    public <Q, A> Builder<C, R> watch(Query<Q, A> query, Function<Q, Optional<A>> condition) {
      requireNonNull(condition, "condition");
      if (watches.containsKey(query.name())) {
        throw new IllegalArgumentException("there are two watches \"" + query.name() + "\"");
      }
      watches.put(
          query.name(),
          question -> condition.apply(query.decode(question)).map(query.answer()::encode));
      return this;
    }

    /** Switches on up to 100,000 idempotency keys; see {@link #keys(Codec, Duration, int)}. */
    public Builder<C, R> keys(Codec<R> results, Duration keep) {
      return keys(results, keep, KeySettings.DEFAULT_KEYS);
    }

    /**
     * Switches on the idempotency keys of {@link RaftNode#proposeOnce}. Call this method on all
     * servers. The limits of the leader count. Until a server with this setting has led, commands
     * with keys fail with an {@link UnavailableException}.
     *
     * <p>A server keeps a result only if it has at most 64 KiB, and if all results together stay
     * below 256 bytes times {@code maxKeys}. With a state on disk, a restart loses the results
     * since the last snapshot, but no key. A {@link DurableStateMachine} avoids that if you close a
     * healthy node outside a callback, and its final snapshot succeeds within eight seconds.
     *
     * @param results codec of the results, which the servers keep for repeats
     * @param keep time after the first command for which its key counts
     * @param maxKeys number of keys from which on new ones are refused, up to a million. Each takes
     *     up to 400 bytes of memory, of which 256 are the average room for a result. On average,
     *     the group takes at most {@code maxKeys / keep} commands with new keys.
     */
    public Builder<C, R> keys(Codec<R> results, Duration keep, int maxKeys) {
      keys =
          KeySettings.of(requireNonNull(results, "results"), requireNonNull(keep, "keep"), maxKeys);
      return this;
    }

    /**
     * Lets remote clients read the {@linkplain RaftNode#changes change feed}, and so all commands
     * of all users. By default they cannot.
     */
    public Builder<C, R> changes() {
      changes = true;
      return this;
    }

    /**
     * Sets whether clients without TLS may administer this node. Everybody who reaches the port can
     * then change the members and read all data in a backup. By default they may only if the node
     * serves {@link #clients} on a {@linkplain Transport#isOnTrustedNetwork trusted network}. This
     * method allows no commands and queries.
     *
     * @throws IllegalStateException on a node of a {@link RaftServer}, whose groups share
     *     {@link RaftServer.Builder#openAdministration}
     */
    public Builder<C, R> openAdministration(boolean isOpen) {
      if (server != null) {
        throw new IllegalStateException("call openAdministration on the RaftServer's builder");
      }
      openAdministration = isOpen;
      return this;
    }

    /** Adds a listener for the events of this server. */
    public Builder<C, R> listener(RaftListener listener) {
      listeners.add(requireNonNull(listener, "listener"));
      return this;
    }

    /**
     * Sets the first members of the cluster, with their addresses. This call fits every start, with
     * and without stored data:
     *
     * <ul>
     *   <li>A server with data continues.
     *   <li>If no seed has any data, the seeds form a new cluster. All of them must run for that,
     *       and name the same seeds. The commands begin with the latest version that all of them
     *       support; see {@link StateMachine#version}.
     *   <li>A server that has lost its disk gets its place in the cluster back.
     *   <li>Any other server without data waits until {@link RaftNode#change} adds it.
     * </ul>
     *
     * {@link #start} does not wait for the other servers. Commands and reads wait for a leader, and
     * the server logs what is missing. Before you replace all seeds by other servers, change this
     * setting on every server. Otherwise the old ones would form a second cluster if they returned
     * with empty disks.
     *
     * @param addresses addresses of the seeds, in the form that the transport uses
     */
    public Builder<C, R> seeds(Map<NodeId, String> addresses) {
      startMode = StartMode.Seeds.of(addresses);
      return this;
    }

    /**
     * Sets a fact about this server that all servers can see, such as the address of its HTTP
     * interface. It is in {@code status().configuration().member(id).attributes()} soon after the
     * server has found a leader. A server can have different attributes at each start.
     *
     * @throws IllegalArgumentException if {@link Member} does not accept the attributes
     */
    public Builder<C, R> attribute(String name, String value) {
      attributes.put(requireNonNull(name, "name"), requireNonNull(value, "value"));
      var _ = Member.UNKNOWN.withAttributes(attributes);
      return this;
    }

    /**
     * Creates a new cluster with these voters. Call this method with the same voters on each of
     * them, and only on its first start. Prefer {@link #seeds}.
     *
     * <p>The commands begin with version 1, because the servers do not know each other's releases
     * yet; see {@link StateMachine#version}.
     */
    public Builder<C, R> bootstrap(Collection<NodeId> voters) {
      startMode =
          new StartMode.Bootstrap(ClusterConfiguration.ofVoters(requireNonNull(voters, "voters")));
      return this;
    }

    /**
     * Creates a new cluster with these voters and their addresses. The configuration of the cluster
     * contains the addresses, so later starts and new members learn them from the log.
     */
    public Builder<C, R> bootstrap(Map<NodeId, String> addresses) {
      startMode = new StartMode.Bootstrap(
          ClusterConfiguration.ofVoters(requireNonNull(addresses, "addresses")));
      return this;
    }

    /**
     * Prepares this server for an existing cluster. The server waits until {@link RaftNode#change}
     * adds it and the leader sends the log. The transport must know the address of at least one
     * member.
     */
    public Builder<C, R> join() {
      startMode = new StartMode.Join();
      return this;
    }

    /** Continues with the data in the storage. */
    public Builder<C, R> restart() {
      startMode = new StartMode.Restart();
      return this;
    }

    /**
     * Starts the server. You can call this method once. If it fails, it closes the transport and
     * the storage.
     *
     * @throws IllegalStateException if a required call is missing, if there are stored data
     *     although {@link #bootstrap} or {@link #join} was called, or if there are none although
     *     {@link #restart} was called
     * @throws IllegalArgumentException if the voters of {@link #bootstrap} do not contain this
     *     server, or if the settings do not fit the transport
     * @throws IOException if the stored data cannot be read or the transport cannot listen
     */
    public RaftNode<C, R> start() throws IOException {
      if (used) {
        // Transport and storage belong to the node that the first call has started.
        throw new IllegalStateException("start() can be called only once: create a new builder");
      }
      used = true;
      boolean isComplete = server == null ? resources.isComplete() : resources.isEmpty();
      if (startMode == null || !isComplete) {
        resources.close();
        throw new IllegalStateException(
            server == null
                ? "call transport, either dataDirectory or storage, and seeds"
                : "call seeds here or on the RaftServer's builder, but neither transport,"
                    + " dataDirectory, storage nor snapshots: the RaftServer has them already");
      }
      ClientAccess<R> clients = results == null
          ? null
          : new ClientAccess<>(results, queries, executors, changes, watches);
      NodeSettings<C, R> settings = new NodeSettings<>(
          group,
          new Application<>(stateMachine, codec, clients, keys),
          config,
          startMode,
          List.copyOf(listeners),
          attributes);
      return server == null
          ? NodeStarter.start(resources.open(), settings, openAdministration)
          : NodeStarter.start(server, settings);
    }
  }
}
