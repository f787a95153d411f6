// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdentityFields;
import io.quorate.client.OverviewPage;
import io.quorate.client.PendingChange;
import io.quorate.client.ReleaseField;
import io.quorate.core.api.ChangeProgress;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers the requests about all groups of a server. It has a worker of its own, because a report
 * waits for the core of its group, and the worker of a group may wait for the application.
 */
final class GroupLister implements Workers.Handler<Runnable> {
  private static final SafeLogger LOG = SafeLogger.limited(GroupLister.class);

  /** Size after which a page takes no further report. */
  private static final int PAGE_BYTES = 1 << 20;

  /** The same for a page that heartbeats wait behind; see {@link StatusRelay}. */
  private static final int RELAYED_PAGE_BYTES = 64 << 10;

  private static final int MAX_DESCRIPTION_CHARS = 500;

  private record Range(GroupId first, int limit, int bytes) {}

  private final NodeId self;
  private final NavigableMap<GroupId, ServedNode<?, ?>> nodes;
  private final Supplier<Set<GroupId>> logs;
  private final Workers.Worker<Runnable> worker;

  /** The last page of the present batch, so that a flood of equal requests costs one page. */
  private Map<Range, ClientResponse> last = Map.of();

  GroupLister(
      NodeId self,
      NavigableMap<GroupId, ServedNode<?, ?>> nodes,
      Supplier<Set<GroupId>> logs,
      Workers workers) {
    this.self = self;
    this.nodes = nodes;
    this.logs = logs;
    this.worker = workers.worker("clients");
    worker.start(this, (failure, tasks) -> Failures.log(LOG, "cannot list the groups", failure));
  }

  /** Passes the page that begins with the group of the request to the responder. */
  void start(ClientRequest request, int limit, Consumer<ClientResponse> responder) {
    Range range = new Range(
        request.group(),
        Math.max(1, Math.min(limit, OverviewPage.MAX_GROUPS)),
        request.action() instanceof ClientRequest.ListGroupsOf ? RELAYED_PAGE_BYTES : PAGE_BYTES);
    if (!worker.post(() -> responder.accept(answer(range)))) {
      responder.accept(ClientResponse.of(Outcome.TRY_AGAIN, self + " is being closed"));
    }
  }

  @Override
  public long handle(List<Runnable> requests) {
    requests.forEach(Runnable::run);
    last = Map.of();
    return Long.MAX_VALUE;
  }

  private ClientResponse answer(Range range) {
    ClientResponse answer = last.get(range);
    if (answer == null) {
      try {
        Map<GroupId, GroupIdentity> identities = new TreeMap<>();
        Map<GroupId, PendingChange> changes = new TreeMap<>();
        Bytes page = page(range, identities, changes).toBytes();
        answer = IdentityFields.listing(
            identities, PendingChange.listing(changes, ReleaseField.addTo(Responses.answer(page))));
      } catch (Throwable e) {
        answer = ClientResponse.of(Outcome.TRY_AGAIN, Failures.describe(e));
      }
      last = Map.of(range, answer);
    }
    return answer;
  }

  private OverviewPage page(
      Range range, Map<GroupId, GroupIdentity> identities, Map<GroupId, PendingChange> changes) {
    SortedMap<GroupId, Bytes> reports = new TreeMap<>();
    long bytes = 0;
    for (Map.Entry<GroupId, ServedNode<?, ?>> group : nodes.tailMap(range.first).entrySet()) {
      if (reports.size() == range.limit || bytes >= range.bytes) {
        return new OverviewPage(self, reports, group.getKey(), List.of());
      }
      Bytes report = group.getValue().report();
      reports.put(group.getKey(), report);
      identities.put(group.getKey(), group.getValue().identity());
      ChangeProgress progress = group.getValue().core().changeProgress();
      if (progress != null) {
        changes.put(group.getKey(), forClients(progress));
      }
      bytes += report.size();
    }
    List<GroupId> stored = logs.get().stream()
        .filter(group -> !nodes.containsKey(group) && !group.equals(GroupId.OF_SERVER))
        .sorted()
        .toList();
    return new OverviewPage(self, reports, null, stored);
  }

  private static PendingChange forClients(ChangeProgress progress) {
    List<PendingChange.Joiner> joiners = progress.newVoters().stream()
        .map(voter -> new PendingChange.Joiner(
            voter.id(), voter.matchIndex(), voter.receivedBytes(), voter.snapshotBytes()))
        .toList();
    MembershipChange change = progress.change();
    // The address of a new server is no step of its own.
    TreeMap<NodeId, String> moved = new TreeMap<>(change.addresses());
    change.steps().forEach(step -> moved.remove(step.node()));
    String words = new MembershipChange(
            change.steps(), moved, change.priorities(), change.procedure(), change.version())
        .toString();
    return new PendingChange(
        words.substring(0, Math.min(words.length(), MAX_DESCRIPTION_CHARS)),
        progress.term(),
        progress.lastIndex(),
        joiners);
  }

  void close() {
    worker.close(Duration.ZERO);
  }
}
