// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest;
import io.quorate.examples.counter.Siege.Attack;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Ping;
import io.quorate.transport.netty.proto.RequestHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three servers serve a client while others mean harm. */
@Tag("slow")
@Timeout(180)
class HostilePeersTest {
  private static final byte[] CLIENT_HELLO = HostilePeer.clientHello();
  private static final int LARGE_FRAME_BYTES = 60 << 20;

  /** More connections than a server allows. */
  private static final int CROWD = 1_100;

  @RegisterExtension
  private final ServerProcesses servers = new ServerProcesses();

  private final List<NodeId> members = LocalCluster.SEEDS;

  @BeforeEach
  @Timeout(60)
  void awaitNumber() throws Exception {
    new Siege(servers).awaitNumber();
  }

  @Test
  @DisplayName("Raft messages without a proof change nothing")
  @Tag("thorough")
  void forgedMessages() throws Exception {
    byte[] forged = forged().ofLeaders();
    new Siege(servers)
        .withstand(
            "forged messages",
            server -> List.of(
                Siege.saying(forged),
                Siege.saying(CLIENT_HELLO, forged),
                impostor("x9", server, forged),
                impostor("n1", server, forged),
                impostor("n2", server, forged),
                impostor("n3", server, forged)));
  }

  @Test
  @DisplayName("acknowledgements in the names of dead followers commit nothing")
  @Tag("thorough")
  void forgedAcknowledgements() throws Exception {
    servers.startLoad();
    servers.awaitAdditions(100);
    NodeId leader = servers.leader();
    List<NodeId> followers = new ArrayList<>(members);
    followers.remove(leader);
    for (NodeId follower : followers) {
      servers.cluster().kill(follower);
    }
    byte[] forged = forged().ofFollowers();
    Siege siege = new Siege(servers);
    for (NodeId follower : followers) {
      siege.begin(leader, impostor(follower.value(), leader, forged));
    }
    servers.await(status -> status.self().equals(leader) && status.role() != RaftRole.LEADER);
    siege.end();
    for (NodeId follower : followers) {
      servers.cluster().start(follower);
    }
    siege.requireUnharmed();
  }

  @Test
  @DisplayName("floods of clients use bounded memory, and others are served")
  @Tag("thorough")
  void floods() throws Exception {
    byte[] status = HostilePeer.frame(
        HostilePeer.REQUEST,
        RequestHeader.getDefaultInstance(),
        new ClientRequest(GroupId.FIRST, 1_000, new ClientRequest.Status())
            .toBytes()
            .toByteArray());
    byte[] ping = HostilePeer.frame(HostilePeer.PING, Ping.getDefaultInstance());
    new Siege(servers).withstand("answers that nobody reads", 2, server -> repeating(status));
    new Siege(servers).withstand("pongs that nobody reads", 2, server -> repeating(ping));
    new Siege(servers).withstand("large frames, slowly", 20, server -> this::sendSlowly);
    new Siege(servers).withstand("many connections", 1, this::crowd);
  }

  private ForgedMessages forged() {
    RaftStatus newest = servers.client().reports().join().stream()
        .map(ServerReport::status)
        .max(Comparator.comparingLong(RaftStatus::lastIndex))
        .orElseThrow();
    return new ForgedMessages(newest.term(), newest.lastIndex());
  }

  /** Gives itself this name, and does not wait until the server refuses the proof. */
  private static Attack impostor(String name, NodeId server, byte[] messages) {
    return Siege.saying(
        HostilePeer.hello(NodeId.of(name), server, Lane.LANE_CONSENSUS),
        HostilePeer.wrongProof(),
        messages);
  }

  private static Attack repeating(byte[] frame) {
    byte[] frames = HostilePeer.joined(Collections.nCopies(1_000, frame).toArray(byte[][]::new));
    return peer -> {
      peer.send(CLIENT_HELLO);
      while (true) {
        peer.send(frames);
      }
    };
  }

  private void sendSlowly(HostilePeer peer) throws IOException, InterruptedException {
    peer.send(CLIENT_HELLO);
    peer.send(HostilePeer.prefix(HostilePeer.REQUEST, 0, LARGE_FRAME_BYTES, 0));
    while (true) {
      peer.send(new byte[10]);
      Thread.sleep(20);
    }
  }

  private Attack crowd(NodeId server) {
    return peer -> {
      List<HostilePeer> crowd = new ArrayList<>();
      try {
        while (crowd.size() < CROWD) {
          crowd.add(new HostilePeer(NodeAddress.of(servers.cluster().address(server))));
          if (crowd.size() % 2 == 0) {
            crowd.getLast().send(CLIENT_HELLO);
          }
        }
      } finally {
        for (HostilePeer one : crowd) {
          one.close();
        }
      }
    };
  }
}
