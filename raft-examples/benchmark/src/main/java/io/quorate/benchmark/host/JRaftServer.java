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
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A server of SOFAJRaft with its defaults: Bolt, a log in RocksDB that is synced, and pipelined
 * replication. It keeps no statistics of RocksDB, to its advantage.
 */
final class JRaftServer implements Target {
  private static final String GROUP = HostSettings.CLUSTER;
  private static final int HOUR_MILLIS = 3_600_000;

  /** The default of Quorate, instead of two seconds. */
  private static final int READ_TIMEOUT_MILLIS = 10_000;

  /** As in the library's example of a counter. */
  private static final int SNAPSHOT_SECONDS = 30;

  private static final String SNAPSHOT_FILE = "data";

  private final PeerState state;
  private final Scenario scenario;
  private final Node node;

  /** The way to the leader, if this server follows one that stays in office. */
  private @Nullable JRaftForwarder forwarder;

  JRaftServer(HostSettings settings, int number, Consumer<NodeOptions> changes) throws IOException {
    scenario = settings.scenario();
    state = PeerState.of(scenario);

    // The server that RaftGroupService would create differs only in listening on all interfaces.
    RpcServer rpc = new BoltRpcServer(
        new com.alipay.remoting.rpc.RpcServer(HostSettings.LOOPBACK, settings.port(number), true));
    RaftRpcServerFactory.addRaftRequestProcessors(rpc);
    rpc.registerProcessor(new JRaftForwarder.Processor(this));
    NodeOptions options = options(settings, settings.directory(number).resolve(GROUP));
    options.setFsm(new Machine());
    if (scenario.hasLedger()) {
      options.setSnapshotUri(settings.directory(number).resolve("snapshots").toString());
      options.setSnapshotIntervalSecs(SNAPSHOT_SECONDS);
    }
    changes.accept(options);
    PeerId self = PeerId.parsePeer(settings.advertisedAddress(number));
    node = new RaftGroupService(GROUP, self, options, rpc, true).start(false);
    rpc.init(null);
  }

  private static Configuration members(HostSettings settings) {
    return JRaftUtils.getConfiguration(
        String.join(",", HostSettings.forAllServers(settings::advertisedAddress)));
  }

  private static NodeOptions options(HostSettings settings, Path directory) throws IOException {
    Files.createDirectories(directory);
    NodeOptions options = new NodeOptions();
    options.setInitialConf(members(settings));
    options.setLogUri(directory.resolve("log").toString());
    options.setRaftMetaUri(directory.resolve("meta").toString());
    options.getRaftOptions().setSync(true);
    options.getRaftOptions().setOpenStatistics(false);

    return options;
  }

  /** Also keeps the first leader in office while the cluster is paused between its turns. */
  @Override
  public boolean isReady() {
    PeerId leader = node.getLeaderId();
    if (leader == null || leader.isEmpty()) {
      return false;
    }
    if (scenario != Scenario.FAILOVER && node.getOptions().getElectionTimeoutMs() != HOUR_MILLIS) {
      node.resetElectionTimeoutMs(HOUR_MILLIS);
    }
    return true;
  }

  @Override
  public boolean takesLoad() {
    return node.isLeader(/* blocking= */ false);
  }

  @Override
  public void prepare(Load load) {
    if (forwarder == null && !takesLoad()) {
      forwarder = new JRaftForwarder(node.getLeaderId().getEndpoint());
    }
  }

  @Override
  public CompletableFuture<?> send(byte[] offered) {
    byte[] command = state.newCommand(offered);
    return (forwarder == null ? propose(command) : forwarder.send(command))
        .thenApply(state::decode);
  }

  /** Uses ReadIndex, which by default confirms the leadership with a majority (ReadOnlySafe). */
  @Override
  public CompletableFuture<?> read() {
    CompletableFuture<Object> result = new CompletableFuture<>();
    node.readIndex(new byte[0], new ReadIndexClosure(READ_TIMEOUT_MILLIS) {
      @Override
      public void run(Status status, long index, byte[] context) {
        if (status.isOk()) {
          result.complete(state.readLocally());
        } else {
          result.completeExceptionally(new IllegalStateException(status.toString()));
        }
      }
    });
    return result;
  }

  @Override
  public long applied() {
    return state.count();
  }

  Node node() {
    return node;
  }

  CompletableFuture<byte[]> propose(byte[] command) {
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

  private final class Machine extends StateMachineAdapter {
    @Override
    public void onApply(Iterator entries) {
      for (; entries.hasNext(); entries.next()) {
        ByteBuffer data = entries.getData();
        byte[] result = state.apply(
            data.array(),
            data.arrayOffset() + data.position(),
            data.remaining(),
            entries.done() != null);
        if (entries.done() instanceof Proposal proposal) {
          proposal.result.complete(result);
        }
      }
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
      try {
        Files.write(Path.of(writer.getPath(), SNAPSHOT_FILE), state.snapshot());
        writer.addFile(SNAPSHOT_FILE);
        done.run(Status.OK());
      } catch (IOException e) {
        done.run(new Status(RaftError.EIO, "%s", e));
      }
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
      try {
        state.restore(Files.readAllBytes(Path.of(reader.getPath(), SNAPSHOT_FILE)));
        return true;
      } catch (IOException _) {
        return false;
      }
    }
  }
}
