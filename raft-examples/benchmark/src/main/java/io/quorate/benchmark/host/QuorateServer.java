// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.SnapshotPolicy;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A server of Quorate with the default settings. Server 0 leads group 0, server 1 leads group 1,
 * and so on, so that the load always meets the code that the warm-up has compiled.
 */
final class QuorateServer implements Target {

  private final Scenario scenario;
  private final int number;
  private final QuorateState state = new QuorateState(0);
  private final List<RaftNode<Bytes, Bytes>> nodes;
  private final List<RaftNode<Bytes, Bytes>> leaders;
  private final List<RaftNode<Bytes, Bytes>> proposers;

  private int turn;

  QuorateServer(HostSettings settings, int number) throws IOException {
    this.scenario = settings.scenario();
    this.number = number;

    nodes = scenario.groups() == 1 ? List.of(startNode(settings)) : startGroups(settings);
    leaders = IntStream.range(0, nodes.size())
        .filter(group -> group % Scenario.SERVERS == number)
        .mapToObj(nodes::get)
        .toList();
    proposers = nodes.size() == 1 ? nodes : leaders;
  }

  private RaftNode<Bytes, Bytes> startNode(HostSettings settings) throws IOException {
    return RaftNode.builder(state, Codec.bytes())
        .transport(transport(settings, number))
        .dataDirectory(settings.directory(number))
        .seeds(seeds(settings))
        .start();
  }

  private List<RaftNode<Bytes, Bytes>> startGroups(HostSettings settings) throws IOException {
    RaftServer server = RaftServer.builder()
        .transport(transport(settings, number))
        .dataDirectory(settings.directory(number))
        .seeds(seeds(settings))
        .start();
    List<RaftNode<Bytes, Bytes>> started = new ArrayList<>();
    for (int group = 0; group < scenario.groups(); group++) {
      var node = server.node(group, new QuorateState(0), Codec.bytes());
      if (scenario == Scenario.BUSY_GROUPS && group > 0) {
        var policy = SnapshotPolicy.builder().trailingEntries(CleanerRound.IDLE_ENTRIES);
        node.config(RaftConfig.builder().snapshots(policy.build()).build());
      }
      started.add(node.start());
    }
    return started;
  }

  static NettyTransport transport(HostSettings settings, int number) {
    var transport =
        NettyTransport.builder(HostSettings.CLUSTER, id(number)).listen(settings.address(number));
    if (settings.scenario().hasTls()) {
      transport.tls(Tls.mutual(Path.of(settings.directory())));
    }
    if (settings.scenario().hasProxies()) {
      transport.advertise(settings.advertisedAddress(number));
    }
    return transport.build();
  }

  static Map<NodeId, String> seeds(HostSettings settings) {
    return IntStream.range(0, Scenario.SERVERS)
        .boxed()
        .collect(Collectors.toMap(QuorateServer::id, settings::advertisedAddress));
  }

  static NodeId id(int server) {
    return NodeId.of(HostSettings.name(server));
  }

  /** Also asks for the leadership of the groups that this server should lead. */
  @Override
  public boolean isReady() {
    if (scenario == Scenario.FAILOVER) {
      return firstGroup().status().leader() != null;
    }
    CompletableFuture<?>[] transfers = leaders.stream()
        .filter(node -> !leads(node))
        .map(node -> node.transferLeadership(node.id()))
        .toArray(CompletableFuture<?>[]::new);
    // The benchmark asks again after a transfer, whether it has failed or not.
    CompletableFuture.allOf(transfers).exceptionally(failure -> null).join();
    return transfers.length == 0
        && nodes.stream().filter(QuorateServer::leads).count() == leaders.size();
  }

  private static boolean leads(RaftNode<?, ?> node) {
    return node.status().role() == RaftRole.LEADER;
  }

  @Override
  public boolean takesLoad() {
    if (scenario == Scenario.FAILOVER) {
      return leads(firstGroup());
    }
    return !leaders.isEmpty();
  }

  RaftNode<Bytes, Bytes> firstGroup() {
    return nodes.get(0);
  }

  @Override
  public void prepare(Load load) {
    if (load.kind() == Load.Kind.CLEANER) {
      CleanerRound.levelLogs(nodes, load);
    }
  }

  @Override
  public CompletableFuture<?> send(byte[] command) {

    turn = (turn + 1) % proposers.size();
    return proposers.get(turn).propose(Bytes.wrap(command));
  }

  @Override
  public CompletableFuture<?> read() {
    return firstGroup().read(state::count);
  }

  @Override
  public long applied() {
    return state.count();
  }

  @Override
  public long syncs() {
    return firstGroup().metrics().syncs().total().count();
  }
}
