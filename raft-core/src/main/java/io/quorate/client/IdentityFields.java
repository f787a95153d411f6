// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static java.util.Objects.requireNonNull;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.wire.ClientFieldNumbers;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The fields in which a request expects a {@link GroupIdentity}, and a response names one.
 *
 * <p>A server names its identity only if the request has such a field: in each status, and in any
 * other response if the request has not expected this identity. So the responses to commands stay
 * small.
 *
 * <p>A server without an identity says so, and shows only its status to a client that expects one.
 * An identity from a setting travels in a required field, which every request must satisfy.
 */
public final class IdentityFields {
  /** In a request, the expected identity, or nothing for any. In a response, that of the server. */
  private static final int IDENTITY = ClientFieldNumbers.IDENTITY;

  /** The identities of the groups in an {@link OverviewPage}, each after its group. */
  private static final int LISTED = ClientFieldNumbers.LISTED_IDENTITIES;

  /** An expected identity and its group. */
  static final int DEMANDED = ClientFieldNumbers.DEMANDED_IDENTITY;

  /** The fields of a request that any server may carry out, and that asks for its identity. */
  public static final Fields ANY = Fields.NONE.with(IDENTITY, Bytes.EMPTY);

  private IdentityFields() {}

  /** Returns the fields of a request for servers with this identity. */
  public static Fields expecting(GroupIdentity identity) {
    return Fields.NONE.with(IDENTITY, identity.bytes());
  }

  /** Returns the fields of a request for servers that run a group with this identity. */
  public static Fields demanding(GroupIdentity identity, GroupId group) {
    return Fields.NONE.with(
        DEMANDED,
        new WireWriter().putRest(identity.bytes()).putLong(group.value()).toBytes());
  }

  /** Returns the fields of a request together with an expectation that this class has made. */
  public static Fields addTo(Fields fields, Fields expectation) {
    if (fields.isEmpty()) {
      return expectation;
    }
    int number = expectation.hasRequired() ? DEMANDED : IDENTITY;
    return fields.with(number, requireNonNull(expectation.get(number)));
  }

  /** Returns the expected identity, which is empty for any, or null if the client knows of none. */
  public static @Nullable Bytes expectedBy(ClientRequest request) {
    Bytes demanded = request.fields().get(DEMANDED);
    return demanded == null
        ? request.fields().get(IDENTITY)
        : demanded.until(Math.min(demanded.size(), GroupIdentity.BYTES));
  }

  /** Returns the group whose identity a request expects. A list may begin with another one. */
  public static GroupId groupOf(ClientRequest request) {
    Bytes demanded = request.fields().get(DEMANDED);
    return demanded == null ? request.group() : new GroupId(demanded.getLong(GroupIdentity.BYTES));
  }

  /** Returns whether a server with this identity may carry out the request. */
  public static boolean admits(ClientRequest request, GroupIdentity own) {
    Bytes expected = expectedBy(request);
    if (expected == null || expected.isEmpty() || expected.equals(own.bytes())) {
      return true;
    }
    // An operator must see why a new member does not join.
    return !own.isKnown()
        && request.action() instanceof ClientRequest.Status
        && request.fields().get(DEMANDED) == null;
  }

  /** Returns whether a server with this identity names it in its response. */
  public static boolean mustName(ClientRequest request, GroupIdentity own) {
    Bytes expected = expectedBy(request);
    return expected != null
        && (request.action() instanceof ClientRequest.Status || !expected.equals(own.bytes()));
  }

  /** Returns the response of a server that must not carry out a request. */
  public static ClientResponse refusal(NodeId self, GroupIdentity own) {
    String why = own.isKnown()
        ? " belongs to a cluster in which the group has the identity " + own
        : " does not know the cluster yet";
    return naming(own, ClientResponse.of(Outcome.TRY_AGAIN, self + why));
  }

  /** Returns the response with the identity of its server. */
  public static ClientResponse naming(GroupIdentity own, ClientResponse response) {
    return response.withField(IDENTITY, own.bytes());
  }

  /**
   * Returns the identity that a response names, or null.
   *
   * @throws IllegalArgumentException if the field is damaged
   */
  public static @Nullable GroupIdentity namedIn(ClientResponse response) {
    Bytes named = response.fields().get(IDENTITY);
    return named == null ? null : new GroupIdentity(named);
  }

  /** Returns a page with the identities of its groups. */
  public static ClientResponse listing(
      Map<GroupId, GroupIdentity> identities, ClientResponse page) {
    WireWriter out = new WireWriter();
    identities.forEach((group, identity) -> out.putLong(group.value()).putSized(identity.bytes()));
    return page.withField(LISTED, out.toBytes());
  }

  /**
   * Returns the identities of the groups in a page.
   *
   * @throws IllegalArgumentException if the field is damaged
   */
  public static Map<GroupId, GroupIdentity> listedIn(ClientResponse page) {
    Bytes listed = page.fields().get(LISTED);
    WireReader in = new WireReader(listed == null ? Bytes.EMPTY : listed, "a list of identities");
    Map<GroupId, GroupIdentity> identities = new TreeMap<>();
    while (in.hasRemaining()) {
      identities.put(new GroupId(in.getLong()), new GroupIdentity(in.getSized()));
    }
    return identities;
  }
}
