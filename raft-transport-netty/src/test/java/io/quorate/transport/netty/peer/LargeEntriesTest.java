// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static io.quorate.transport.netty.fixtures.Messages.append;
import static io.quorate.transport.netty.fixtures.Messages.vote;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.Message;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NettyTransportBuilder;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The test plays the followers of server A. */
@ExtendWith(LeaksFail.class)
@Tag("slow")
class LargeEntriesTest {
  private static final NodeId A = NodeId.of("a");
  private static final String CLUSTER = "cluster";
  private static final int MIB = 1 << 20;

  private final List<AutoCloseable> toClose = new ArrayList<>();
  private final Map<NodeId, RawEnd> followers = new HashMap<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable closeable : toClose) {
      closeable.close();
    }
  }

  @Test
  @DisplayName("one call sends 8 MiB to each of four followers, together with heartbeats")
  void sendsToAll() throws Exception {
    List<NodeId> all = List.of(NodeId.of("b"), NodeId.of("c"), NodeId.of("d"), NodeId.of("e"));
    NettyTransport a = connect(all);
    List<Message> messages = new ArrayList<>();
    for (NodeId follower : all) {
      messages.add(append(A, follower, 8 * MIB));
      messages.add(vote(A, follower, 1));
    }
    a.send(messages);
    for (NodeId follower : all) {
      assertThat(nextMessage(follower)).isEqualTo(append(A, follower, 8 * MIB));
      assertThat(nextMessage(follower)).isEqualTo(vote(A, follower, 1));
    }
  }

  @Test
  @DisplayName("entries that wait for a slow follower do not displace small messages")
  void keepsSmallMessages() throws Exception {
    NodeId b = NodeId.of("b");
    NettyTransport a = connect(List.of(b));
    // The follower reads nothing yet. The second message fits, because less than 8 MiB wait.
    a.send(
        List.of(append(A, b, 7 * MIB), append(A, b, 15 * MIB), append(A, b, MIB), vote(A, b, 1)));
    assertThat(nextMessage(b)).isEqualTo(append(A, b, 7 * MIB));
    assertThat(nextMessage(b)).isEqualTo(append(A, b, 15 * MIB));
    assertThat(nextMessage(b)).isEqualTo(vote(A, b, 1));
  }

  private NettyTransport connect(List<NodeId> nodes) throws IOException {
    NettyTransportBuilder builder = Untimed.transport(CLUSTER, A).listen("127.0.0.1:0");
    Map<NodeId, ServerSocket> servers = new HashMap<>();
    for (NodeId node : nodes) {
      ServerSocket server = RawEnd.listen();
      toClose.add(server);
      servers.put(node, server);
      builder.peer(node, RawEnd.addressOf(server));
    }
    Recorder recorder = new Recorder();
    NettyTransport a = builder.listener(recorder).build();
    toClose.add(a);
    a.start(recorder);
    for (NodeId node : nodes) {
      RawEnd end = RawEnd.accept(requireNonNull(servers.get(node)));
      toClose.add(end);
      assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
      end.sayWelcome(CLUSTER, node);
      followers.put(node, end);
    }
    for (var _ : nodes) {
      assertThat(nextEvent(recorder)).startsWith("connected");
    }
    return a;
  }

  private static String nextEvent(Recorder recorder) {
    try {
      return recorder.nextEvent();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private Message nextMessage(NodeId follower) throws IOException {
    return requireNonNull(followers.get(follower)).readMessage(A, follower);
  }
}
