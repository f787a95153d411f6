// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.CommandDecision;
import io.quorate.CommandFailedException;
import io.quorate.Health;
import io.quorate.Indexed;
import io.quorate.MembershipChangeException;
import io.quorate.Query;
import io.quorate.RaftException;
import io.quorate.ReadConsistency;
import io.quorate.ServerReport;
import io.quorate.SnapshotFailedException;
import io.quorate.TransferFailedException;
import io.quorate.UnavailableException;
import io.quorate.backup.Backup;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Administer;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientRequest.SpreadLeaders;
import io.quorate.client.ClientRequest.TakeSnapshot;
import io.quorate.client.ClientResponse;
import io.quorate.client.CursorField;
import io.quorate.client.ExpectedMachine;
import io.quorate.client.GroupIdentity;
import io.quorate.client.RequestFlag;
import io.quorate.client.UrgentCommands;
import io.quorate.concurrent.RequestFuture;
import io.quorate.message.types.AdminRequest.ChangeMembers;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.internal.Cursor;
import io.quorate.session.KeyedCommand;
import io.quorate.text.UserInput;
import io.quorate.transport.netty.client.AdminCall;
import io.quorate.transport.netty.client.ChangesCall;
import io.quorate.transport.netty.client.ClientCall;
import io.quorate.transport.netty.client.CommandCall;
import io.quorate.transport.netty.client.QueryCall;
import io.quorate.transport.netty.client.RunningClient;
import io.quorate.transport.netty.client.WatchCall;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.libraries.Libraries;
import io.quorate.transport.netty.recovery.BackupDownload;
import io.quorate.transport.netty.recovery.ForceConfigurationCall;
import io.quorate.transport.netty.route.TargetGroup;
import io.quorate.transport.netty.settings.AddressChecks;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.tool.ToolClient;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A client outside the cluster. It finds the servers from any of their addresses, and retries each
 * request until it has an outcome or its timeout has passed.
 *
 * <pre>{@code
 * RaftClient<Long, Long> client = RaftClient.builder("counter", Codec.int64(), Codec.int64())
 *     .servers("10.0.0.1:7100", "10.0.0.2:7100", "10.0.0.3:7100")
 *     .build();
 * client.propose(5L).thenAccept(applied -> System.out.println(applied.result()));
 * client.query(VALUE).thenAccept(System.out::println);
 * }</pre>
 *
 * <p>Guide: {@code docs/use/clients.md}.
 *
 * <p>The servers must allow clients; see {@link io.quorate.RaftNode.Builder#clients}.
 *
 * <h2>Exactly once</h2>
 *
 * The cluster applies each command once, also if the client has retried it, because client sessions
 * drop the duplicates.
 *
 * <h2>Order</h2>
 *
 * If each call returns before the next begins, as in a thread, a coroutine or under a lock, the
 * commands that succeed take effect in that order. So a command that is retried delays the later
 * ones of this client. One that fails leaves a gap, and one with an unknown outcome may take effect
 * after later ones. Other threads pass a large command that waits for room.
 *
 * <h2>Futures</h2>
 *
 * Every future completes exactly once, on the thread of the client; that of a backup completes on a
 * thread of its own. The thread of the client must not be blocked, so use the {@code …Async}
 * methods for slow stages, and {@code thenCompose} for the next request. On this thread,
 * {@code join} fails at once if the result is not there yet.
 *
 * <p>{@code join} and {@code get} on a future of a client or a node, and on the stages that you
 * derive from it, run no other task on your thread. But if you join a future of your own in a
 * {@code ForkJoinPool}, such as the result of {@code CompletableFuture.allOf}, the JDK may run
 * another task on your thread. So do not join such a future while you hold a lock.
 *
 * <p>Safe for use by any thread.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 */
public final class RaftClient<C, R> implements AutoCloseable {
  static {
    ToolClient.setAccessor(client -> ((RaftClient<?, ?>) client).tool);
  }

  private final Codec<C> commands;
  private final Codec<R> results;
  private final Duration timeout;
  private final RunningClient client;

  private final ToolClient tool;

  private RaftClient(Codec<C> commands, Codec<R> results, Duration timeout, RunningClient client) {
    this.commands = commands;
    this.results = results;
    this.timeout = timeout;
    this.client = client;
    this.tool = new ToolClient(
        client, timeout, other -> new RaftClient<>(commands, results, timeout, other));
  }

  /**
   * Returns a builder for a client.
   *
   * @param clusterId name of the cluster, as {@link NettyTransport#builder} has it
   * @param commands codec of the commands
   * @param results codec of the results, as {@link io.quorate.RaftNode.Builder#clients} has it
   */
  public static <C, R> Builder<C, R> builder(
      String clusterId, Codec<C> commands, Codec<R> results) {
    return new Builder<>(clusterId, commands, results);
  }

  /**
   * Proposes a command.
   *
   * <p>A command with an unknown outcome never passes an earlier command that succeeds.
   *
   * @return completes when the cluster has applied the command. The future fails
   *     <ul>
   *       <li>with an {@link io.quorate.OutcomeUnknownException} if the command may have been
   *           applied, or may be applied later
   *       <li>with a {@link CommandFailedException} if the codec or the state machine has refused
   *           it
   *       <li>with another {@link io.quorate.RaftException} if it will never be applied
   *     </ul>
   */
  public CompletableFuture<Applied<R>> propose(C command) {
    return propose(command, timeout);
  }

  /** Proposes a command with this timeout; see {@link #propose(Object)}. */
  public CompletableFuture<Applied<R>> propose(C command, Duration timeout) {
    return propose(null, command, timeout);
  }

  /**
   * Proposes a command with an idempotency key of your caller. See
   * {@link io.quorate.RaftNode#proposeOnce}. The servers must allow it; see
   * {@link io.quorate.RaftNode.Builder#keys}.
   */
  public CompletableFuture<Applied<R>> proposeOnce(String key, C command) {
    return proposeOnce(key, command, timeout);
  }

  /** Proposes a command with a key and this timeout; see {@link #proposeOnce(String, Object)}. */
  public CompletableFuture<Applied<R>> proposeOnce(String key, C command, Duration timeout) {
    KeyedCommand.checkKey(requireNonNull(key, "key"));
    return propose(key, command, timeout);
  }

  private CompletableFuture<Applied<R>> propose(@Nullable String key, C command, Duration timeout) {
    requireNonNull(command, "command");
    Bytes encoded;
    try {
      encoded = requireNonNull(commands.encode(command), "the codec has returned null");
      if (key == null) {
        KeyedCommand.checkPlain(encoded);
      } else {
        encoded = KeyedCommand.of(key, encoded);
      }
    } catch (Throwable e) {
      return RequestFuture.failed(CommandFailedException.ofRefusal(FrameHandler.describe(e), e));
    }
    CommandCall<R> call = new CommandCall<>(encoded, results, ClientCall.deadlineAfter(timeout));
    if (UrgentCommands.of(commands).isUrgent(encoded)) {
      call.command().markUrgent();
      return client.startUrgent(call);
    }
    return client.start(call);
  }

  /**
   * Runs a query on the state machine. The read is linearizable: it sees every command that had
   * completed before this call.
   */
  public <Q, A> CompletableFuture<A> query(Query<Q, A> query, Q question) {
    return query(query, question, ReadConsistency.LINEARIZABLE, timeout);
  }

  /** Runs a query without an argument; see {@link #query(Query, Object)}. */
  @SuppressWarnings("NullAway") // Void has no other value.
  public <A> CompletableFuture<A> query(Query<Void, A> query) {
    return query(query, null);
  }

  /** Runs a query with this consistency; see {@link #query(Query, Object)}. */
  public <Q, A> CompletableFuture<A> query(
      Query<Q, A> query, Q question, ReadConsistency consistency) {
    return query(query, question, consistency, timeout);
  }

  /** Runs a query with this consistency and timeout; see {@link #query(Query, Object)}. */
  public <Q, A> CompletableFuture<A> query(
      Query<Q, A> query, Q question, ReadConsistency consistency, Duration timeout) {
    return client.start(new QueryCall<>(
        ask(query, question, consistency),
        /* wantsCursor= */ false,
        response -> query.answer().decode(response.content()),
        ClientCall.deadlineAfter(timeout)));
  }

  /**
   * Runs a query, and tells the index and the cursor of the state that it has seen. See
   * {@link Indexed} for a query on an executor.
   */
  public <Q, A> CompletableFuture<Indexed<A>> queryIndexed(
      Query<Q, A> query, Q question, ReadConsistency consistency) {
    return client.start(new QueryCall<>(
        ask(query, question, consistency),
        /* wantsCursor= */ true,
        response -> new Indexed<>(
            query.answer().decode(response.content()),
            response.index(),
            CursorField.in(response.fields(), response.index()).toString()),
        ClientCall.deadlineAfter(timeout)));
  }

  /**
   * Waits until a condition on the state holds. See {@link io.quorate.RaftNode#readWhen}. The
   * servers must offer it; see {@link io.quorate.RaftNode.Builder#watch}. The watch moves to
   * another server if its own fails.
   *
   * @return completes with the answer, or with an empty value at the timeout. It fails with an
   *     {@link io.quorate.UnavailableException} if no server has answered a second after that, and
   *     with an {@link io.quorate.OverloadedException} if 2,048 watches of this client wait
   *     already. Cancel it to end the watch.
   */
  public <Q, A> CompletableFuture<Optional<A>> watch(
      Query<Q, A> query, Q question, Duration timeout) {
    return client.startWatch(new WatchCall<>(
        ask(query, question, ReadConsistency.LINEARIZABLE),
        query.answer(),
        ClientCall.deadlineAfter(timeout)));
  }

  private static <Q> Ask ask(Query<Q, ?> query, Q question, ReadConsistency consistency) {
    return new Ask(
        query.name(),
        requireNonNull(consistency, "consistency"),
        query.question().encode(question));
  }

  /**
   * Reads the change feed: the commands that the cluster has applied, in order, after a cursor. See
   * {@link io.quorate.RaftNode#changes(String)}. The servers must allow it; see
   * {@link io.quorate.RaftNode.Builder#changes}.
   *
   * @param cursor {@link Changes#START}, or the cursor of an answer, a write or a read
   * @return completes as soon as there is a command, or with an empty list after some seconds. It
   *     fails
   *     <ul>
   *       <li>with a {@link io.quorate.CompactedException} if log compaction has removed some of
   *           these commands. The client first asks each other server once, unless its retries are
   *           off, and the exception names the lowest index that one of them has
   *       <li>with a {@link io.quorate.HistoryReplacedException} if the cursor comes from another
   *           history
   *       <li>with an {@link io.quorate.UnavailableException} if no server has answered
   *       <li>with an {@link IllegalArgumentException} if the servers do not allow it
   *     </ul>
   */
  public CompletableFuture<Changes<C>> changes(String cursor) {
    return changes(cursor, timeout);
  }

  /** Returns applied commands with this timeout; see {@link #changes(String)}. */
  public CompletableFuture<Changes<C>> changes(String cursor, Duration timeout) {
    Cursor after = Cursor.parse(requireNonNull(cursor, "cursor"));
    return client.start(new ChangesCall<>(after, commands, ClientCall.deadlineAfter(timeout)));
  }

  /**
   * Returns the applied commands from an index on; see {@link io.quorate.RaftNode#changes(long)}.
   */
  public CompletableFuture<Changes<C>> changes(long from) {
    return changes(from, timeout);
  }

  /** Returns applied commands with this timeout; see {@link #changes(long)}. */
  public CompletableFuture<Changes<C>> changes(long from, Duration timeout) {
    return client.start(
        new ChangesCall<>(Cursor.bare(from - 1), commands, ClientCall.deadlineAfter(timeout)));
  }

  /**
   * Changes the membership of the cluster:
   *
   * <pre>{@code
   * client.change(change -> change.addVoter(n4, "10.0.0.4:7100").remove(n2));
   * }</pre>
   *
   * <p>This can take as long as it needs. The timeout of this client only limits the search for a
   * server that carries out the change. With TLS, the client's certificate must allow
   * administration; see {@link Tls}.
   *
   * @return completes with the new configuration when the change is committed. It fails
   *     <ul>
   *       <li>with a {@link MembershipChangeException} if the cluster has refused the change or
   *           given it up
   *       <li>with an {@link io.quorate.OutcomeUnknownException} if the contact to the server was
   *           lost. Look at the {@link #reports} before you retry the change.
   *       <li>with an {@link io.quorate.UnavailableException} if the change has not begun
   *     </ul>
   */
  public CompletableFuture<ClusterConfiguration> change(
      UnaryOperator<MembershipChange> description) {
    return change(description, Fields.NONE);
  }

  /**
   * Changes the members like {@link #change}, but without the leader's checks that a quorum of the
   * new voters answers and that one of them can serve.
   *
   * <p><b>Dangerous:</b> the change takes effect at once and cannot be withdrawn. If no quorum of
   * the new voters runs, the cluster accepts no request until enough of them have started.
   */
  public CompletableFuture<ClusterConfiguration> changeUnchecked(
      UnaryOperator<MembershipChange> description) {
    return change(description, RequestFlag.SKIP_CHECKS.addTo(Fields.NONE));
  }

  private CompletableFuture<ClusterConfiguration> change(
      UnaryOperator<MembershipChange> description, Fields fields) {
    return client.start(new AdminCall<>(
        new Administer(new ChangeMembers(description.apply(MembershipChange.NONE))),
        fields,
        response -> ClusterConfiguration.fromBytes(response.content()),
        MembershipChangeException::new,
        ClientCall.deadlineAfter(timeout)));
  }

  /**
   * Recovers from a permanent quorum loss: makes these servers the only members. They go on without
   * a restart.
   *
   * <p><b>Dangerous:</b> acknowledged writes are lost if only lost servers had them. If the lost
   * servers still run somewhere, they and the named ones ignore each other from now on. Empty the
   * disks of all other servers before you add them again.
   *
   * <p>The cluster refuses this as long as there may be a quorum, so retry the request a few
   * seconds after the loss.
   *
   * @param voters all servers that remain
   * @return completes with the new configuration when these servers have elected a leader. It fails
   *     <ul>
   *       <li>with a {@link MembershipChangeException} if nothing has changed. The message says
   *           what to do.
   *       <li>with an {@link io.quorate.OutcomeUnknownException} if the members have changed, but
   *           there is no leader yet, or if the contact to the server was lost. Look at the
   *           {@link #reports} before you retry the request.
   *     </ul>
   */
  public CompletableFuture<ClusterConfiguration> forceConfiguration(Collection<NodeId> voters) {
    return new ForceConfigurationCall(client, voters, timeout).start();
  }

  /**
   * Transfers the leadership to the voter that is most up to date.
   *
   * @return completes with the new leader. It fails like {@link #change}, but with a
   *     {@link TransferFailedException} if the voter was not elected.
   */
  public CompletableFuture<NodeId> transferLeadership() {
    return transfer(null);
  }

  /** Transfers the leadership to this voter; see {@link #transferLeadership()}. */
  public CompletableFuture<NodeId> transferLeadership(NodeId target) {
    return transfer(requireNonNull(target, "target"));
  }

  private CompletableFuture<NodeId> transfer(@Nullable NodeId target) {
    return administer(
        new Administer(new TransferLeadership(target)),
        response -> NodeId.of(response.content().toUtf8()),
        TransferFailedException::new);
  }

  /**
   * Takes a snapshot on this server, and compacts its log.
   *
   * @return completes with the last entry in the snapshot. It fails like {@link #change}, but with
   *     a {@link SnapshotFailedException} if the server could not take the snapshot.
   */
  public CompletableFuture<EntryId> snapshot(NodeId server) {
    return administer(
        new TakeSnapshot(requireNonNull(server, "server")),
        response -> new EntryId(response.index(), response.term()),
        SnapshotFailedException::new);
  }

  /**
   * Takes an online backup: writes the present state of the state machine to a file. The backup
   * contains every command that had completed before this call. {@code Recovery.restore} begins a
   * new cluster with it.
   *
   * <p>The client chooses a follower, which takes a snapshot. It skips a server that is marked as
   * diverged, and begins again on another server if its source is gone. The file gets its name when
   * it is complete and durable. Closing the client ends the backup.
   *
   * @param file new file, in an existing directory
   * @return completes with the description of the backup. It fails like {@link #snapshot}, or with
   *     an {@link IOException} if the file exists or cannot be written.
   */
  public CompletableFuture<Backup> backup(Path file) {
    return new BackupDownload(client, file, timeout).start(null);
  }

  /**
   * Writes a backup with the state of this server, even if it is marked as diverged; see
   * {@link #backup(Path)}.
   */
  public CompletableFuture<Backup> backup(Path file, NodeId server) {
    return new BackupDownload(client, file, timeout).start(requireNonNull(server, "server"));
  }

  /**
   * Writes a backup without a quorum, from the server that has applied most. Otherwise like
   * {@link #backup(Path)}.
   *
   * <p><b>The backup may lack commands that have completed</b>, because nobody confirms that this
   * server has them all.
   */
  public CompletableFuture<Backup> backupLocalState(Path file) {
    return BackupDownload.ofLocalState(client, file, timeout).start(null);
  }

  /** Writes a backup of this server without a quorum; see {@link #backupLocalState(Path)}. */
  public CompletableFuture<Backup> backupLocalState(Path file, NodeId server) {
    return BackupDownload.ofLocalState(client, file, timeout)
        .start(requireNonNull(server, "server"));
  }

  /**
   * Balances the leaders of all groups evenly over their members; see
   * {@link io.quorate.RaftServer#spreadLeaders}.
   *
   * @return completes when a server has accepted the request. The transfers follow. It fails like
   *     {@link #change}, but with a {@link TransferFailedException} if the server has only one
   *     group.
   */
  @SuppressWarnings("NullAway") // Void has no other value.
  public CompletableFuture<Void> spreadLeaders() {
    return administer(new SpreadLeaders(), response -> null, TransferFailedException::new);
  }

  /**
   * Balances the leaders of all groups over their running voters with the highest priority; see
   * {@link io.quorate.RaftServer#spreadLeadersByPriority}.
   *
   * @return completes and fails like {@link #spreadLeaders}
   */
  @SuppressWarnings("NullAway") // Void has no other value.
  public CompletableFuture<Void> spreadLeadersByPriority() {
    return administer(
        new SpreadLeaders(/* isByPriority= */ true),
        response -> null,
        TransferFailedException::new);
  }

  /**
   * Decides a command for which the cluster waits, without the servers that are missing; see
   * {@link io.quorate.RaftNode#decideCommand}.
   *
   * @return completes with the index when the decision is committed. It fails like {@link #change},
   *     but with an {@link IllegalArgumentException} if the cluster does not wait for this command.
   */
  public CompletableFuture<Long> decideCommand(long index, CommandDecision decision) {
    return administer(
        new ClientRequest.DecideCommand(index, requireNonNull(decision, "decision")),
        response -> index,
        UnavailableException::new);
  }

  private <T> CompletableFuture<T> administer(
      ClientRequest.Action action,
      Function<ClientResponse, T> result,
      Function<String, RaftException> refusal) {
    return client.start(
        new AdminCall<>(action, result, refusal, ClientCall.deadlineAfter(timeout)));
  }

  /**
   * Returns the status and the health of every server that answers within a second, sorted by their
   * ids. The leader reports the servers that do not answer. {@link Health#findings} returns the
   * problems of the whole cluster.
   *
   * <p>The future fails if no server answers within the timeout of this client.
   */
  public CompletableFuture<List<ServerReport>> reports() {
    return client.reports(ClientCall.deadlineAfter(timeout));
  }

  /**
   * Fails the open requests, and stops the threads that no other client uses. A second call has no
   * effect.
   */
  @Override
  public void close() {
    client.close();
  }

  /** Returns whether this client is closed, so that a retry is useless. */
  public boolean isClosed() {
    return client.isClosed();
  }

  /**
   * The description of a client. Set at least one server. Not safe for use by several threads.
   *
   * @param <C> type of the commands
   * @param <R> type of the results
   */
  public static final class Builder<C, R> {
    private final NetworkSettings.Builder settings;
    private final Codec<C> commands;
    private final Codec<R> results;
    private final List<NodeAddress> servers = new ArrayList<>();
    private GroupId group = GroupId.FIRST;
    private Duration timeout = Duration.ofSeconds(10);
    private @Nullable GroupIdentity identity;

    private boolean onlyGivenServers;
    private boolean retries = true;
    private @Nullable Duration hedgeAfter;
    private int maxInFlightBytes = 64 << 20;
    private @Nullable RunningClient threadOf;

    private Builder(String clusterId, Codec<C> commands, Codec<R> results) {
      this.settings = new NetworkSettings.Builder(clusterId);
      this.commands = requireNonNull(commands, "commands");
      this.results = requireNonNull(results, "results");
    }

    /**
     * Adds servers, as {@code host:port}. The client learns the others from them.
     *
     * <p>When a server restarts at a new IP address, the JVM's DNS cache keeps the old one for up
     * to 30 s. The servers therefore tell their clients the IP addresses of the members, and a
     * client uses one, with a warning, until the name works again. This needs a direct connection
     * to a member: a client behind a proxy is told nothing.
     */
    public Builder<C, R> servers(String... addresses) {
      return servers(Arrays.asList(addresses));
    }

    /** Adds servers; see {@link #servers(String...)}. */
    public Builder<C, R> servers(Collection<String> addresses) {
      addresses.forEach(address -> servers.add(AddressChecks.reachable(NodeAddress.of(address))));
      return this;
    }

    /**
     * Sets the group id on a {@link io.quorate.RaftServer}. By default, the client uses group 0.
     */
    public Builder<C, R> group(long number) {
      group = new GroupId(number);
      return this;
    }

    /**
     * Sets whether the client connects only to the addresses in {@link #servers}, as behind a load
     * balancer or a tunnel. The default is false: it also uses the members' own addresses, once its
     * group has answered there. With true, {@link RaftClient#reports} and requests for one server
     * reach only the servers that answer at the given addresses.
     */
    public Builder<C, R> onlyGivenServers(boolean only) {
      onlyGivenServers = only;
      return this;
    }

    /**
     * Names the identity of the group, which {@code quorate status} and
     * {@link io.quorate.StatePosition#cluster} show. The client then uses only servers that name
     * this identity. While it finds no such server, its requests fail at their timeouts.
     *
     * <p>By default, the client learns the identity from the first given address that names one. It
     * keeps that identity until it is closed, and resumes when its cluster returns. So build a new
     * client after a restore, or after its group was created again.
     *
     * @throws IllegalArgumentException if the text is not 32 hexadecimal digits
     */
    public Builder<C, R> identity(String identity) {
      this.identity = GroupIdentity.parse(UserInput.strip(requireNonNull(identity, "identity")));
      return this;
    }

    /** Sets the timeout of requests without one. The default is 10 s. */
    public Builder<C, R> timeout(Duration timeout) {
      this.timeout = NetworkSettings.positive("timeout", timeout);
      return this;
    }

    /**
     * Sets whether the client retries a request if a server has received it, but not carried it out
     * within some seconds or half of its timeout, or has fallen silent. The default is true.
     * Without retries, the request waits for that server until its timeout, and later commands wait
     * behind a command. A command that was refused only to keep the order is always sent again.
     *
     * <p>When a command or a query has waited for 100 ms, the client asks its server and another
     * one for their status, and a further one if that one is silent or has no leader.
     *
     * <ul>
     *   <li>If the server is silent or cut off, and the others follow another leader, the client
     *       moves its requests to that leader, so a failover takes about as long as the election.
     *   <li>If the server is silent, but still leads, the client moves its requests to a follower
     *       after about a second.
     *   <li>If the server answers, but has not completed the request, the client keeps waiting, and
     *       after 3 s also asks a second server. If the request's timeout is below 6 s and the
     *       server has completed nothing meanwhile, the client asks after half of that timeout.
     *   <li>If a follower rejects the request because of its own disk or state machine, the client
     *       leaves it at once.
     * </ul>
     *
     * <p>Requests leave a server whose handshake takes more than 2 s, but the client still uses
     * that connection if it is ready within 10 s. After repeated slow or rejected handshakes, it
     * avoids that address for a random time of up to 3.2 s.
     *
     * <p>If a server does not answer, the client repeats a call of {@code changes} on another
     * server after 3 s, and a watch after 5 s. It never moves a call that administers the cluster
     * to another server.
     */
    public Builder<C, R> retries(boolean retries) {
      this.retries = retries;
      return this;
    }

    /**
     * Turns on hedged reads: a query also goes to a second server if the first has not answered
     * within this time, and the first result wins. A good delay is near the 95th percentile of your
     * queries. By default, queries are not hedged.
     *
     * <p>Both attempts have the consistency of the query. For {@link ReadConsistency#LOCAL} and
     * {@link ReadConsistency#atLeast}, every server also waits until it has applied the commands of
     * this client that had completed before the query.
     *
     * <p>In the long run, the client hedges at most one query in ten, and one more a second while a
     * server is silent. New queries avoid a server that is silent or has just been overtaken.
     *
     * <p>Up to ten queries in a row can be hedged. Once a second server has overtaken a silent one,
     * the client hedges all queries that wait for the silent one, and fewer of the later ones. New
     * queries avoid an overtaken server for 2 s. One failed attempt does not fail the query while
     * the other is open.
     *
     * <p>The leader tells its followers of a commit up to 5 ms late, or up to 50 ms with commit
     * coalescing on a server with many busy groups. If the leader pauses within that time after a
     * write of this client, the second server cannot answer either, and the query waits for the
     * election. Under load, a follower may get a write 5 ms later, and a query after that write
     * waits for it there. If a forced configuration has lost the client's last write, the client's
     * next queries time out, until the client notices the loss and stops waiting for that write.
     *
     * @throws IllegalArgumentException if the delay is not positive, or longer than a day
     */
    public Builder<C, R> hedgeAfter(Duration delay) {
      if (NetworkSettings.positive("hedgeAfter", delay).compareTo(Duration.ofDays(1)) > 0) {
        throw new IllegalArgumentException("hedgeAfter is " + delay + ", must be up to a day");
      }
      hedgeAfter = delay;
      return this;
    }

    /**
     * Sets the number of bytes of commands and queries that may be in flight. The default is 64
     * MiB. Further ones fail with an {@link io.quorate.OverloadedException}.
     */
    public Builder<C, R> maxInFlightBytes(int bytes) {
      maxInFlightBytes = bytes;
      return this;
    }

    /**
     * Sets whether this client is a tool of an operator, which may use the few connections that a
     * server reserves for the time when clients have used up theirs. The default is false. This
     * gives no rights, and with TLS only the certificate decides.
     */
    public Builder<C, R> operator(boolean operator) {
      settings.operator = operator;
      return this;
    }

    /**
     * Uses the network thread of another client, which saves threads and CPU time if a process has
     * many clients. A callback or a codec that blocks this thread then stops all of them. By
     * default, each client has its own thread.
     *
     * <p>Connections, sessions and settings are not shared. Close the clients in any order: the
     * thread ends with the last one. If it has ended already, this client starts its own. The
     * thread keeps the name and the context class loader of its first client.
     */
    public Builder<C, R> shareThreadWith(RaftClient<?, ?> other) {
      threadOf = requireNonNull(other, "other").client;
      return this;
    }

    /** Uses mutual TLS with these certificates. By default there is no TLS. */
    public Builder<C, R> tls(Tls certificates) {
      settings.tls = requireNonNull(certificates, "certificates").files();
      return this;
    }

    /**
     * Returns a client, which connects with its first request. From then on, it keeps one
     * connection and follows the members, also while it is idle.
     *
     * @throws IllegalStateException if there is no server
     * @throws UncheckedIOException if the files of {@link #tls} cannot be used, or if the
     *     application has a version of Netty or protobuf that cannot work
     */
    public RaftClient<C, R> build() {
      if (servers.isEmpty()) {
        throw new IllegalStateException("call servers with at least one address");
      }
      try {
        NetworkSettings built = settings.build();
        TargetGroup destination = new TargetGroup(
            servers,
            group,
            identity,
            onlyGivenServers,
            results instanceof ExpectedMachine<?> machine ? machine : null);
        RunningClient client = Libraries.PRESENT.start(
            built.usesTls(),
            () -> new RunningClient(
                built, destination, retries, hedgeAfter, maxInFlightBytes, threadOf));
        return new RaftClient<>(commands, results, timeout, client);
      } catch (IOException e) {
        throw new UncheckedIOException(e.getMessage(), e);
      }
    }
  }
}
