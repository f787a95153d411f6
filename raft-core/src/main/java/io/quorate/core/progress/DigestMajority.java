// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.message.types.Ruling;
import io.quorate.message.types.Ruling.Blame;
import io.quorate.model.StateDigest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides by the digests of one index whose state is wrong.
 *
 * <ol>
 *   <li>If a majority of the voters with state machines have the same digest, every server with
 *       another one is marked as diverged, and every server with that one is cleared.
 *   <li>Otherwise a server that has restarted is marked as diverged if it differs from a voter that
 *       has not, because a restart is the moment at which another release or a damaged state comes
 *       in.
 *   <li>Otherwise nothing changes. So the mark outlasts the majority that has found it.
 * </ol>
 *
 * <p>A server that has joined counts as restarted. A voter counts as not restarted if it has kept
 * running since a majority last agreed with it.
 */
public final class DigestMajority {
  /** Whether a server has restarted or joined since a majority last agreed with it. */
  public enum History {
    RESTARTED,
    STEADY,
    UNKNOWN;

    public static History of(boolean hasRestarted) {
      return hasRestarted ? RESTARTED : STEADY;
    }
  }

  /**
   * A server whose digest at the index is known.
   *
   * @param divergence why earlier rulings have marked it as diverged
   */
  public record Case(StateDigest digest, boolean isVoter, History history, Blame divergence) {}

  private final List<Case> cases;
  private final @Nullable StateDigest ofMajority;

  /**
   * Finds the majority among the digests of one index.
   *
   * @param voters number of all voters with state machines, also of those without a case
   */
  public DigestMajority(List<Case> cases, long voters) {
    this.cases = cases;
    this.ofMajority = cases.stream()
        .map(Case::digest)
        .filter(digest -> 2 * votes(cases, digest) > voters)
        .findFirst()
        .orElse(null);
  }

  private static long votes(List<Case> cases, StateDigest digest) {
    return cases.stream()
        .filter(each -> each.isVoter && each.digest.equals(digest))
        .count();
  }

  /** Returns the ruling about one of the servers, or null if the digests allow none. */
  public @Nullable Ruling judge(Case server) {
    if (ofMajority != null) {
      return new Ruling(
          server.digest, server.digest.equals(ofMajority) ? Blame.NONE : Blame.OUTVOTED);
    }
    if (server.history == History.RESTARTED
        && cases.stream().anyMatch(other -> isReference(other, server))) {
      return new Ruling(
          server.digest, server.divergence == Blame.NONE ? Blame.RESTARTED : server.divergence);
    }
    return null;
  }

  private static boolean isReference(Case other, Case restarted) {
    return other.isVoter
        && other.history == History.STEADY
        && other.divergence == Blame.NONE
        && !other.digest.equals(restarted.digest);
  }
}
