// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/** A server of Apache Ratis with its segmented log, which it syncs by default. */
final class RatisServer implements Target {
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));

  private final PeerState state;
  private final ClientId self = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private final RaftServer.Division division;

  /** The way to the leader, if this server follows one. */
  private @Nullable RaftClient forwarder;

  RatisServer(HostSettings settings, int number) throws IOException {
    state = PeerState.of(settings.scenario());
    List<RaftPeer> peers = IntStream.range(0, Scenario.SERVERS)
        .mapToObj(server -> RaftPeer.newBuilder()
            .setId(HostSettings.name(server))
            .setAddress(settings.advertisedAddress(server))
            .build())
        .toList();
    RaftServer server = RaftServer.newBuilder()
        .setServerId(peers.get(number).getId())
        .setGroup(RaftGroup.valueOf(GROUP, peers))
        .setStateMachine(new Machine(settings.directory(number).resolve("snapshot")))
        .setOption(RaftStorage.StartupOption.RECOVER)
        .setProperties(properties(settings, number))
        .build();
    server.start();
    division = server.getDivision(GROUP);
  }

  private static RaftProperties properties(HostSettings settings, int number) {
    RaftProperties all = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(all, List.of(settings.directory(number).toFile()));
    if (settings.library() == Library.RATIS_NETTY) {
      RaftConfigKeys.Rpc.setType(all, SupportedRpcType.NETTY);
      NettyConfigKeys.Server.setHost(all, HostSettings.LOOPBACK);
      NettyConfigKeys.Server.setPort(all, settings.port(number));
    } else {
      GrpcConfigKeys.Server.setHost(all, HostSettings.LOOPBACK);
      GrpcConfigKeys.Server.setPort(all, settings.port(number));
      GrpcConfigKeys.Server.setHeartbeatChannel(all, false);
      if (!settings.scenario().hasProxies()) {
        // Larger batches save more than a pipeline does, unless a round trip is long.
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(all, 1);
      }
    }
    RaftServerConfigKeys.Read.setOption(all, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    // The default refuses a part of the commands that an open load has in flight.
    RaftServerConfigKeys.Write.setElementLimit(all, 16_384);
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(all, millis(0));
    RaftServerConfigKeys.Log.setLogMetadataEnabled(all, false);
    // Each entry of the log and each reply of the last minute would stay in the heap.
    RaftServerConfigKeys.RetryCache.setExpiryTime(all, millis(1000));
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(all, true);
    RaftServerConfigKeys.Log.setPurgePreservationLogNum(all, 100_000);

    // A long timeout keeps the first leader in office, and an idle cluster quiet.
    int timeout = Scenario.ELECTION_MILLIS * (settings.scenario() == Scenario.FAILOVER ? 1 : 10);
    RaftServerConfigKeys.Rpc.setTimeoutMin(all, millis(timeout));
    RaftServerConfigKeys.Rpc.setTimeoutMax(all, millis(2 * timeout));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(all, millis(Scenario.ELECTION_MILLIS));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(all, millis(2 * Scenario.ELECTION_MILLIS));
    return all;
  }

  private static TimeDuration millis(int millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public boolean isReady() {
    return division.getInfo().isLeader() ? takesLoad() : division.getInfo().getLeaderId() != null;
  }

  @Override
  public boolean takesLoad() {
    return division.getInfo().isLeaderReady();
  }

  @Override
  public void prepare(Load load) {
    if (forwarder == null && !takesLoad()) {
      forwarder = RaftClient.newBuilder()
          .setRaftGroup(division.getGroup())
          .setLeaderId(division.getInfo().getLeaderId())
          .setProperties(new RaftProperties())
          .build();
    }
  }

  @Override
  public CompletableFuture<?> send(byte[] offered) {
    Message command = message(state.newCommand(offered));
    return forwarder == null || takesLoad()
        ? submit(command, RaftClientRequest.writeRequestType())
        : forwarder.async().send(command).thenApply(this::result);
  }

  @Override
  public CompletableFuture<?> read() {
    return submit(message(state.newQuery()), RaftClientRequest.readRequestType());
  }

  /** Calls the division, because the server would hand each request to a pool and wait for it. */
  private CompletableFuture<?> submit(Message message, RaftClientRequest.Type type) {
    RaftClientRequest request = RaftClientRequest.newBuilder()
        .setClientId(self)
        .setServerId(division.getId())
        .setGroupId(GROUP)
        .setCallId(calls.incrementAndGet())
        .setMessage(message)
        .setType(type)
        .build();
    try {
      return ((RaftClientAsynchronousProtocol) division)
          .submitClientRequestAsync(request)
          .thenApply(this::result);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private Object result(RaftClientReply reply) {
    if (!reply.isSuccess()) {
      throw new IllegalStateException(reply.getException());
    }
    return state.decode(reply.getMessage().getContent().toByteArray());
  }

  private static Message message(byte[] bytes) {
    return Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes));
  }

  @Override
  public long applied() {
    return state.count();
  }

  private final class Machine extends BaseStateMachine {
    private final Path snapshot;

    Machine(Path snapshot) {
      this.snapshot = snapshot;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      LogEntryProto entry = transaction.getLogEntry();
      Message result = answer(
          entry.getStateMachineLogEntry().getLogData().toByteArray(),
          transaction.getClientRequest() != null);
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(result);
    }

    @Override
    public CompletableFuture<Message> query(Message query) {
      return CompletableFuture.completedFuture(
          answer(query.getContent().toByteArray(), /* needsResult= */ true));
    }

    private Message answer(byte[] request, boolean needsResult) {
      return message(state.apply(request, 0, request.length, needsResult));
    }

    /** Lets Ratis purge its log. No server restarts with so long a log, so none reads the file. */
    @Override
    public long takeSnapshot() throws IOException {
      Files.write(snapshot, state.snapshot());
      return getLastAppliedTermIndex().getIndex();
    }
  }
}
