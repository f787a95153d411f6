// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.feature.Feature.EXTENSION_MESSAGES;
import static io.quorate.runtime.feature.Feature.EXTENSION_STORAGE;
import static io.quorate.runtime.feature.MemberFeatures.INTERVAL_NANOS;
import static io.quorate.runtime.feature.MemberFeatures.VALID_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.message.ExtensionMessage;
import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedServer;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.feature.MemberFeatures.Ended;
import io.quorate.runtime.feature.MemberFeatures.Members;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.worker.ThreadWorkers;
import io.quorate.spi.LogStorage;
import io.quorate.spi.Transport;
import io.quorate.wire.Fields;
import io.quorate.wire.WireWriter;
import java.io.IOException;
import java.util.AbstractList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MemberFeaturesTest {
  private static final Set<Feature> ALL = EnumSet.allOf(Feature.class);

  private final SteppedWorkers workers = new SteppedWorkers();
  private final FakeTransport transport = new FakeTransport(A);
  private final MemberFeatures memberFeatures =
      new MemberFeatures(A, ALL, workers, new MessageSender(transport, workers));

  @BeforeEach
  void start() {
    memberFeatures.start((failure, tasks) -> {
      throw new AssertionError(failure);
    });
    memberFeatures.post(new Members(GroupId.FIRST, List.of(A, B, C)));
    memberFeatures.post(new Members(new GroupId(1), List.of(A, B)));
    workers.runAll();
  }

  @Test
  @DisplayName("asks each member once for all groups, and a silent member has no features")
  void asks() {
    assertThat(transport.takeSent()).extracting(Message::to).containsExactly(B, C);
    answer(B, 0, Set.of(EXTENSION_MESSAGES));
    assertThat(memberFeatures.supports(A, EXTENSION_STORAGE)).isTrue();
    assertThat(memberFeatures.supports(B, EXTENSION_MESSAGES)).isTrue();
    assertThat(memberFeatures.supports(B, EXTENSION_STORAGE)).isFalse();
    assertThat(memberFeatures.supports(C, EXTENSION_MESSAGES)).isFalse();
  }

  @Test
  @DisplayName("the work of a round does not grow with groups whose members stay the same")
  void idleGroups() {
    AtomicInteger reads = new AtomicInteger();
    List<NodeId> members = new AbstractList<>() {
      @Override
      public NodeId get(int index) {
        reads.incrementAndGet();
        return B;
      }

      @Override
      public int size() {
        return 1;
      }
    };
    memberFeatures.post(new Members(new GroupId(2), members));
    workers.pass(INTERVAL_NANOS);
    transport.takeSent();
    reads.set(0);
    workers.pass(INTERVAL_NANOS);
    assertThat(transport.takeSent()).extracting(Message::to).containsExactly(B, C);
    assertThat(reads).hasValue(0);
  }

  @Test
  @DisplayName("a member that goes back to an older release loses its claim")
  void expires() {
    workers.pass(VALID_NANOS - 1);
    answer(B, 0, ALL);
    assertThat(memberFeatures.supports(B, EXTENSION_STORAGE)).isTrue();
    workers.pass(1);
    assertThat(memberFeatures.supports(B, EXTENSION_STORAGE)).isFalse();
  }

  @Test
  @DisplayName("a claim ends with its process, and a late answer does not bring it back")
  void processEnds() {
    answer(B, 0, ALL);
    workers.pass(1);
    memberFeatures.post(new Ended(B));
    answer(B, 0, ALL);
    assertThat(memberFeatures.supports(B, EXTENSION_MESSAGES)).isFalse();
    workers.pass(INTERVAL_NANOS);
    answer(B, INTERVAL_NANOS, ALL);
    assertThat(memberFeatures.supports(B, EXTENSION_MESSAGES)).isTrue();
  }

  @Test
  @DisplayName("the answer of a replacement counts, even if one of the replaced server comes later")
  void replaced() {
    answer(B, 0, ALL);
    workers.pass(INTERVAL_NANOS);
    answer(B, INTERVAL_NANOS, Set.of(EXTENSION_MESSAGES));
    answer(B, 0, ALL);
    assertThat(memberFeatures.supports(B, EXTENSION_STORAGE)).isFalse();
  }

  @Test
  @DisplayName("ignores answers to questions that it has not asked, and forgets former members")
  void strayAnswers() {
    NodeId stranger = NodeId.of("stranger");
    answer(stranger, 0, ALL);
    answer(B, 1, ALL);
    answer(C, 0, ALL);
    memberFeatures.post(new Members(GroupId.FIRST, List.of()));
    transport.takeSent();
    workers.pass(INTERVAL_NANOS);
    assertThat(transport.takeSent()).extracting(Message::to).containsExactly(B);
    assertThat(List.of(stranger, B, C))
        .noneMatch(id -> memberFeatures.supports(id, EXTENSION_MESSAGES));
  }

  @Test
  @DisplayName("answers a later release in frozen bytes, and ignores what it cannot read")
  void answersLaterRelease() {
    transport.takeSent();
    WireWriter question = new WireWriter().putLong(5).putLong(-1);
    Bytes later = Fields.NONE.with(1, Bytes.utf8("later")).writeTo(question).toBytes();
    memberFeatures.receive(new ExtensionMessage(LogId.OF_SERVER, B, A, 0, 1, later.until(3)));
    memberFeatures.receive(new ExtensionMessage(LogId.OF_SERVER, B, A, 0, 3, later));
    memberFeatures.receive(new ExtensionMessage(LogId.OF_SERVER, B, A, 0, 1, later));
    workers.runAll();
    Bytes answer =
        new WireWriter().putLong(5).putLong(0b10001110001111111).putInt(0).toBytes();
    assertThat(transport.takeSent())
        .containsExactly(new ExtensionMessage(LogId.OF_SERVER, A, B, 0, 2, answer));
  }

  @Test
  @Timeout(30)
  @DisplayName("running servers learn what the storages of each other support")
  void runningServers() throws Exception {
    MemoryNetwork network = new MemoryNetwork();
    ServerRuntime a = start(network.transport(A), MemoryLogStorage.create());
    ServerRuntime b = start(network.transport(B), FaultyStorage.inMemory());
    try {
      Await.until(() -> SteppedServer.supportOf(a).supports(B, EXTENSION_MESSAGES)
          && SteppedServer.supportOf(b).supports(A, EXTENSION_STORAGE));
      assertThat(SteppedServer.supportOf(a).supports(B, EXTENSION_STORAGE)).isFalse();
      assertThat(SteppedServer.supportOf(a).supports(C, EXTENSION_MESSAGES)).isFalse();
    } finally {
      a.close();
      b.close();
    }
  }

  private static ServerRuntime start(Transport transport, LogStorage storage) throws IOException {
    ServerRuntime server = ServerRuntime.forOneNode(
        new ServerResources(transport, storage, null), new ThreadWorkers("support"));
    StartMode startMode = new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A, B, C)));
    NodeStarter.start(
        server,
        new NodeSettings<String, String>(
            GroupId.FIRST, entry -> "", Codec.utf8(), SteppedNode.CONFIG, startMode, List.of()));
    return server;
  }

  private void answer(NodeId from, long askedAt, Set<Feature> features) {
    memberFeatures.receive(
        new FeatureMessage(askedAt, features).toMessage(from, A, FeatureMessage.ANSWER));
    workers.runAll();
  }
}
