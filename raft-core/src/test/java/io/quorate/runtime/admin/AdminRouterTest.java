// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.MembershipChangeException;
import io.quorate.NotLeaderException;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftStatus;
import io.quorate.TransferFailedException;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminRequest.ChangeMembers;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AdminResponse.Changed;
import io.quorate.message.types.AdminResponse.Declined;
import io.quorate.message.types.AdminResponse.Outcome;
import io.quorate.message.types.AdminResponse.UnderWay;
import io.quorate.message.types.AppendEntries;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Requests of operators on the way to the leader. Node {@code a} is the sender or the leader. */
class AdminRouterTest {
  private static final long REPEAT = 100_000_000;
  private static final NodeId D = NodeId.of("d");
  private static final ClusterConfiguration AFTER =
      ClusterConfiguration.ofVoters(List.of(A, B, C, D));

  /** Returns a node that follows {@code b} in term 1. */
  private static SteppedNode following() {
    SteppedNode node = new SteppedNode(A, B, C);
    follow(node, B, 1);
    return node;
  }

  private static void follow(SteppedNode node, NodeId leader, long term) {
    node.append(leader, term, EntryId.NONE, 0);
    node.workers.runAll();
    node.transport.takeSent();
  }

  private static TrackedRequest<ClusterConfiguration> change(
      SteppedNode node, UnaryOperator<MembershipChange> description) {
    TrackedRequest<ClusterConfiguration> request =
        SteppedNode.track("a change", node.node.change(description));
    node.workers.runAll();
    return request;
  }

  private static TrackedRequest<ClusterConfiguration> addD(SteppedNode node) {
    return change(node, change -> change.addVoter(D));
  }

  private static List<AdminRequest> requests(SteppedNode node) {
    return node.transport.takeSent().stream()
        .filter(AdminRequest.class::isInstance)
        .map(AdminRequest.class::cast)
        .toList();
  }

  private static AdminRequest onlyRequest(SteppedNode node) {
    List<AdminRequest> requests = requests(node);
    assertThat(requests).hasSize(1);
    return requests.get(0);
  }

  private static void answer(SteppedNode node, AdminRequest request, Outcome outcome) {
    node.transport.deliver(new AdminResponse(
        LogId.FIRST, request.to(), A, request.term(), request.request(), outcome));
    node.workers.runAll();
  }

  @Test
  @DisplayName("a follower repeats a change until the leader tells its outcome")
  void follower() {
    SteppedNode node = following();
    List<String> progress = new ArrayList<>();
    TrackedRequest<ClusterConfiguration> change = SteppedNode.track(
        "a change", node.node.change(wanted -> wanted.addVoter(D), progress::add));
    node.workers.runAll();
    AdminRequest request = onlyRequest(node);
    assertThat(request.to()).isEqualTo(B);
    assertThat(request.operation()).isEqualTo(new ChangeMembers(MembershipChange.NONE.addVoter(D)));

    node.workers.pass(REPEAT);
    assertThat(onlyRequest(node)).isEqualTo(request);
    answer(node, request, new UnderWay("half"));
    answer(node, request, new UnderWay("half"));
    assertThat(progress).containsExactly("half");
    answer(node, request, new Changed(AFTER));
    answer(node, request, new Declined("too late"));

    assertThat(change.future()).as("before this server knows of the commit").isNotDone();
    node.append(
        B, 1, EntryId.NONE, 1, new LogEntry(1, 1, EntryKind.CONFIGURATION, AFTER.toBytes()));
    node.workers.runAll();
    assertThat(node.node.committedConfiguration().value()).isEqualTo(AFTER);
    assertThat(change.result()).isEqualTo(AFTER);
    assertThat(change.outcomes()).hasValue(1);
    node.workers.pass(REPEAT);
    assertThat(requests(node)).isEmpty();
  }

  @Test
  @DisplayName("the next leader gets the change too, and answers of the earlier one do not count")
  void nextLeader() {
    SteppedNode node = following();
    TrackedRequest<ClusterConfiguration> change = addD(node);
    AdminRequest first = onlyRequest(node);
    follow(node, C, 2);
    node.workers.pass(REPEAT);
    AdminRequest second = onlyRequest(node);
    assertThat(second.to()).isEqualTo(C);
    assertThat(second.operation()).isEqualTo(first.operation());

    answer(node, first, new Declined("of the earlier leader"));
    assertThat(change.future()).isNotDone();
    answer(node, second, new Changed(AFTER));
    node.workers.pass(11 * REPEAT); // The news of the commit does not come.
    assertThat(change.result()).isEqualTo(AFTER);
  }

