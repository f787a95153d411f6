// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Introduction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SeedCheckTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final NodeId D = NodeId.of("d");
  private static final ClusterNumber OWN = new ClusterNumber(1, 2);
  private static final ClusterNumber OTHER = new ClusterNumber(3, 4);
  private static final ClusterConfiguration SEEDS =
      ClusterConfiguration.ofVoters(Map.of(A, "a:1", B, "b:1", C, "c:1"));
  private static final ClusterConfiguration ALONE = ClusterConfiguration.ofVoters(Map.of(A, "a:1"));
  private static final Challenge EMPTY = Challenge.getDefaultInstance();

  private String verdict = "waits";
  private SeedCheck check = checkOf(SEEDS);

  private SeedCheck checkOf(ClusterConfiguration seeds) {
    return new SeedCheck(seeds, why -> verdict = Objects.requireNonNullElse(why, "serves"));
  }

  private List<NodeId> review(ClusterConfiguration members) {
    return check.review(new GroupView(GroupId.FIRST, new ClusterView(A, OWN, 5, members), false));
  }

  /** Returns a challenge without an identity, as preview 10 sends it. */
  private static Challenge answer(ClusterNumber secret, long knownDisk) {
    return Challenge.newBuilder()
        .setIntroduction(
            Introduction.newBuilder().setClusterHash(secret.hash()).setKnownDisk(knownDisk))
        .build();
  }

  @Test
  void onlyAMinorityOfTheSeedsAsks() {
    for (List<NodeId> voters : List.of(List.of(A, B), List.of(A, D), List.of(D))) {
      verdict = "waits";
      assertThat(review(ClusterConfiguration.ofVoters(voters))).isEmpty();
      assertThat(verdict).isEqualTo("serves");
    }
    assertThat(review(ALONE)).containsExactlyInAnyOrder(B, C);

    check = checkOf(ClusterConfiguration.ofVoters(List.of(A, B)));
    assertThat(review(ALONE)).as("half of the seeds").containsExactly(B);
  }

  @Test
  void aGroupWaitsUntilEachSeedIsEmptyOrAbsent() {
    review(ALONE);
    check.onAnswers(B, List.of(EMPTY));
    assertThat(review(ALONE)).isEmpty();
    assertThat(verdict).isEqualTo("waits");
    check.onAnswers(C, List.of());
    assertThat(verdict).isEqualTo("serves");
  }

  @Test
  void aConflictOutlastsSilenceAndEndsWithAnAnswerOrAMajority() {
    review(ALONE);
    check.onAnswers(C, List.of());
    for (Runnable end : List.<Runnable>of(
        () -> check.onAnswers(B, List.of(EMPTY)),
        () -> check.onAnswers(B, List.of(answer(OWN, 5))),
        () -> review(ClusterConfiguration.ofVoters(List.of(A, C))))) {
      assertThat(check.onAnswers(B, List.of(answer(OTHER, 0), EMPTY))).isTrue();
      assertThat(check.onAnswers(B, List.of())).isFalse();
      assertThat(verdict)
          .contains(
              "its seed b belongs to another cluster", OTHER.toString(), "quorate member add");
      end.run();
      assertThat(verdict).isEqualTo("serves");
    }
  }

  @Test
  void onlyAServerThatHasLeftItsPlaceToAnotherOneIgnoresAConflict() {
    ClusterConfiguration elsewhere = ClusterConfiguration.ofVoters(Map.of(A, "elsewhere:1"));
    ClusterConfiguration restored = new ClusterConfiguration(
        List.of(A),
        List.of(),
        List.of(B),
        List.of(),
        true,
        new TreeMap<>(
            Map.of(A, new Member("elsewhere:1", 5, 0), B, new Member("b:1", Member.RETURNING, 0))),
        OWN,
        1);

    assertThat(refuses(elsewhere, 9)).as("moved away").isFalse();
    assertThat(refuses(elsewhere, 0)).as("tried alone under another address").isTrue();
    assertThat(refuses(ALONE, 9)).as("a member on the wrong directory").isTrue();
    assertThat(refuses(restored, 9)).as("restored under another address").isTrue();
  }

  private boolean refuses(ClusterConfiguration members, long knownDisk) {
    check = checkOf(SEEDS);
    review(members);
    return check.onAnswers(B, List.of(answer(OTHER, knownDisk)));
  }
}
