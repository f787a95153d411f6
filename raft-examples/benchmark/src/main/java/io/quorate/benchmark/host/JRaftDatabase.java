// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.util.Utils;
import io.quorate.benchmark.database.Database;
import io.quorate.benchmark.database.JRaftStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A server of SOFAJRaft with a database. It takes snapshots only on demand. */
final class JRaftDatabase implements Target, DatabaseServer {
  private final JRaftStore store;
  private final JRaftServer server;
  private final Node node;

  JRaftDatabase(HostSettings settings, int number) throws IOException {
    Path directory = settings.directory(number);
    store = new JRaftStore(directory.resolve("state"), settings.initialDatabase(number));
    server = new JRaftServer(settings, number, options -> {
      options.setFsm(store);
      options.setSnapshotUri(directory.resolve("raft/snapshots").toString());
      options.setSnapshotIntervalSecs(0);
      options.setRpcInstallSnapshotTimeout((int) QuorateDatabase.LONG_TIMEOUT.toMillis());
      var raft = options.getRaftOptions();
      raft.setMaxByteCountPerRpc(Math.max(raft.getMaxByteCountPerRpc(), Utils.RAFT_DATA_BUF_SIZE));
    });
    node = server.node();
  }

  @Override
  public boolean isReady() {
    return server.isReady();
  }

  @Override
  public boolean takesLoad() {
    return server.takesLoad();
  }

  @Override
  public CompletableFuture<?> send(byte[] command) {
    return call(done -> node.apply(new Task(ByteBuffer.wrap(command), done)));
  }

  @Override
  public Database database() {
    return store.database();
  }

  /** Takes two snapshots, because SOFAJRaft keeps the log since the one before the last. */
  @Override
  public void compactLog() {
    for (int i = 0; i < 2; i++) {
      send(new byte[1]).join();
      call(node::snapshot).join();
    }
    send(new byte[1]).join();
  }

  @Override
  public CompletableFuture<?> addLearner(HostSettings learner) {
    call(node::snapshot).join();
    return call(done -> node.addLearners(peers(learner), done));
  }

  @Override
  public CompletableFuture<?> removeLearner(HostSettings learner) {
    return call(done -> node.removeLearners(peers(learner), done));
  }

  private static List<PeerId> peers(HostSettings settings) {
    return List.of(PeerId.parsePeer(settings.address(settings.server())));
  }

  private static CompletableFuture<?> call(Consumer<Closure> request) {
    CompletableFuture<Status> result = new CompletableFuture<>();
    request.accept(result::complete);
    return result.thenAccept(status -> {
      if (!status.isOk()) {
        throw new IllegalStateException(status.toString());
      }
    });
  }
}
