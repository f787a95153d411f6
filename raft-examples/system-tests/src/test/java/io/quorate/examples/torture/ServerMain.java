// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.Codec;
import io.quorate.NotLeaderException;
import io.quorate.RaftException;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.ReadConsistency;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.log.SegmentLog;
import io.quorate.model.GroupId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NettyTransportBuilder;
import io.quorate.transport.netty.NodeAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;

/**
 * The main class of a {@link ServerProcess}. The process reads one request per line from its
 * standard input. A request starts with a number. The answer has the same number, an
 * {@link Outcome} and a result or a reason. The process ends when its standard input ends, so it
 * never outlives the test.
 */
final class ServerMain {
  /** Argument in place of the founders, for a server that waits to be added. */
  static final String JOIN = "join";

  static final String CLUSTER = "torture";

  private final FaultyStorage storage;
  private final KeyValueStore store;
  private final RaftNode<String, String> node;
  private final Structures structures;
  private final StructureRequests requests;

  private ServerMain(
      FaultyStorage storage,
      KeyValueStore store,
      RaftNode<String, String> node,
      Structures structures) {
    this.storage = storage;
    this.store = store;
    this.node = node;
    this.structures = structures;
    this.requests = new StructureRequests(structures);
  }

  /**
   * Takes the name of the server, its directory, its {@link Settings}, the founders with commas
   * between them or {@link #JOIN}, its address for clients, and the error of its clock in
   * milliseconds. The other arguments are the addresses of the other servers, as
   * {@code NAME=HOST:PORT}.
   */
  public static void main(String[] args) throws IOException, IllegalAccessException {
    WallClock.install();
    WallClock.setError(Long.parseLong(args[5]));
    Settings settings = Settings.parse(args[2]);
    if (settings.forced()) {
      ForcedHeuristics.install();
    }
    NodeId self = NodeId.of(args[0]);
    Path directory = Path.of(args[1]);
    NettyTransportBuilder network =
        NettyTransport.builder(CLUSTER, self).listen("127.0.0.1:0").clients(args[4]);
    Map<NodeId, NodeAddress> proxies = new HashMap<>();
    for (String peer : Arrays.asList(args).subList(6, args.length)) {
      String[] words = peer.split("=", 2);
      network.peer(NodeId.of(words[0]), words[1]);
      proxies.put(NodeId.of(words[0]), NodeAddress.of(words[1]));
    }
    NettyTransport transport =
        network.listener(new BypassAlarm(proxies, directory)).build();
    FaultyStorage storage = FaultyStorage.over(SegmentLog.open(directory.resolve("log")));
    KeyValueStore store = new KeyValueStore();
    Set<Group> stored = EnumSet.noneOf(Group.class);
    for (Group group : Group.values()) {
      storage.recover(new GroupId(group.id)).ifPresent(log -> stored.add(group));
    }
    BiConsumer<Group, RaftNode.Builder<?, ?>> prepare = (group, builder) -> {
      builder.listener(new EndWithNode());
      if (stored.contains(group)) {
        builder.restart();
      } else if (args[3].equals(JOIN)) {
        builder.join();
      } else {
        builder.bootstrap(Arrays.stream(args[3].split(",", -1)).map(NodeId::of).toList());
      }
    };
    try (RaftServer server = RaftServer.builder()
        .config(settings.config())
        .transport(transport)
        .storage(storage)
        .snapshots(FileSnapshotStore.open(directory.resolve("snapshots")))
        .start()) {
      RaftNode.Builder<String, String> builder = server
          .node(Group.STORE.id, store, Codec.utf8())
          .clients(Codec.utf8())
          .query(KeyValueStore.GET, store::get);
      prepare.accept(Group.STORE, builder);
      RaftNode<String, String> node = builder.start();
      try (Structures structures = Structures.builder()
          .lease(StructureRequests.LEASE)
          .clients()
          .start(server, Group.STRUCTURES.id, own -> prepare.accept(Group.STRUCTURES, own))) {
        print("port " + transport.localAddress().getPort());
        new ServerMain(storage, store, node, structures).serve();
      }
    }
  }

  /** Ends the process when the node stops because of a failure. */
  private static final class EndWithNode implements RaftListener {
    @Override
    public void onFailure(String reason) {
      print("stopped " + reason);
      Runtime.getRuntime().halt(1);
    }
  }

  private void serve() throws IOException {
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] words = line.split(" ", -1);
      CompletableFuture<?> _ = describe(answer(Arrays.copyOfRange(words, 1, words.length)))
          .thenAccept(answer -> print(words[0] + " " + answer));
    }
  }

  private CompletableFuture<?> answer(String[] words) {
    return switch (words[0]) {
      case "read" -> node.read(() -> store.get(words[2]), consistency(words[1]));
      case "structures" -> requests.answer(Arrays.copyOfRange(words, 1, words.length));
      case "status" ->
        Group.valueOf(words[1]) == Group.STORE
            ? node.read(store::fingerprint, ReadConsistency.LOCAL)
                .thenApply(digest -> ServerStatus.of(node.status(), digest))
            : CompletableFuture.completedFuture(
                ServerStatus.of(structures.node().status(), "-"));
      case "change" -> nodeOf(words[1]).change(change -> describe(change, words));
      case "transfer" -> nodeOf(words[1]).transferLeadership();
      case "snapshot" ->
        CompletableFuture.allOf(node.snapshot(), structures.node().snapshot());
      case "clock" -> {
        WallClock.setError(Long.parseLong(words[1]));
        yield CompletableFuture.completedFuture("");
      }
      case "disk" -> {
        if (words[1].equals("fail")) {
          storage.failSyncsWith(new IOException("this write fails on purpose"));
        } else {
          storage.delayWrites(Long.parseLong(words[1]));
        }
        yield CompletableFuture.completedFuture("");
      }
      default -> node.propose(command(words)).thenApply(applied -> applied.result());
    };
  }

  private RaftNode<?, ?> nodeOf(String group) {
    return Group.valueOf(group) == Group.STORE ? node : structures.node();
  }

  /** Returns the command for a request that writes. */
  static String command(String[] words) {
    return words[0].equals("large")
        ? "write " + words[1] + " " + words[2] + " " + "x".repeat(Settings.LARGE_COMMAND)
        : String.join(" ", words);
  }

  static ReadConsistency consistency(String name) {
    return switch (name) {
      case "lease" -> ReadConsistency.LEASE;
      case "local" -> ReadConsistency.LOCAL;
      default -> ReadConsistency.LINEARIZABLE;
    };
  }

  /** Converts words like {@code +n4} and {@code -n2} to a change. */
  private static MembershipChange describe(MembershipChange none, String[] words) {
    MembershipChange change = none;
    for (String word : Arrays.asList(words).subList(2, words.length)) {
      NodeId node = NodeId.of(word.substring(1));
      if (word.startsWith("+")) {
        change = change.addVoter(node);
      } else {
        change = change.remove(node);
      }
    }
    return change;
  }

  /** Returns the answer for the result of a request. */
  static CompletableFuture<String> describe(CompletableFuture<?> request) {
    return request.handle(
        (result, failure) -> failure == null ? "ok " + result : describe(failure));
  }

  private static String describe(Throwable failure) {
    Throwable cause = failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
    if (cause instanceof NotLeaderException refusal) {
      return "refused " + refusal.leader().map(NodeId::value).orElse("");
    }
    boolean isUnknown = cause instanceof RaftException raft && raft.mayHaveApplied();
    return (isUnknown ? "unknown " : "refused ") + cause;
  }

  private static void print(String line) {
    System.out.println(line);
  }
}
