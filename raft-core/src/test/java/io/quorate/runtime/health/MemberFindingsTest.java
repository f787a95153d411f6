// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.core.api.DigestVerdicts;
import io.quorate.core.api.HealthFacts;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.Finding;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.network.ServerContacts;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The leader a looks at the members b and c. */
class MemberFindingsTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private boolean isCongested;
  private final ServerContacts contacts = new ServerContacts(server -> isCongested);
  private final MemberFindings members = new MemberFindings(3 * SECOND, contacts, server -> null);

  static CoreStatus leader(long lastIndex, FollowerStatus... followers) {
    return leader(
        ClusterConfiguration.ofVoters(List.of(A, B, C).subList(0, followers.length + 1)),
        lastIndex,
        followers);
  }

  static CoreStatus leader(
      ClusterConfiguration configuration, long lastIndex, FollowerStatus... followers) {
    EntryId last = new EntryId(lastIndex, 1);
    return new CoreStatus(
        LogId.FIRST,
        A,
        RaftRole.LEADER,
        1,
        A,
        A,
        EntryId.NONE,
        last,
        lastIndex,
        lastIndex,
        lastIndex,
        configuration,
        0,
        EntryId.NONE,
        false,
        false,
        false,
        0,
        Arrays.asList(followers),
        null);
  }

  /** Returns a follower that has this entry and receives no further ones. */
  private static FollowerStatus follower(NodeId id, long matchIndex, long heardAt) {
    return new FollowerStatus(
        id, "probe", matchIndex, matchIndex + 1, true, false, false, null, heardAt);
  }

  private List<String> find(CoreStatus status, HealthFacts healthFacts, long now) {
    return members.find(status, healthFacts, DigestVerdicts.NONE, now).stream()
        .map(Finding::problem)
        .toList();
  }

  @Test
  @DisplayName("says that only the leader has the data after a backup was restored")
  void restored() {
    Member empty = Member.UNKNOWN.withDiskId(Member.RETURNING);
    ClusterConfiguration restored = new ClusterConfiguration(
            List.of(A), List.of(), List.of(B, C), List.of())
        .withDetails(new TreeMap<>(Map.of(B, empty, C, empty)));
    CoreStatus status = leader(restored, 9, follower(B, 0, 0), follower(C, 0, 9 * SECOND));
    HealthFacts healthFacts = new HealthFacts(
        Long.MAX_VALUE, Long.MAX_VALUE, Map.of(), Map.of(), List.of(), null, 0, null);
    assertThat(members.find(status, healthFacts, DigestVerdicts.NONE, 9 * SECOND))
        .extracting(Finding::toString)
        .containsExactly(
            "b has not answered for 9.0 s. Check its process, its disk and its network."
                + " No further server may fail: only a has all data.",
            "c began with an empty disk, and has no vote. It gets its vote when it has received the"
                + " log: wait. No further server may fail: only a has all data.");
  }

  @Test
  @DisplayName("reports a member that lacks entries and receives none for half a minute")
  void behind() {
    HealthFacts stuck = new HealthFacts(
        Long.MAX_VALUE, Long.MAX_VALUE, Map.of(B, 5L), Map.of(), List.of(), null, 0, null);
    for (int second = 10; second < 40; second++) {
      long now = second * SECOND;
      assertThat(find(leader(40_119, follower(B, 7, now)), stuck, now)).isEmpty();
    }
    long now = 40 * SECOND;
    CoreStatus status = leader(40_119, follower(B, 7, now));
    assertThat(find(status, stuck, now))
        .containsExactly("b is 40,112 entries behind and receives none.");

    // A part of a snapshot has arrived.
    assertThat(find(
            status,
            new HealthFacts(
                Long.MAX_VALUE, Long.MAX_VALUE, Map.of(B, now), Map.of(), List.of(), null, 0, null),
            now))
        .isEmpty();
  }

  @Test
  @DisplayName("of two clocks, nobody knows which one is wrong")
  void twoClocks() {
    HealthFacts healthFacts = new HealthFacts(
        Long.MAX_VALUE, Long.MAX_VALUE, Map.of(), Map.of(B, -60_000L), List.of(), null, 0, null);
    assertThat(find(leader(7, follower(B, 7, 0)), healthFacts, 0))
        .containsExactly("The clocks of a and b differ by 60 s.");
  }

  @Test
  @DisplayName("the members of a silent group count as running while their servers send heartbeats")
  void silentGroup() {
    CoreStatus silent = leader(7, follower(B, 7, Long.MAX_VALUE), follower(C, 7, Long.MAX_VALUE));
    HealthFacts healthFacts = new HealthFacts(
        Long.MAX_VALUE, Long.MAX_VALUE, Map.of(), Map.of(), List.of(), null, 0, null);
    long now = 100 * SECOND;
    contacts.add(B, now - SECOND, 0);
    contacts.add(C, now - 40 * SECOND, 0);
    assertThat(find(silent, healthFacts, now)).containsExactly("c has not answered for 40 s.");
    contacts.add(C, now, -70_000);
    assertThat(find(silent, healthFacts, now))
        .containsExactly("The clock of c is 70 s behind the others.");
    isCongested = true;
    assertThat(find(silent, healthFacts, now)).isEmpty();
  }
}
