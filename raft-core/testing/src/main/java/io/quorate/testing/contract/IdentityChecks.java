// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.contract.Assertions.assertTrue;
import static io.quorate.testing.contract.SampleMessages.numbered;
import static io.quorate.testing.contract.TransportRig.A;
import static io.quorate.testing.contract.TransportRig.B;
import static io.quorate.testing.contract.TransportRig.C;
import static io.quorate.testing.contract.TransportRig.MEMBERS;
import static io.quorate.testing.contract.TransportRig.memberView;

import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.testing.contract.TransportRig.Station;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that a transport connects only servers of the same cluster. {@link ClusterView} explains
 * the rules.
 */
final class IdentityChecks {
  private static final ClusterNumber OTHER_CLUSTER = new ClusterNumber(3, 4);
  private static final GroupId OTHER_GROUP = new GroupId(1);

  private IdentityChecks() {}

  static void connectsFirstVoters(TransportRig rig) throws Exception {
    Station a = rig.start(firstVoter(A, 2, MEMBERS));
    Station b = rig.start(firstVoter(B, 4, MEMBERS));
    a.connect(b);
    b.connect(a);
  }

  static void separatesClusters(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(new ClusterView(B, OTHER_CLUSTER, 0, MEMBERS));
    requireSeparate(rig, a, b);
  }

  /** Server b starts with the disk of an earlier cluster, whose servers had the same names. */
  static void separatesEarlierCluster(TransportRig rig) throws Exception {
    ClusterConfiguration earlier =
        MEMBERS.withDetails(new TreeMap<>(Map.of(B, Member.UNKNOWN.withDiskId(6))));
    Station a = rig.start(firstVoter(A, 2, earlier));
    Station b = rig.start(firstVoter(B, 4, MEMBERS));
    requireSeparate(rig, a, b);
  }

  static void tellsNewServers(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(ClusterView.ofNewServer(B));
    b.sendUntil(numbered(B, A, GroupId.FIRST, 1), () -> {
      a.send(numbered(A, B, GroupId.FIRST, 1));
      return b.inbox().awaitTold(20) != null;
    });
    assertTrue(
        memberView(B).cluster().equals(b.inbox().awaitTold(0)),
        "a new server got a wrong cluster number");
    b.update(memberView(B));
    a.connect(b);
    b.connect(a);
  }

  /** Two servers have one group in common. Another group has the same number in two clusters. */
  static void separatesGroups(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    b.transport().update(OTHER_GROUP, new ClusterView(B, OTHER_CLUSTER, 0, MEMBERS));
    a.connect(b);
    b.connect(a);
    List<Message> arrived = new ArrayList<>();
    for (int i = 1; i <= 20; i++) {
      a.send(numbered(A, B, OTHER_GROUP, i));
      b.send(numbered(B, A, OTHER_GROUP, i));
      arrived.addAll(a.collectUntilArrived(numbered(A, B, GroupId.FIRST, i), b));
      arrived.addAll(b.collectUntilArrived(numbered(B, A, GroupId.FIRST, i), a));
    }
    assertTrue(
        arrived.stream().noneMatch(message -> message.group().equals(OTHER_GROUP)),
        "a server got a message of a group that belongs to another cluster");

    b.transport().forget(OTHER_GROUP);
    b.transport().update(OTHER_GROUP, memberView(B));
    a.sendUntilArrived(numbered(A, B, OTHER_GROUP, 21), b);
    b.sendUntilArrived(numbered(B, A, OTHER_GROUP, 21), a);
  }

  /** Server b joins a group while it is already connected because of other groups. */
  static void tellsFurtherGroups(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    a.connect(b);
    b.transport().forget(OTHER_GROUP);
    a.send(numbered(A, B, OTHER_GROUP, 1));
    a.connect(b);
    b.transport().update(OTHER_GROUP, ClusterView.ofNewServer(B));
    a.sendUntil(numbered(A, B, OTHER_GROUP, 2), () -> b.inbox().awaitTold(20) != null);
    assertTrue(
        memberView(B).cluster().equals(b.inbox().awaitTold(0)),
        "a server got a wrong cluster number for a further group");
  }

  private static ClusterView firstVoter(
      NodeId self, long diskId, ClusterConfiguration configuration) {
    return new ClusterView(self, ClusterNumber.UNKNOWN, diskId, configuration);
  }

  /**
   * Checks that two servers get no messages from each other until they join the same cluster. A
   * third server only shows that messages flow meanwhile. It may hear both, and waiting for a
   * message discards the earlier ones in its inbox.
   */
  private static void requireSeparate(TransportRig rig, Station a, Station b) throws Exception {
    Station c = rig.start(new ClusterView(C, a.view().cluster(), 0, MEMBERS));
    for (int i = 1; i <= 20; i++) {
      a.send(numbered(A, B, GroupId.FIRST, i));
      b.send(numbered(B, A, GroupId.FIRST, i));
      a.sendUntilArrived(numbered(A, C, GroupId.FIRST, i), c);
    }
    assertTrue(a.inbox().size() == 0, "a server got a message from another cluster");
    assertTrue(b.inbox().size() == 0, "a message of a server reached another cluster");
    a.update(memberView(A));
    b.update(memberView(B));
    a.connect(b);
    b.connect(a);
  }
}
