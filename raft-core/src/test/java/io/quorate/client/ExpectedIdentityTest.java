// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ExpectedIdentity.Origin;
import io.quorate.model.ClusterNumber;
import io.quorate.model.GroupId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rules of a client that was given the addresses a, b and c. */
class ExpectedIdentityTest {
  private static final GroupIdentity OLD = GroupIdentity.of(GroupId.FIRST, new ClusterNumber(1, 2));
  private static final GroupIdentity TWIN =
      GroupIdentity.of(GroupId.FIRST, new ClusterNumber(1, 3));
  private static final GroupIdentity THIRD =
      GroupIdentity.of(new GroupId(1), new ClusterNumber(1, 3));
  private static final GroupIdentity NONE = GroupIdentity.NONE_YET;
  private static final Map<String, GroupIdentity> MAJORITY = Map.of("a", TWIN, "b", TWIN);
  private static final ClientResponse DONE = ClientResponse.of(Outcome.DONE, "");

  private final Set<String> loopback = new HashSet<>();
  private final ExpectedIdentity<String> expected =
      new ExpectedIdentity<>(List.of("a", "a", "b", "c"), loopback::contains, 30);

  private ClientRequest request(String address, ClientRequest.Action action) {
    return ClientRequest.fromBytes(new ClientRequest(
            GroupId.FIRST, 1, action, expected.addTo(IdempotencyKeyField.FIELDS, address))
        .toBytes());
  }

  private boolean acts(String address, GroupIdentity server) {
    return IdentityFields.admits(request(address, new ClientRequest.OpenSession(1)), server);
  }

  private Origin status(String address, @Nullable GroupIdentity server) {
    return expected.onResponse(
        address,
        request(address, new ClientRequest.Status()),
        server == null ? DONE : IdentityFields.naming(server, DONE));
  }

  private boolean adopts(Map<String, GroupIdentity> strangers, long time) {
    return expected.onSurvey(strangers, false, time, time);
  }

  @Test
  void learnsOnlyFromGivenAddresses() {
    assertThat(status("member", TWIN)).isEqualTo(Origin.STRANGER);
    assertThat(status("a", OLD)).isEqualTo(Origin.OWN);
    assertThat(status("b", TWIN)).isEqualTo(Origin.STRANGER);
    assertThat(acts("member", OLD)).isTrue();
    assertThat(acts("b", TWIN)).isFalse();
  }

  @Test
  void aNewServerDoesNotVouchForItsMembers() {
    status("a", NONE);
    assertThat(acts("member", TWIN)).isFalse();
    status("a", OLD);
    assertThat(status("b", NONE)).isEqualTo(Origin.NEW);
    assertThat(acts("b", NONE)).isFalse();
    assertThat(IdentityFields.admits(request("b", new ClientRequest.Status()), NONE))
        .isTrue();
  }

  @Test
  void needsAMajorityOfTheGivenAddressesAndNoLeader() {
    loopback.addAll(List.of("a", "b", "c", "member"));
    status("a", OLD);
    assertThat(adopts(Map.of("a", TWIN, "b", THIRD, "member", TWIN), 0)).isFalse();
    assertThat(adopts(Map.of("a", NONE, "b", NONE), 0)).isFalse();
    assertThat(expected.onSurvey(MAJORITY, true, 0, 0)).isFalse();
    assertThat(adopts(MAJORITY, 0)).isTrue();
    assertThat(acts("c", OLD)).isFalse();
  }

  @Test
  @DisplayName("other addresses than loopback must agree for longer than the cache (U16)")
  void otherAddressesMustAgreeForLongerThanTheCacheWithoutABreak() {
    loopback.add("a");
    status("a", OLD);
    assertThat(adopts(MAJORITY, 0)).isFalse();
    assertThat(expected.onSurvey(MAJORITY, true, 20, 20)).isFalse();
    assertThat(adopts(MAJORITY, 40)).isFalse();
    assertThat(adopts(Map.of("a", THIRD, "b", THIRD), 80)).isFalse();
    assertThat(adopts(MAJORITY, 120)).isFalse();
    assertThat(expected.onSurvey(MAJORITY, false, 150, 999))
        .as("the answers are old")
        .isFalse();
    assertThat(adopts(MAJORITY, 1000)).isTrue();
  }

  @Test
  void anAbstentionOfAnotherAddressThanLoopbackMustOutlastTheCache() {
    loopback.add("a");
    status("a", OLD);
    assertThat(expected.onSurvey(Map.of("a", TWIN), 1, false, 0, 0)).isFalse();
    assertThat(expected.onSurvey(Map.of("a", TWIN), 1, false, 40, 40)).isTrue();
  }

  @Test
  void followsItsVotersUnlessThereIsALeaderOrTheIdentityIsFixed() {
    status("a", OLD);
    assertThat(expected.onCreatedAgain(TWIN, true)).isFalse();
    assertThat(expected.onCreatedAgain(TWIN, false)).isTrue();
    expected.fix();
    assertThat(expected.onCreatedAgain(THIRD, false)).isFalse();
    assertThat(expected.identity()).isEqualTo(TWIN);
  }

  @Test
  void aDemandedIdentityStays() {
    loopback.addAll(List.of("a", "b"));
    expected.demand(GroupIdentity.parse(OLD.toString()), GroupId.FIRST);
    assertThat(status("a", TWIN)).isEqualTo(Origin.STRANGER);
    assertThat(adopts(MAJORITY, 0)).isFalse();
    assertThat(acts("a", OLD)).isTrue();

    ClientRequest request = request("a", new ClientRequest.Status());
    assertThat(IdentityFields.admits(request, NONE)).isFalse();
  }

  @Test
  void refusesATextThatIsNoIdentity() {
    for (String text : List.of("", "orders", "0".repeat(32), "g".repeat(32), OLD + "0")) {
      assertThatThrownBy(() -> GroupIdentity.parse(text)).hasMessageContaining("32 hexadecimal");
    }
  }
}