  @Test
  @DisplayName("a refusal says that nothing has changed, unless an earlier leader had the change")
  void refused() {
    SteppedNode node = following();
    TrackedRequest<ClusterConfiguration> certain = addD(node);
    answer(node, onlyRequest(node), new Declined("why"));
    TrackedRequest<ClusterConfiguration> uncertain = addD(node);
    follow(node, C, 2);
    node.workers.pass(REPEAT);
    answer(node, onlyRequest(node), new Declined("why"));

    assertThat(certain.failure()).isInstanceOf(MembershipChangeException.class).hasMessage("why");
    assertThat(uncertain.failure()).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  @DisplayName("a change that depends on the present members is not sent to a second leader")
  void unrepeatable() {
    SteppedNode node = following();
    TrackedRequest<ClusterConfiguration> change =
        change(node, wanted -> wanted.remove(C).ifConfigurationIs(AFTER));
    onlyRequest(node);
    follow(node, C, 2);
    node.workers.pass(REPEAT);

    assertThat(requests(node)).isEmpty();
    assertThat(change.failure()).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  @DisplayName("a request fails if no leader answers for the request timeout")
  void silence() {
    SteppedNode alone = new SteppedNode(A, B, C);
    TrackedRequest<ClusterConfiguration> change = addD(alone);
    TrackedRequest<NodeId> transfer =
        SteppedNode.track("a transfer", alone.node.transferLeadership());
    SteppedNode node = following();
    TrackedRequest<ClusterConfiguration> sent = addD(node);
    long timeout = CONFIG.requestTimeout().toNanos();
    for (long passed = 0; passed < timeout + REPEAT; passed += REPEAT) {
      assertThat(passed >= timeout || !change.future().isDone()).isTrue();
      alone.workers.pass(REPEAT);
      follow(node, B, 1);
      node.workers.pass(REPEAT);
    }

    assertThat(change.failure()).isInstanceOf(NotLeaderException.class);
    assertThat(transfer.failure()).isInstanceOf(NotLeaderException.class);
    assertThat(sent.failure()).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  @DisplayName("a transfer succeeds on a follower as soon as the wanted server leads")
  void transfer() {
    SteppedNode node = following();
    TrackedRequest<NodeId> done = SteppedNode.track("b", node.node.transferLeadership(B));
    node.workers.runAll();
    assertThat(done.result()).isEqualTo(B);
    // The leader still hears that it was named, which matters if its state has diverged.
    assertThat(onlyRequest(node).operation()).isEqualTo(new TransferLeadership(B));
    TrackedRequest<NodeId> refused = SteppedNode.track("d", node.node.transferLeadership(D));
    node.workers.runAll();
    AdminRequest request = onlyRequest(node);
    assertThat(request.operation()).isEqualTo(new TransferLeadership(D));
    answer(node, request, new Declined("no member"));
    assertThat(refused.failure()).isInstanceOf(TransferFailedException.class);

    TrackedRequest<NodeId> toAny = SteppedNode.track("any", node.node.transferLeadership());
    TrackedRequest<NodeId> toC = SteppedNode.track("c", node.node.transferLeadership(C));
    TrackedRequest<NodeId> toA = SteppedNode.track("a", node.node.transferLeadership(A));
    node.workers.runAll();
    follow(node, C, 2);
    node.workers.pass(REPEAT);
    assertThat(toAny.result()).isEqualTo(C);
    assertThat(toC.result()).isEqualTo(C);
    assertThat(toA.failure()).hasMessageContaining("c was elected instead of a");
  }

  private static AdminRequest toLeader(
      SteppedNode leader, NodeId from, long number, MembershipChange change) {
    return new AdminRequest(
        LogId.FIRST,
        from,
        A,
        leader.node.status().term(),
        number,
        false,
        new ChangeMembers(change));
  }

  /** Delivers a request and lets the followers acknowledge everything. Returns the outcomes. */
  private static List<Outcome> deliver(SteppedNode leader, AdminRequest request) {
    leader.transport.deliver(request);
    leader.workers.runAll();
    List<Outcome> outcomes = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      leader.transport.takeSent().forEach(message -> {
        if (message instanceof AdminResponse response) {
          outcomes.add(response.outcome());
        } else if (message instanceof AppendEntries append) {
          leader.acknowledge(append);
        }
      });
      leader.workers.runAll();
    }
    return outcomes;
  }

  private static long configurations(SteppedNode node) {
    return node.storage.batches().stream()
        .flatMap(List::stream)
        .flatMap(write -> write.entries().stream())
        .filter(entry -> entry.kind() == EntryKind.CONFIGURATION)
        .count();
  }

  @Test
  @DisplayName("a leader starts a repeated change only once, and repeats its answer")
  void repeated() {
    SteppedNode leader = new SteppedNode(A, B, C).leading();
    AdminRequest remove = toLeader(leader, B, 7, MembershipChange.NONE.remove(C));
    Outcome done = new Changed(leader.node.status().configuration());
    assertThat(deliver(leader, remove)).hasSize(1).first().isInstanceOf(Changed.class);
    assertThat(leader.node.status().configuration().voters()).containsExactly(A, B);
    AdminRequest add = toLeader(leader, B, 8, MembershipChange.NONE.addLearner(C));
    assertThat(deliver(leader, add)).hasSize(1).isNotEqualTo(List.of(done));
    long before = configurations(leader);

    assertThat(deliver(leader, remove)).hasSize(1);
    assertThat(configurations(leader)).as("configurations in the log").isEqualTo(before);
    assertThat(leader.node.status().configuration().learners()).containsExactly(C);
  }

  private static SteppedNode settledLeader() {
    SteppedNode leader = new SteppedNode(A, B, C).leading();
    commitAll(leader);
    return leader;
  }

  private static void commitAll(SteppedNode leader) {
    for (int i = 0; i < 6; i++) {
      leader.acknowledge();
      leader.workers.runAll();
    }
  }

  /** Appends the removal at once, because the followers of these tests apply nothing. */
  private static TrackedRequest<ClusterConfiguration> removeItself(SteppedNode leader) {
    TrackedRequest<ClusterConfiguration> change =
        SteppedNode.track("a change", leader.node.changeUnchecked(wanted -> wanted.remove(A)));
    leader.workers.runAll();
    return change;
  }

  @Test
  @DisplayName("a leader that removes itself reports the success, also if the commit takes a while")
  void removesItself() {
    SteppedNode leader = settledLeader();
    TrackedRequest<ClusterConfiguration> change = removeItself(leader);
    leader.workers.pass(REPEAT);
    leader.workers.pass(REPEAT);
    assertThat(change.future()).isNotDone();

    commitAll(leader);
    assertThat(change.result().voters()).containsExactly(B, C);
  }

  @Test
  @DisplayName("a leader that removes itself reports the success if the next leader completes that")
  void removedByNextLeader() {
    SteppedNode node = settledLeader();
    TrackedRequest<ClusterConfiguration> change = removeItself(node);
    RaftStatus status = node.node.status();
    long term = status.term();
    EntryId removal = new EntryId(status.lastIndex(), term);
    node.append(B, term + 1, removal, removal.index());
    node.workers.runAll();
    assertThat(change.future()).isNotDone();

    node.workers.pass(4 * CONFIG.electionTimeout().toNanos());
    assertThat(node.node.status().removed()).isTrue();
    assertThat(change.result().voters()).containsExactly(B, C);
  }

  @Test
  @DisplayName("a leader ignores changes of strangers and of earlier terms")
  void ignored() {
    SteppedNode leader = new SteppedNode(A, B, C).leading();
    MembershipChange change = MembershipChange.NONE.remove(C);
    AdminRequest old = new AdminRequest(
        LogId.FIRST, B, A, leader.node.status().term() - 1, 1, false, new ChangeMembers(change));

    assertThat(deliver(leader, toLeader(leader, D, 1, change))).isEmpty();
    assertThat(deliver(leader, old)).isEmpty();
    assertThat(leader.node.status().configuration().voters()).containsExactly(A, B, C);
  }

  @Test
  @DisplayName("the leader checks the addresses of new members, whoever asks")
  void addresses() {
    SteppedNode leader = new SteppedNode(A, B, C).leading();
    String address = FakeTransport.UNREACHABLE;
    TrackedRequest<ClusterConfiguration> own =
        change(leader, change -> change.addVoter(D, address));
    assertThat(own.failure()).isInstanceOf(MembershipChangeException.class);
    assertThat(deliver(leader, toLeader(leader, B, 1, MembershipChange.NONE.addVoter(D, address))))
        .containsExactly(new Declined("unreachable"));
  }
}
