// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.FormerMembership;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdentityFields;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The identities of the last nodes that this server has closed. If a group comes back with another
 * identity, its data was deleted, and its clients learn that here. Thread-safe.
 */
final class FormerMemberships {
  private static final int LIMIT = 4_096;

  private final Map<Bytes, FormerMembership> byIdentity = new LinkedHashMap<>();

  synchronized void remember(GroupId group, ClusterView last) {
    GroupIdentity identity = GroupIdentity.of(group, last.cluster());
    ClusterConfiguration members = last.configuration();
    byIdentity.remove(identity.bytes());
    if (identity.isKnown() && !members.isEmpty()) {
      byIdentity.put(
          identity.bytes(),
          new FormerMembership(identity, last.self(), members.voters(), members.outgoingVoters()));
    }
    if (byIdentity.size() > LIMIT) {
      byIdentity.remove(byIdentity.keySet().iterator().next());
    }
  }

  /** Returns the refusal, with a statement if this server has had the expected identity. */
  synchronized ClientResponse addTo(ClientResponse refusal, ClientRequest request) {
    FormerMembership former = byIdentity.get(IdentityFields.expectedBy(request));
    return former == null ? refusal : IdentityFields.stating(former, refusal);
  }
}
