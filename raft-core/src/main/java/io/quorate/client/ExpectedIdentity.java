// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.GroupId;
import io.quorate.wire.Fields;
import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The identity that a client expects of its group. The client learns it from the first given
 * address that names one, and never changes it: it cannot tell an intended restore from servers
 * that have started without their volumes, and would silently go on with an empty cluster (U16).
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

  private GroupIdentity identity = GroupIdentity.NONE_YET;
  private String history = "";
  private Fields expectation = IdentityFields.ANY;

  /** The last argument and result of {@link #addTo}. Most commands have the same fields. */
  private @Nullable Fields lastFields;

  private Fields lastSum = Fields.NONE;

  /** Creates the state of a client that knows no identity. */
  public ExpectedIdentity(Collection<A> given) {
    this.given = Set.copyOf(given);
  }

  /** Accepts only servers that name this identity. */
  public void demand(GroupIdentity demanded, GroupId group) {
    expect(demanded);
    expectation = IdentityFields.demanding(demanded, group);
  }

  public boolean isDemanded() {
    return expectation.hasRequired();
  }

  public GroupIdentity identity() {
    return identity;
  }

  /** Returns the name that cursors give to the log of the group, unless it is forked. */
  public String history() {
    return history;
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
    history = named.history(0);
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
}
