// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.GroupId;
import io.quorate.wire.Fields;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The identity that a client expects of its group, and the rules by which it learns and changes it.
 * The owner has the clock and the network: {@code RaftClient}, or the simulation.
 *
 * <p>The client learns the identity from the first given address that names one. It adopts another
 * one, as after a restore, if no server names a leader under the old identity and a majority of the
 * given addresses agree. Cached names may lead to another cluster while the own one runs at new IP
 * addresses. So the agreement must outlast the cache, unless loopback addresses are the majority.
 * It need not wait if the old voters themselves name the new identity.
 *
 * <p>Used by one thread at a time.
 *
 * @param <A> type of the addresses
 */
public final class ExpectedIdentity<A> {
  /** What a response says about its server. */
  public enum Origin {
    /** The server belongs to the group, or has had no reason to name its identity. */
    OWN,
    /** The server has no identity yet, although the group has one. Its members mean nothing. */
    NEW,
    /** The server belongs to another cluster, or may do so. */
    STRANGER
  }

  private static final Fields ONLY_NEW = IdentityFields.expecting(GroupIdentity.NONE_YET);

  private final Set<A> given;
  private final Predicate<A> isLoopback;
  private final long cacheNanos;

  private GroupIdentity identity = GroupIdentity.NONE_YET;
  private Fields expectation = IdentityFields.ANY;
  private boolean isFixed;

  /** The last argument and result of {@link #addTo}. Most commands have the same fields. */
  private @Nullable Fields lastFields;

  private Fields lastSum = Fields.NONE;

  /** The identity on which a majority has agreed in each survey since a time, or null. */
  private @Nullable GroupIdentity candidate;

  private long candidateSince;

  /**
   * Creates the state of a client that knows no identity.
   *
   * @param cacheNanos longest time for which an address may lead to its former machine
   */
  public ExpectedIdentity(Collection<A> given, Predicate<A> isLoopback, long cacheNanos) {
    this.given = Set.copyOf(given);
    this.isLoopback = isLoopback;
    this.cacheNanos = cacheNanos;
  }

  /** Accepts only servers that name this identity, for ever. */
  public void demand(GroupIdentity demanded, GroupId group) {
    expect(demanded);
    expectation = IdentityFields.demanding(demanded, group);
    fix();
  }

  /** Never adopts another identity than the first one. */
  public void fix() {
    isFixed = true;
  }

  public boolean isFixed() {
    return isFixed;
  }

  public boolean isDemanded() {
    return expectation.hasRequired();
  }

  public GroupIdentity identity() {
    return identity;
  }

  /** Returns the identity that the client adopts if further surveys confirm it, or null. */
  public @Nullable GroupIdentity candidate() {
    return candidate;
  }

  /** Takes an identity for which a given address vouches, unless the client has one. */
  public void learn(GroupIdentity named) {
    if (!identity.isKnown() && named.isKnown()) {
      expect(named);
    }
  }

  private void expect(GroupIdentity named) {
    expectation = IdentityFields.expecting(named);
    lastFields = null;
    identity = named;
    candidate = null;
  }

  /** Returns the fields of a request to this address, with the expectation. */
  @SuppressWarnings("ReferenceEquality")
  public Fields addTo(Fields fields, A address) {
    if (!canCall(address)) {
      return IdentityFields.addTo(fields, ONLY_NEW);
    }
    if (fields != lastFields) {
      lastSum = IdentityFields.addTo(fields, expectation);
      lastFields = fields;
    }
    return lastSum;
  }

  /** Returns whether calls may go to this address, because the client can judge its server. */
  public boolean canCall(A address) {
    return identity.isKnown() || given.contains(address);
  }

  /**
   * Judges a response, and learns the first identity from it.
   *
   * @throws IllegalArgumentException if the response is damaged
   */
  public Origin onResponse(A address, ClientRequest request, ClientResponse response) {
    GroupIdentity named = IdentityFields.namedIn(response);
    if (named == null) {
      return Origin.OWN;
    }
    if (!identity.isKnown() && given.contains(address)) {
      learn(named);
    }
    if (named.equals(identity)) {
      return Origin.OWN;
    }
    return named.isKnown() ? Origin.STRANGER : Origin.NEW;
  }

  /**
   * Judges a survey, in which each given address and each known member has told its status or has
   * failed. The owner repeats the survey as long as there is a {@link #candidate}.
   *
   * @param strangers identity at each address that has named another one than the expected
   * @param hasLeader whether an {@link Origin#OWN} server has named a leader
   * @return whether the client has adopted another identity
   */
  public boolean onSurvey(
      Map<A, GroupIdentity> strangers, boolean hasLeader, long begunAt, long now) {
    return onSurvey(strangers, given.size(), hasLeader, begunAt, now);
  }

  /**
   * Judges a survey in which some given addresses abstain.
   *
   * @param voting number of the given addresses of which a majority must agree
   */
  public boolean onSurvey(
      Map<A, GroupIdentity> strangers, int voting, boolean hasLeader, long begunAt, long now) {
    GroupIdentity agreed = hasLeader || isFixed ? null : majority(strangers, voting, any -> true);
    if (agreed == null || !agreed.equals(candidate)) {
      candidate = agreed;
      candidateSince = now;
    }
    // An abstention can come from a cached name too.
    int votingAtOnce = given.stream().allMatch(isLoopback) ? voting : given.size();
    if (agreed != null
        && (begunAt - candidateSince > cacheNanos
            || majority(strangers, votingAtOnce, isLoopback) != null)) {
      expect(agreed);
      return true;
    }
    return false;
  }

  /**
   * Judges a survey in which a quorum of the old voters have named this identity, each with its
   * {@link FormerMembership}. Returns whether the client has adopted it.
   */
  public boolean onCreatedAgain(GroupIdentity named, boolean hasLeader) {
    if (hasLeader || isFixed) {
      return false;
    }
    expect(named);
    return true;
  }

  private @Nullable GroupIdentity majority(
      Map<A, GroupIdentity> strangers, int voting, Predicate<A> counts) {
    Map<GroupIdentity, Integer> votes = new HashMap<>();
    for (A address : given) {
      GroupIdentity named = strangers.get(address);
      if (named != null
          && named.isKnown()
          && !named.equals(identity)
          && counts.test(address)
          && votes.merge(named, 1, Integer::sum) > voting / 2) {
        return named;
      }
    }
    return null;
  }
}
