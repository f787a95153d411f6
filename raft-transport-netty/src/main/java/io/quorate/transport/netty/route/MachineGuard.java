// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ExpectedMachine;
import io.quorate.client.ReasonField;
import io.quorate.model.GroupId;
import io.quorate.text.FailureReason;
import org.jspecify.annotations.Nullable;

/**
 * The knowledge whether a client's group runs its {@link ExpectedMachine}. Both lanes share it, so
 * that an urgent command never waits for a query under load. Confined to the event loop.
 */
public final class MachineGuard {
  private final @Nullable ExpectedMachine<?> expected;
  private final ClientResponse mismatch;

  /** The client's cluster has answered a query of the expected state machine. */
  private boolean isConfirmed;

  MachineGuard(@Nullable ExpectedMachine<?> expected, GroupId group) {
    this.expected = expected;
    String advice = expected == null ? "" : expected.advice();
    this.mismatch = ReasonField.refusal(
        Outcome.REFUSED, FailureReason.UNKNOWN_QUERY, "group " + group.value() + " " + advice);
  }

  /** Returns the query that must succeed before the next session is used, or null. */
  public ClientRequest.@Nullable Ask openProbe() {
    return expected == null || isConfirmed ? null : expected.probe();
  }

  /** Returns whether a request is that query, which a server answers without its leader. */
  public boolean isProbe(ClientRequest request) {
    return expected != null && expected.probe().equals(request.action());
  }

  /** Learns from a response, and returns it with advice if it comes from another state machine. */
  public ClientResponse onResponse(ClientRequest request, ClientResponse response) {
    if (expected == null || !(request.action() instanceof ClientRequest.Ask)) {
      return response;
    }
    isConfirmed |= response.outcome() == Outcome.DONE;
    return ReasonField.in(response) == FailureReason.UNKNOWN_QUERY ? mismatch : response;
  }

  /** Returns whether a result of {@link #onResponse} comes from another state machine. */
  public boolean isMismatch(ClientResponse response) {
    return expected != null && ReasonField.in(response) == FailureReason.UNKNOWN_QUERY;
  }
}
