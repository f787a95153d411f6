// SPDX-License-Identifier: Apache-2.0
package io.quorate.model.internal;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The place in the log of one server where an operator can force a configuration.
 *
 * <p>Design: {@code docs/design/membership.md}.
 *
 * @param self id of the server
 * @param diskId id of its disk
 * @param known fork that the server follows
 * @param corrects whether the log ends with an earlier forced configuration that no other server
 *     has. The new one replaces it.
 * @param last last entry that stays in the log
 * @param configuration configuration up to that entry
 * @param hasTerms whether elections can still raise the term. A faulty server may have spread an
 *     extreme term.
 */
public record ForkPoint(
    NodeId self,
    long diskId,
    Fork known,
    boolean corrects,
    EntryId last,
    ClusterConfiguration configuration,
    boolean hasTerms) {

  /** Stands in place of the vote in a term that an operator has raised in an unshared fork. */
  public static final NodeId RAISED_TERM = NodeId.of("nobody.term-raised-by-operator");

  /**
   * Returns whether the log of a server ends with a forced configuration that no other server has.
   *
   * <p>Usually the term shows that; see {@link Fork#isUnshared}. But an operator can raise the term
   * for the fencing tokens. A missing vote would prove nothing then: a leader can send the entry,
   * crash before it writes another one, and hear of a later term. So the raised term gets a mark in
   * place of the vote. Like a vote, the mark ends with its term.
   */
  public static boolean isCorrectable(Fork fork, EntryId last, long term, @Nullable NodeId vote) {
    return fork.isUnshared(last, RAISED_TERM.equals(vote) ? fork.entry().term() : term);
  }

  /**
   * Returns why these voters must not become the only members, or null.
   *
   * @param running other servers that run, as far as the operator knows
   */
  public @Nullable String objectionTo(Collection<NodeId> voters, Collection<NodeId> running) {
    if (!voters.contains(self)) {
      return self + " is not among the voters " + voters + ": choose the log of one of them";
    }
    TreeSet<NodeId> present = new TreeSet<>(voters);
    present.addAll(running);
    boolean isMajority = isMajority(configuration.voters(), present)
        && (!configuration.isJoint() || isMajority(configuration.outgoingVoters(), present));
    // The vote of a server that has lost its disk, or whose log was cut, does not count.
    boolean canElect = isMajority && hasTerms && configuration.acceptsDisk(self, diskId);
    if (!canElect) {
      return null;
    }
    List<NodeId> unnamed =
        present.stream().filter(server -> !voters.contains(server)).toList();
    return present + " are a majority of [" + configuration
        + "] and need no force: start them, check the network between them, and remove the"
        + " others with a membership change. "
        + (unnamed.isEmpty()
            ? "If some of them have lost their data, name only those that have not"
            : "If " + unnamed + " have lost their data, stop them first");
  }

  private static boolean isMajority(List<NodeId> of, TreeSet<NodeId> present) {
    return of.stream().filter(present::contains).count() > of.size() / 2;
  }

  /** Returns the configuration in which these voters are the only members. */
  public ClusterConfiguration force(Collection<NodeId> voters) {
    NavigableMap<NodeId, Member> details = new TreeMap<>();
    for (NodeId voter : voters) {
      // The operator accepts each server as it is now, even if it has lost its disk before.
      long disk = voter.equals(self) ? diskId : Member.ANY_DISK;
      details.put(voter, configuration.member(voter).withDiskId(disk));
    }
    return ClusterConfiguration.ofVoters(voters)
        .withDetails(details)
        .withCluster(configuration.cluster())
        .withVersion(configuration.version());
  }

  /**
   * Returns the fork that begins with the forced configuration. Its terms are not compared with
   * those of other logs. So it can begin in the term after that of the last entry, which can be
   * lower than the current one.
   */
  public Fork fork(RandomGenerator random) {
    return corrects ? known : known.next(new EntryId(last.index() + 1, last.term() + 1), random);
  }
}
