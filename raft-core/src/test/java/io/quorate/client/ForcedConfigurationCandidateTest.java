// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The choice of the server on which an operator forces a configuration. */
class ForcedConfigurationCandidateTest {
  private static final EntryId EARLY = new EntryId(9, 1);
  private static final EntryId LATE = new EntryId(7, 2);
  private static final long FORK =
      Fork.NONE.next(new EntryId(8, 3), new SplittableRandom(1)).number();

  private static ForcedConfigurationCandidate original(EntryId last) {
    return new ForcedConfigurationCandidate(last, 0, false);
  }

  private static void assertBetter(
      ForcedConfigurationCandidate one, ForcedConfigurationCandidate other) {
    assertThat(one.isBetterThan(other)).isTrue();
    assertThat(other.isBetterThan(one)).isFalse();
  }

  @Test
  @DisplayName("the log with the later last term is better")
  void sameLog() {
    assertBetter(original(LATE), original(EARLY));
    assertThat(original(LATE).hasMoreThan(original(EARLY))).isTrue();
    assertThat(original(LATE).hasMoreThan(original(LATE))).isFalse();
    assertThat(original(LATE).isOpenTo(original(EARLY))).isTrue();
  }

  @Test
  @DisplayName("a log of a later fork has more than the earlier log, and the two cannot be joined")
  void laterFork() {
    ForcedConfigurationCandidate forked = new ForcedConfigurationCandidate(EARLY, FORK, false);
    assertBetter(forked, original(LATE));
    assertThat(forked.hasMoreThan(original(LATE))).isTrue();
    assertThat(forked.isOpenTo(original(LATE))).isFalse();
  }

  @Test
  @DisplayName("a forced configuration that no other server has can be corrected")
  void correction() {
    ForcedConfigurationCandidate wrong = new ForcedConfigurationCandidate(LATE, FORK, true);
    assertBetter(wrong, original(LATE));
    assertThat(wrong.hasMoreThan(original(LATE))).isFalse();
    assertThat(wrong.isOpenTo(original(LATE))).isTrue();
    assertBetter(original(new EntryId(8, 2)), wrong);
    assertThat(original(new EntryId(8, 2)).isOpenTo(wrong)).isFalse();
  }

  @Test
  @DisplayName("a server that only follows a fork without a leader is no better than its beginner")
  void followerOfTheFork() {
    ForcedConfigurationCandidate wrong = new ForcedConfigurationCandidate(LATE, FORK, true);
    ForcedConfigurationCandidate follower = new ForcedConfigurationCandidate(EARLY, FORK, false);
    assertBetter(wrong, follower);
    assertThat(wrong.isOpenTo(follower)).isTrue();
  }

  @Test
  @DisplayName("a candidate survives the way to the client")
  void format() {
    ForcedConfigurationCandidate candidate = new ForcedConfigurationCandidate(LATE, FORK, true);
    assertThat(ForcedConfigurationCandidate.of(
            ClientResponse.fromBytes(candidate.toResponse().toBytes())))
        .isEqualTo(candidate);
  }
}
