// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A server of SOFAJRaft with its defaults: Bolt, a log in RocksDB that is synced, and pipelined
 * replication. It takes no snapshots and keeps no statistics of RocksDB, both to its advantage.
 * Several groups share the port and the timers, and the servers lead them in turn, as for Quorate.
 */
final class JRaftServer implements Target {
  private static final int HOUR_MILLIS = 3_600_000;

  /** Election timeout while many groups start, which takes several seconds. */
  private static final int START_MILLIS = 10_000;

  /** The default of Quorate, instead of two seconds. */
  private static final int READ_TIMEOUT_MILLIS = 10_000;

  private final State state = new State();
  private final Scenario scenario;
  private final List<PeerId> servers;
  private final List<Node> nodes = new ArrayList<>();

  /** Numbers of the groups that this server has led at the last check. */
  private int[] led = {};

  private int turn;

  JRaftServer(HostSettings settings, int number, Consumer<NodeOptions> changes) throws IOException {
    scenario = settings.scenario();
    if (scenario.groups() > 1) {
      // All groups share these pools. Commands never end if one reaches its default of 64 threads.
      System.setProperty("jraft.closure.threadpool.size.max", "2000");
      System.setProperty("jraft.internal.closure.threadpool.size.max", "2000");
    }
    servers = members(settings).listPeers();
    // The server that RaftGroupService would create differs only in listening on all interfaces.
    RpcServer rpc = new BoltRpcServer(
        new com.alipay.remoting.rpc.RpcServer(HostSettings.LOOPBACK, settings.port(number), true));
    RaftRpcServerFactory.addRaftRequestProcessors(rpc);
    rpc.registerProcessor(new JRaftClients.Processor(this));
    for (int group = 0; group < scenario.groups(); group++) {
      String name = groupName(group);
      NodeOptions options = options(settings, settings.directory(number).resolve(name));
      options.setFsm(group == 0 ? state : new State());
      changes.accept(options);
      PeerId self = PeerId.parsePeer(settings.address(number));
      nodes.add(new RaftGroupService(name, self, options, rpc, true).start(false));
    }
    rpc.init(null);
  }

  static String groupName(int group) {
    return HostSettings.CLUSTER + group;
  }

  static Configuration members(HostSettings settings) {
    return JRaftUtils.getConfiguration(
        String.join(",", HostSettings.forAllServers(settings::address)));
  }

  private static NodeOptions options(HostSettings settings, Path directory) throws IOException {
    Files.createDirectories(directory);
    NodeOptions options = new NodeOptions();
    options.setInitialConf(members(settings));
    options.setLogUri(directory.resolve("log").toString());
    options.setRaftMetaUri(directory.resolve("meta").toString());
    options.getRaftOptions().setSync(true);
    options.getRaftOptions().setOpenStatistics(false);
    if (settings.scenario().groups() > 1) {
      options.setElectionTimeoutMs(START_MILLIS);
      // Each group has several queues, which allocate all their slots at the start.
      options.getRaftOptions().setDisruptorBufferSize(2048);
      options.setSharedTimerPool(true);
      options.setSharedElectionTimer(true);
      options.setSharedVoteTimer(true);
      options.setSharedStepDownTimer(true);
      options.setSharedSnapshotTimer(true);
    }
    return options;
  }

  /** Also keeps the first leaders in office while the cluster is paused between its turns. */
  @Override
  public boolean isReady() {
    if (nodes.stream().map(Node::getLeaderId).anyMatch(id -> id == null || id.isEmpty())) {
      return false;
    }
    if (nodes.size() > 1 && !spreadLeaders()) {
      return false;
    }
    for (Node node : nodes) {
      if (scenario != Scenario.FAILOVER
          && node.getOptions().getElectionTimeoutMs() != HOUR_MILLIS) {
        node.resetElectionTimeoutMs(HOUR_MILLIS);
      }
    }
    led = IntStream.range(0, nodes.size())
        .filter(group -> nodes.get(group).isLeader())
        .toArray();
    return true;
  }

  /** Hands over the groups that another server should lead. Returns whether all are in place. */
  private boolean spreadLeaders() {
    boolean areInPlace = true;
    for (int group = 0; group < nodes.size(); group++) {
      Node node = nodes.get(group);
      PeerId wanted = servers.get(group % Scenario.SERVERS);
      if (!wanted.equals(node.getLeaderId())) {
        areInPlace = false;
        if (node.isLeader()) {
          node.transferLeadershipTo(wanted);
        }
      }
    }
    return areInPlace;
  }

  @Override
  public boolean takesLoad() {
    return scenario.clients() == 0 && led.length > 0;
  }

  @Override
  public CompletableFuture<?> send(byte[] command) {
    if (scenario == Scenario.FAILOVER) {
      return propose(0, command);
    }
    turn = (turn + 1) % led.length;
    return propose(led[turn], command);
  }

  /** Uses ReadIndex, which by default confirms the leadership with a majority (ReadOnlySafe). */
  @Override
  public CompletableFuture<?> read() {
    CompletableFuture<Long> result = new CompletableFuture<>();
    firstGroup().readIndex(new byte[0], new ReadIndexClosure(READ_TIMEOUT_MILLIS) {
      @Override
      public void run(Status status, long index, byte[] context) {
        if (status.isOk()) {
          result.complete(applied());
        } else {
          result.completeExceptionally(new IllegalStateException(status.toString()));
        }
      }
    });
    return result;
  }

  @Override
  public boolean isLeader() {
    return firstGroup().isLeader(/* blocking= */ false);
  }

  @Override
  public long applied() {
    return state.counter.count();
  }

  Node firstGroup() {
    return nodes.get(0);
  }

  CompletableFuture<byte[]> propose(int group, byte[] command) {
    Proposal proposal = new Proposal();
    nodes.get(group).apply(new Task(ByteBuffer.wrap(command), proposal));
    return proposal.result;
  }

  private static final class Proposal implements Closure {
    final CompletableFuture<byte[]> result = new CompletableFuture<>();

    /** Reports a failure. The state machine completes the proposals that succeed. */
    @Override
    public void run(Status status) {
      result.completeExceptionally(new IllegalStateException(status.toString()));
    }
  }

  private static final class State extends StateMachineAdapter {
    private final Counter counter = new Counter();

    @Override
    public void onApply(Iterator entries) {
      for (; entries.hasNext(); entries.next()) {
        byte[] result = counter.apply();
        if (entries.done() instanceof Proposal proposal) {
          proposal.result.complete(result);
        }
      }
    }
  }
}
