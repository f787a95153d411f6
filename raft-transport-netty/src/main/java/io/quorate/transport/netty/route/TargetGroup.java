// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.quorate.client.ExpectedMachine;
import io.quorate.client.GroupIdentity;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.threads.LoopTimer;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the application has said about the group that a client must reach.
 *
 * @param identity the only identity to accept, or null if the client learns it
 * @param isRestricted whether the client uses only the given addresses
 * @param machine the only state machine that may get commands, or null for any
 */
public record TargetGroup(
    List<NodeAddress> given,
    GroupId group,
    @Nullable GroupIdentity identity,

    boolean isRestricted,
    @Nullable ExpectedMachine<?> machine) {
  public TargetGroup {
    given = List.copyOf(given);
  }

  public ClientServers newServers(Function<NodeAddress, ClientLink> connect) {
    return isRestricted
        ? ClientServers.restrictedTo(given, connect)
        : new ClientServers(given, connect);
  }

  public IdentityGuard newGuard(LoopTimer timer) {
    IdentityGuard guard = new IdentityGuard(given, group, timer, machine);
    if (identity != null) {
      guard.expected().demand(identity, group);
    }
    return guard;
  }
}
