// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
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
import java.util.concurrent.CompletableFuture;

/**
 * A server of SOFAJRaft with its defaults: Bolt, a log in RocksDB that is synced, and pipelined
 * replication. It takes no snapshots and keeps no statistics of RocksDB, both to its advantage.
 */
final class JRaftServer implements Target {
  private static final int HOUR_MILLIS = 3_600_000;

  private final Node node;

  JRaftServer(HostSettings settings, int number) throws IOException {
    Path directory = Files.createDirectories(settings.directory(number));
    NodeOptions options = new NodeOptions();
    options.setInitialConf(JRaftUtils.getConfiguration(
        String.join(",", HostSettings.forAllServers(settings::address))));
    options.setFsm(new State());
    options.setLogUri(directory.resolve("log").toString());
    options.setRaftMetaUri(directory.resolve("meta").toString());
    options.getRaftOptions().setSync(true);
    options.getRaftOptions().setOpenStatistics(false);
    // The server that RaftGroupService would create differs only in listening on all interfaces.
    RpcServer rpc = new BoltRpcServer(
        new com.alipay.remoting.rpc.RpcServer(HostSettings.LOOPBACK, settings.port(number), true));
    RaftRpcServerFactory.addRaftRequestProcessors(rpc);
    PeerId id = new PeerId(HostSettings.LOOPBACK, settings.port(number));
    node = new RaftGroupService(HostSettings.CLUSTER, id, options, rpc).start();
  }

  /** Also keeps the first leader in office while the cluster is paused between its turns. */
  @Override
  public boolean isReady() {
    PeerId leader = node.getLeaderId();
    if (leader == null || leader.isEmpty()) {
      return false;
    }
    if (node.getOptions().getElectionTimeoutMs() != HOUR_MILLIS) {
      node.resetElectionTimeoutMs(HOUR_MILLIS);
    }
    return true;
  }

  @Override
  public boolean takesLoad() {
    return node.isLeader();
  }

  @Override
  public CompletableFuture<?> send(byte[] command) {
    Proposal proposal = new Proposal();
    node.apply(new Task(ByteBuffer.wrap(command), proposal));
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
