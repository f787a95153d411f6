// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterNumber;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A statement is written as {@code SERVER:VOTERS:OUTGOING}, with a letter for each server. */
class FormerMembershipTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a majority, a:abc: b:abc:, true",
    "a half, a:abcd: b:abcd:, false",
    "one server twice, a:abc: a:abc:, false",
    "learners, a:abc: d:abc: e:abc:, false",
    "a move that one server has missed, a:abc: b:def:abc, false",
    "only the incoming voters, d:def:abc e:def:abc, false",
    "both halves, a:abd:abc b:abc:, true"
  })
  void needsAQuorumOfEachConfiguration(String name, String statements, boolean isQuorum) {
    var parsed =
        Stream.of(statements.split(" ", -1)).map(FormerMembershipTest::parse).toList();
    assertThat(FormerMembership.isQuorum(parsed)).as(name).isEqualTo(isQuorum);
  }

  private static FormerMembership parse(String text) {
    String[] parts = text.split(":", -1);
    GroupIdentity identity = GroupIdentity.of(GroupId.FIRST, new ClusterNumber(1, 2));
    return new FormerMembership(identity, NodeId.of(parts[0]), ids(parts[1]), ids(parts[2]));
  }

  private static List<NodeId> ids(String letters) {
    return letters.chars().mapToObj(Character::toString).map(NodeId::of).toList();
  }
}
