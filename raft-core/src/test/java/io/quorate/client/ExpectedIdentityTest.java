// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ExpectedIdentity.Origin;
import io.quorate.model.ClusterNumber;
import io.quorate.model.GroupId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rules of a client that was given the addresses a, b and c. */
class ExpectedIdentityTest {
  private static final GroupIdentity OLD = GroupIdentity.of(GroupId.FIRST, new ClusterNumber(1, 2));
  private static final GroupIdentity TWIN =
      GroupIdentity.of(GroupId.FIRST, new ClusterNumber(1, 3));

  private static final GroupIdentity NONE = GroupIdentity.NONE_YET;

  private static final ClientResponse DONE = ClientResponse.of(Outcome.DONE, "");

  private final ExpectedIdentity<String> expected =
      new ExpectedIdentity<>(List.of("a", "a", "b", "c"));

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
  @DisplayName("the first identity stays, even if all addresses name another one (U16)")
  void keepsTheFirstIdentity() {
    status("a", OLD);
    for (String address : List.of("a", "b", "c")) {
      assertThat(status(address, TWIN)).isEqualTo(Origin.STRANGER);
      assertThat(acts(address, TWIN)).isFalse();
    }
    assertThat(status("b", OLD)).isEqualTo(Origin.OWN);
  }

  @Test
  void aDemandedIdentityStays() {

    expected.demand(GroupIdentity.parse(OLD.toString()), GroupId.FIRST);
    assertThat(status("a", TWIN)).isEqualTo(Origin.STRANGER);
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
