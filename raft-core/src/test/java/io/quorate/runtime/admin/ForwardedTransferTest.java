// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.TransferFailedException;
import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The term in a forwarded request for a leadership transfer. It only selects the leader that may
 * act on the request, and takes no part in the protocol.
 */
class ForwardedTransferTest {
  private static final long STEP = Duration.ofMillis(100).toNanos();

  /**
   * Lets {@code b} ask for a transfer to {@code c}, while the followers acknowledge everything.
   * Returns the servers that the node tells to campaign.
   */
  private static List<NodeId> requestTransfer(SteppedNode node, long term) {
    node.transport.deliver(
        new AdminRequest(LogId.FIRST, B, A, term, 7, false, new TransferLeadership(C)));
    List<NodeId> targets = new ArrayList<>();
    for (int round = 0; round < 4; round++) {
      node.workers.pass(STEP);
      for (Message message : node.transport.takeSent()) {
        if (message instanceof AppendEntries append) {
          node.transport.deliver(applied(append));
        } else if (message instanceof TimeoutNow) {
          targets.add(message.to());
        }
      }
    }
    return targets;
  }

  /** Returns the answer of a follower whose state machine has caught up. */
  private static Message applied(AppendEntries append) {
    long index = append.lastIndex();
    return new AppendEntriesResponse(
        LogId.FIRST,
        append.to(),
        A,
        append.term(),
        append.session(),
        append.round(),
        new Accepted(index),
        0,
        new FollowerReport(index, 0, false, 0, 0));
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 1})
  @DisplayName("a forwarded transfer of another term neither starts nor deposes the leader (T10)")
  void otherTerm(long difference) {
    SteppedNode leader = new SteppedNode(A, B, C).leading();
    long term = leader.node.status().term();

    assertThat(requestTransfer(leader, term + difference)).isEmpty();
    assertThat(leader.node.status().role()).isEqualTo(RaftRole.LEADER);
    assertThat(leader.node.status().term()).isEqualTo(term);

    assertThat(requestTransfer(leader, term)).containsOnly(C);
  }

  @Test
  @DisplayName("a follower learns neither a term nor a leader from a forwarded transfer (T10)")
  void follower() {
    SteppedNode node = new SteppedNode(A, B, C);
    node.append(C, 1, EntryId.NONE, 0);
    node.workers.runAll();

    assertThat(requestTransfer(node, 2)).isEmpty();
    assertThat(node.node.status().term()).isEqualTo(1);
    assertThat(node.node.status().leader()).isEqualTo(C);
  }

  @Test
  @DisplayName("a forwarded transfer fails when its term ends, instead of hanging (T10)")
  void termEnds() {
    SteppedNode node = new SteppedNode(A, B, C);
    node.append(B, 1, EntryId.NONE, 0);
    TrackedRequest<NodeId> transfer = SteppedNode.track("to c", node.node.transferLeadership(C));
    node.workers.pass(STEP);
    assertThat(node.transport.takeSent()).hasAtLeastOneElementOfType(AdminRequest.class);

    node.append(B, 2, EntryId.NONE, 0);
    node.workers.pass(STEP);

    assertThat(transfer.failure()).isInstanceOf(TransferFailedException.class);
    assertThat(node.transport.takeSent()).noneMatch(AdminRequest.class::isInstance);
  }
}
