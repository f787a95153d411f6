// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.OverviewPage;
import io.quorate.client.StatusFormat;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.NodeAddress;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A round with scripted servers, which answer in the order of the requests. */
@Tag("slow")
class OverviewRoundTest {
  private static final int GROUPS = 1_200;
  private static final ClusterConfiguration MEMBERS = ClusterConfiguration.ofVoters(
      Map.of(NodeId.of("a"), "a:1", NodeId.of("b"), "b:1", NodeId.of("c"), "c:1"));

  private final Queue<Runnable> answers = new ArrayDeque<>();
  private final Map<String, Integer> requests = new TreeMap<>();
  private final Set<String> refusing = new HashSet<>();

  /** Number of requests after which a server falls silent. */
  private final Map<String, Integer> limits = new HashMap<>();

  private final Set<String> wiped = new HashSet<>();
  private int mostOpen;

  private Overview run(@Nullable GroupId only, String... given) {
    return finish(
        OverviewRound.start(this::ask, Stream.of(given).map(NodeAddress::of).toList(), only));
  }

  private void ask(
      NodeAddress server,
      GroupId group,
      ClientRequest.Action action,
      BiConsumer<@Nullable ClientResponse, Unreachable> handler) {
    int count = requests.merge(server.host(), 1, Integer::sum);
    boolean isSilent = count > limits.getOrDefault(server.host(), Integer.MAX_VALUE);
    answers.add(() -> handler.accept(
        isSilent ? null : answer(server.host(), group.value(), action), Unreachable.of("silent")));
    mostOpen = Math.max(mostOpen, answers.size());
  }

  private <T> T finish(CompletableFuture<T> round) {
    while (!answers.isEmpty()) {
      answers.remove().run();
    }
    assertThat(round).isDone();
    return round.join();
  }

  @Test
  void aCallbackDoesNotSeeTheInterruptOfAnEarlierOne() {
    CompletableFuture<Boolean> isInterrupted = OverviewRound.start(
            (server, group, action, handler) ->
                answers.add(() -> handler.accept(null, Unreachable.of("silent"))),
            List.of(NodeAddress.of("a:1")),
            null)
        .thenApply(overview -> Thread.interrupted());
    Thread.currentThread().interrupt();
    answers.remove().run();

    assertThat(isInterrupted).isCompletedWithValue(false);
  }

  private ClientResponse answer(String host, long group, ClientRequest.Action action) {
    if (action instanceof ClientRequest.ListGroupsOf relayed) {
      String source = refusing.contains(host) ? host : "c";
      return answer(source, group, new ClientRequest.ListGroups(relayed.limit()));
    }
    NodeId self = NodeId.of(host.substring(0, 1));
    Bytes report = StatusFormat.write(new ServerReport(
        new RaftStatus(
            self,
            RaftRole.FOLLOWER,
            1,
            null,
            1,
            1,
            1,
            1,
            wiped.contains(host) ? ClusterConfiguration.EMPTY : MEMBERS,
            0,
            0,
            false,
            false,
            false,
            0,
            List.of(),
            null),
        new Health(true, true, "", List.of())));
    ClientRequest.ListGroups list = (ClientRequest.ListGroups) action;
    if (refusing.contains(host)) {
      return ClientResponse.of(Outcome.REFUSED, "the kind 14 of request is unknown");
    }
    SortedMap<GroupId, Bytes> reports = new TreeMap<>();
    long next = Math.max(1, group);
    while (next <= GROUPS && reports.size() < list.limit()) {
      reports.put(new GroupId(next++), report);
    }
    OverviewPage page =
        new OverviewPage(self, reports, next > GROUPS ? null : new GroupId(next), List.of());
    return new ClientResponse(Outcome.DONE, 0, 0, page.toBytes());
  }

  @Test
  void asksEachServerOnceForEachPage() {
    Overview overview = run(null, "a:1", "a.alias:1");

    assertThat(overview.groups().values()).hasSize(GROUPS).allMatch(all -> all.size() == 3);
    assertThat(requests).isEqualTo(Map.of("a", 3, "a.alias", 1, "b", 3, "c", 3));
    assertThat(overview.silent()).isEmpty();
  }

  @Test
  void reportsTheGivenAddressesThatFail() {
    limits.putAll(Map.of("b", 0, "c", 0, "d", 0));

    assertThat(run(null, "a:1", "b:1", "d:1").unanswered())
        .containsExactly(
            new Overview.Unanswered(
                NodeAddress.of("b:1"), NodeId.of("b"), Unreachable.of("silent")),
            new Overview.Unanswered(NodeAddress.of("d:1"), null, Unreachable.of("silent")));
  }

  @Test
  void reportsAServerThatFallsSilentBetweenTwoPages() {
    limits.putAll(Map.of("b", 1, "c", 0));

    Overview overview = run(null, "a:1");

    assertThat(overview.silent()).containsOnlyKeys(NodeId.of("b"), NodeId.of("c"));
    assertThat(overview.groups()).hasSize(GROUPS);
  }

  private Overview withoutC(@Nullable GroupId only) {
    limits.put("c", 0);
    Overview direct = run(only, "a:1");
    requests.clear();
    return direct;
  }

  @Test
  void theSecondRelayFetchesAllPagesIfTheFirstFallsSilent() {
    Overview direct = withoutC(null);
    limits.put("a", 1);
    RelayRound.Result result = finish(RelayRound.start(this::ask, direct, null));

    assertThat(requests).isEqualTo(Map.of("a", 2, "b", 3));
    assertThat(result.relays()).isEqualTo(Map.of(NodeId.of("c"), NodeId.of("b")));
    assertThat(result.overview().groups().values())
        .hasSize(GROUPS)
        .allMatch(all -> all.size() == 3);
    assertThat(result.overview().addresses()).containsEntry(NodeId.of("c"), NodeAddress.of("c:1"));
    assertThat(result.overview().silent()).isEmpty();
  }

  @Test
  void aMemberStaysSilentAfterARefusalAndAnIncompleteList() {
    Overview direct = withoutC(null);
    refusing.add("a");
    limits.put("b", 2);
    RelayRound.Result result = finish(RelayRound.start(this::ask, direct, null));

    assertThat(requests).isEqualTo(Map.of("a", 1, "b", 3));
    assertThat(result.relays()).isEmpty();
    assertThat(result.overview()).isEqualTo(direct);
  }

  @Test
  void aRelayIsAskedOnceAboutOneGroup() {
    GroupId only = new GroupId(7);
    RelayRound.Result result = finish(RelayRound.start(this::ask, withoutC(only), only));

    assertThat(requests).isEqualTo(Map.of("a", 1));
    assertThat(result.overview().groups()).containsOnlyKeys(only);
    assertThat(result.overview().groups().get(only)).hasSize(3);
  }

  @Test
  void aWipedMemberHasTheAddressThatTheOthersKnow() {
    wiped.add("c");
    RelayRound.Result result = finish(RelayRound.start(this::ask, withoutC(null), null));
    assertThat(result.overview().addresses()).containsEntry(NodeId.of("c"), NodeAddress.of("c:1"));
  }
}
