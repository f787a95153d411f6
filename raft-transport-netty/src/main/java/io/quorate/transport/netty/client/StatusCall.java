// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.ServerReport;
import io.quorate.UnavailableException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.OverviewPage;
import io.quorate.client.StatusFormat;
import io.quorate.model.GroupId;
import java.util.Set;
import java.util.function.Function;

/** A request for the status of any server. */
final class StatusCall<T> extends ClientCall<T> {
  private final ClientRequest.Action action;
  private final Function<ClientResponse, T> reader;

  private StatusCall(
      ClientRequest.Action action, Function<ClientResponse, T> reader, long deadline) {
    super(deadline);
    this.action = action;
    this.reader = reader;
  }

  /**
   * Returns a request for the report about the client's group, from which it learns the members.
   */
  static StatusCall<ServerReport> report(RequestSender sender, long deadline) {
    return new StatusCall<>(
        new ClientRequest.Status(),
        response -> {
          if (response.outcome() != Outcome.DONE) {
            throw new UnavailableException(response.content().toUtf8());
          }
          ServerReport report = StatusFormat.read(response.content());
          if (!sender.isFromNewServer(response)) {
            sender.servers().onStatus(report.status(), System.nanoTime());
          }
          return report;
        },
        deadline);
  }

  /** Returns a request that tells whether a server lists other groups than group 0. */
  static StatusCall<Boolean> hasOtherGroups(long deadline) {
    return new StatusCall<>(
        new ClientRequest.ListGroups(2),
        response -> response.outcome() == Outcome.DONE
            && !OverviewPage.fromBytes(response.content())
                .reports()
                .keySet()
                .equals(Set.of(GroupId.FIRST)),
        deadline);
  }

  @Override
  ClientRequest.Action action() {
    return action;
  }

  @Override
  boolean isMovable() {
    return true;
  }

  @Override
  int size() {
    return 0;
  }

  @Override
  void succeed(ClientResponse response) {
    future.complete(reader.apply(response));
  }

  @Override
  void fail(ClientResponse response) {
    future.complete(reader.apply(response));
  }
}
