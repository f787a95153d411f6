// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The deprecated methods and types, which programs for preview 1 use. */
@SuppressWarnings("deprecation")
class DeprecatedApiTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final Duration LONG = Duration.ofSeconds(7);
  private static final Duration SHORT = Duration.ofMillis(30);

  private final RaftConfig config = RaftConfig.builder().cacheBytes(5).build();
  private final SnapshotPolicy policy = new SnapshotPolicy(1, 2, LONG, 4, 5, 6, 7, N1);

  @Test
  @DisplayName("a method of RaftConfig changes its own settings, and keeps all others")
  void changesTheConfig() {
    Duration requests = config.requestTimeout();
    assertThat(valuesOf(config.withElectionTimeout(LONG)))
        .containsExactly(LONG, Duration.ofMillis(700), requests, 5L);
    assertThat(valuesOf(config.withTimes(LONG, SHORT))).containsExactly(LONG, SHORT, requests, 5L);
    assertThat(valuesOf(config.withRequestTimeout(LONG)))
        .containsExactly(config.electionTimeout(), config.heartbeatInterval(), LONG, 5L);
  }

  @Test
  @DisplayName("the constructor of SnapshotPolicy sets each value")
  void createsAPolicy() {
    assertThat(valuesOf(policy)).containsExactly(1L, 2L, LONG, 4L, 5, 6, 7L, List.of(N1));
    assertSameValues(
        new SnapshotPolicy(100_000, 256 << 20, Duration.ZERO, 10_000, 2, 1 << 20, 0, null),
        SnapshotPolicy.DEFAULT);
  }

  @Test
  @DisplayName("a method of SnapshotPolicy changes its own settings, and keeps all others")
  void changesThePolicy() {
    assertSameValues(policy.withEveryEntries(9), new SnapshotPolicy(9, 2, LONG, 4, 5, 6, 7, N1));
    assertSameValues(policy.withEvery(SHORT), new SnapshotPolicy(1, 2, SHORT, 4, 5, 6, 7, N1));
    assertSameValues(policy.withTrailingEntries(9), new SnapshotPolicy(1, 2, LONG, 9, 5, 6, 7, N1));
    assertSameValues(policy.withTransfer(8, 9), new SnapshotPolicy(1, 2, LONG, 4, 5, 8, 9, N1));
    assertSameValues(policy.withDesignated(N2), new SnapshotPolicy(1, 2, LONG, 4, 5, 6, 7, N2));
    assertThat(policy.withDesignated(null).designated()).isEmpty();
  }

  @Test
  @DisplayName("wrong settings are refused as by the builders")
  void refusesWrongSettings() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> config.withTimes(SHORT, LONG))
        .withMessageContaining("heartbeatInterval");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> policy.withTransfer(0, 0))
        .withMessageContaining("chunkBytes");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new SnapshotPolicy(1, 2, LONG, 4, 0, 6, 7, null))
        .withMessageContaining("keep");
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  @DisplayName("outside means removed, and forgetful means that the disk is lost")
  void forwardsTheStatus(boolean removed, boolean lostDisk) {
    ClusterConfiguration members = ClusterConfiguration.ofVoters(List.of(N1, N2));
    var follower = new RaftStatus.Follower(N2, "probe", 3, lostDisk);
    var followers = List.of(follower);
    var status = new RaftStatus(
        N1, RaftRole.LEADER, 1, N2, 2, 3, 4, 5, members, 6, 7, removed, lostDisk, followers, "why");

    assertThat(status)
        .isEqualTo(new RaftStatus(
            N1,
            RaftRole.LEADER,
            1,
            N2,
            2,
            3,
            4,
            5,
            members,
            6,
            7,
            removed,
            lostDisk,
            false,
            0,
            followers,
            "why"));
    assertThat(follower)
        .isEqualTo(new RaftStatus.Follower(N2, "probe", 3, lostDisk, false, null, Duration.ZERO));
    assertThat(status.outside()).isEqualTo(removed);
    assertThat(status.forgetful()).isEqualTo(lostDisk);
    assertThat(follower.forgetful()).isEqualTo(lostDisk);
  }

  @Test
  @DisplayName("an outcome names no server as having stored the command")
  void claimsNoAcknowledgement() {
    var applied = new Applied<>("done", 3, 2, List.of(N1));

    assertThat(applied).isEqualTo(new Applied<>("done", 3, 2));
    assertThat(applied.acknowledgedBy()).isEmpty();
  }

  @Test
  @DisplayName("a catch clause can name both exceptions beside NotLeaderException")
  void catchesTheExceptions() {
    for (RaftException failure :
        List.of(new ProposalDroppedException(7), new LeadershipTransferringException())) {
      try {
        throw failure;
      } catch (NotLeaderException | ProposalDroppedException | LeadershipTransferringException e) {
        assertThat(e.mayHaveApplied()).isFalse();
      }
    }
    assertThat(new ProposalDroppedException(7)).hasMessageContaining("index 7");
  }

  @Test
  @DisplayName("a switch over the twelve kinds of RaftException still covers all")
  void addsNoKindOfException() {
    assertThat(RaftException.class.getPermittedSubclasses())
        .as("a further direct subclass breaks the sources of programs that switch over them")
        .containsExactlyInAnyOrder(
            NotLeaderException.class,
            LeadershipEndedException.class,
            CommandFailedException.class,
            OverloadedException.class,
            NodeStoppedException.class,
            MembershipChangeException.class,
            TransferFailedException.class,
            SnapshotFailedException.class,
            ReadTimeoutException.class,
            UnavailableException.class,
            CompactedException.class,
            OutcomeUnknownException.class);
  }

  private static void assertSameValues(SnapshotPolicy actual, SnapshotPolicy expected) {
    assertThat(valuesOf(actual)).isEqualTo(valuesOf(expected));
  }

  private static List<Object> valuesOf(RaftConfig config) {
    return List.of(
        config.electionTimeout(),
        config.heartbeatInterval(),
        config.requestTimeout(),
        config.cacheBytes());
  }

  private static List<Object> valuesOf(SnapshotPolicy policy) {
    return List.of(
        policy.everyEntries(),
        policy.everyBytes(),
        policy.every(),
        policy.trailingEntries(),
        policy.keep(),
        policy.chunkBytes(),
        policy.maxBytesPerSecond(),
        policy.designated());
  }
}
