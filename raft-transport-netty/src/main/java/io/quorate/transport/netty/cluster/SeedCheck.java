// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.Finding;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Introduction;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The rule that keeps the seeds of one group from serving as two clusters. A group whose voters are
 * all seeds, but no majority of them, refuses requests while a seed has another secret. Two
 * clusters cannot both have a majority, so at most one goes on. Guarded by {@link OtherClusters}.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
@NullMarked
final class SeedCheck {
  /** The seeds whose last answer was that of another cluster. */
  final Map<NodeId, Finding> conflicts = new TreeMap<>();

  final ClusterConfiguration seeds;
  private final Set<NodeId> awaited = new HashSet<>();
  private final Consumer<@Nullable String> verdicts;

  /** The view of the group, or null while the rule does not apply. */
  private @Nullable GroupView own;

  SeedCheck(ClusterConfiguration seeds, Consumer<@Nullable String> verdicts) {
    this.seeds = seeds;
    this.verdicts = verdicts;
  }

  boolean applies() {
    return own != null;
  }

  /** Takes a new view, and returns the seeds that must be asked from now on. */
  List<NodeId> review(GroupView next) {
    List<NodeId> voters = next.view().configuration().allVoters();
    boolean hasApplied = applies();
    boolean isMinority =
        !voters.isEmpty() && 2 * voters.size() <= seeds.voters().size();
    own = isMinority && seeds.voters().containsAll(voters) ? next : null;
    if (own == null) {
      conflicts.clear();
      awaited.clear();
      tell();
    } else if (!hasApplied) {
      awaited.addAll(seeds.voters());
      awaited.remove(next.view().self());
      return List.copyOf(awaited);
    }
    return List.of();
  }

  /** See {@link OtherClusters#onAnswers}. Silence ends the wait for a seed, but no conflict. */
  boolean onAnswers(NodeId seed, List<Challenge> answers) {
    int before = conflicts.size();
    if (!answers.isEmpty()) {
      conflicts.remove(seed);
    }
    for (Challenge answer : answers) {
      if (own != null && isForeign(own, seed, answer)) {
        conflicts.put(seed, finding(own, seed, answer));
      }
    }
    awaited.remove(seed);
    tell();
    return conflicts.size() != before;
  }

  /**
   * Returns whether a seed has another secret, and this group has not moved away from it. A restore
   * that waits for that seed has not, whatever its address.
   */
  private boolean isForeign(GroupView group, NodeId seed, Challenge answer) {
    ClusterConfiguration members = group.view().configuration();
    NodeId self = group.view().self();
    Introduction other = answer.getIntroduction();
    boolean hasSuccessor = other.getKnownDisk() != 0
        && !members.member(self).address().equals(seeds.member(self).address());
    // Two servers that ran alone look like that too, until both have their new seeds.
    boolean isUnlisted = answer.getOmitsCaller() && members.allVoters().size() > 1;
    boolean hasMovedAway =
        (hasSuccessor || isUnlisted) && members.member(seed).diskId() != Member.RETURNING;
    int hash = other.getClusterHash();
    return hash != 0 && hash != group.provable().hash() && !hasMovedAway;
  }

  private void tell() {
    if (!conflicts.isEmpty()) {
      verdicts.accept(conflicts.values().iterator().next().toString());
    } else if (awaited.isEmpty()) {
      verdicts.accept(null);
    }
  }

  private static Finding finding(GroupView own, NodeId seed, Challenge answer) {
    NodeId self = own.view().self();
    String identity = answer.getIdentity().size() == own.identity().bytes().size()
        ? "the identity " + HexFormat.of().formatHex(answer.getIdentity().toByteArray())
        : "the secret " + ClusterNumber.toString(answer.getIntroduction().getClusterHash());
    return new Finding(
        FindingKind.TWO_CLUSTERS.id(),
        seed,
        self + " refuses requests, because its seed " + seed + " belongs to another cluster: group "
            + own.group().value() + " has the identity " + own.identity() + " on " + self
            + ", and " + identity + " on " + seed + ".",
        "Choose the cluster that you keep, start the other one's servers with empty data"
            + " directories, and add them with \"quorate member add\". If they are meant to be two"
            + " clusters, correct the seeds. See \"Split brain\" in docs/operate/recovery.md.");
  }
}
