// SPDX-License-Identifier: Apache-2.0
import io.quorate.*;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.storage.rocksdb.*;
import java.io.*;
import java.nio.file.Path;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/**
 * The program that wrote servers.zip with the jars of commit 5356a58. Its argument is an empty
 * directory, and it ends with kill -9. The commands of each cluster add up to 123.
 *
 * <pre>
 *   plain      n1 to n3, no snapshots, restarted once
 *   failed     n1 to n3; apply has thrown on the last committed command, which is -1
 *   replaced   snapshots inside the log's directory, as the counter example had them; n4 has replaced n1
 *   killed     like replaced, but everything is still in the write-ahead log
 * </pre>
 */
public class WriteServers {
  static final NodeId N1 = NodeId.of("n1"), N2 = NodeId.of("n2"), N3 = NodeId.of("n3"), N4 = NodeId.of("n4");
  static final List<NodeId> FIRST = List.of(N1, N2, N3);
  static final CountDownLatch MAY_THROW = new CountDownLatch(1);
  static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofSeconds(2))
      .electionTimers(false)
      .snapshots(SnapshotPolicy.ON_DEMAND.withTrailingEntries(5))
      .build();

  static final class Sum implements StateMachine<Long, Long> {
    long sum;

    public Long apply(Entry<Long> entry) {
      if (entry.command() < 0) {
        await(() -> MAY_THROW.getCount() == 0);
        throw new IllegalArgumentException("negative");
      }
      return sum += entry.command();
    }

    public Capture snapshot() {
      long captured = sum;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    public void restore(InputStream in) throws IOException {
      sum = new DataInputStream(in).readLong();
    }
  }

  static final class Cluster {
    final Map<NodeId, RaftNode<Long, Long>> nodes = new TreeMap<>();
    final MemoryNetwork network = new MemoryNetwork();
    final Path directory;
    final boolean hasSnapshots;

    Cluster(Path directory, boolean hasSnapshots, boolean isNew) throws IOException {
      this.directory = directory;
      this.hasSnapshots = hasSnapshots;
      for (NodeId id : FIRST) {
        nodes.put(id, (isNew ? builder(id).bootstrap(FIRST) : builder(id).restart()).start());
      }
      await(() -> {
        if (leader().status().role() != RaftRole.LEADER) {
          leader().campaign();
        }
        return leader().status().role() == RaftRole.LEADER;
      });
    }

    RaftNode.Builder<Long, Long> builder(NodeId id) throws IOException {
      Path data = directory.resolve(id.value());
      var builder = RaftNode.builder(new Sum(), Codec.int64()).config(CONFIG).transport(network.transport(id));
      return hasSnapshots
          ? builder.storage(RocksDbLogStorage.open(data, new LogOwner("counter", id)))
              .snapshots(FileSnapshotStore.open(data.resolve("snapshots")))
          : builder.storage(RocksDbLogStorage.open(data));
    }

    RaftNode<Long, Long> leader() {
      return nodes.get(N2);
    }

    void add(int times) {
      for (int i = 0; i < times; i++) {
        leader().propose(1L).join();
      }
    }

    void snapshot() {
      long last = leader().status().lastIndex();
      for (var node : nodes.values()) {
        await(() -> node.status().lastApplied() >= last);
        node.snapshot().join();
      }
    }

    void close() {
      nodes.values().forEach(RaftNode::close);
    }
  }

  static Cluster replace(Path directory) throws IOException {
    Cluster cluster = new Cluster(directory, true, true);
    cluster.add(50);
    cluster.snapshot();
    cluster.add(50);
    cluster.snapshot();
    cluster.add(10);
    cluster.nodes.put(N4, cluster.builder(N4).join().start());
    cluster.leader().change(c -> c.addVoter(N4, "10.0.0.4:7100").remove(N1)).join();
    cluster.add(13);
    return cluster;
  }

  static void fail(Path directory) throws IOException {
    Cluster cluster = new Cluster(directory, false, true);
    cluster.add(123);
    long index = cluster.leader().status().lastIndex() + 1;
    cluster.leader().propose(-1L);
    cluster.nodes.values().forEach(node -> await(() -> node.status().commitIndex() >= index));
    // The votes write the commit index to the disks.
    cluster.leader().transferLeadership(N3).join();
    cluster.nodes.values().forEach(node -> await(() -> node.status().commitIndex() > index));
    MAY_THROW.countDown();
    cluster.nodes.values().forEach(node -> await(() -> node.status().stopReason() != null));
    cluster.close();
  }

  static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      java.util.concurrent.locks.LockSupport.parkNanos(100_000_000);
    }
  }

  public static void main(String[] args) throws Exception {
    Path top = Path.of(args[0]);
    for (boolean isNew : List.of(true, false)) {
      Cluster plain = new Cluster(top.resolve("plain"), false, isNew);
      plain.add(isNew ? 100 : 23);
      plain.close();
    }
    fail(top.resolve("failed"));
    replace(top.resolve("replaced")).close();
    replace(top.resolve("killed"));
    new ProcessBuilder("kill", "-9", String.valueOf(ProcessHandle.current().pid())).start().waitFor();
  }
}
