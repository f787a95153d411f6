// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.RaftException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.wire.Fields;
import java.util.function.Function;

/**
 * A request of an operator. The server that has got it may take as long as it needs, so the
 * deadline applies only while no server has it.
 *
 * <p>A request that may have had an effect is never repeated. A second transfer could undo the
 * first one, and so could a membership change. The listing of locks is repeated like any read.
 */
public final class AdminCall<T> extends ClientCall<T> {
  private static final int BYTES = 256;

  private final ClientRequest.Action action;
  private final Fields fields;
  private final Function<ClientResponse, T> result;
  private final Function<String, RaftException> refusal;

  /**
   * Creates a call.
   *
   * @param result reads the result from a successful response
   * @param refusal creates the exception for a request that had no effect
   */
  public AdminCall(
      ClientRequest.Action action,
      Function<ClientResponse, T> result,
      Function<String, RaftException> refusal,
      long deadline) {
    this(action, Fields.NONE, result, refusal, deadline);
  }

  /** Creates a call whose request has further facts. */
  public AdminCall(
      ClientRequest.Action action,
      Fields fields,
      Function<ClientResponse, T> result,
      Function<String, RaftException> refusal,
      long deadline) {
    super(deadline);
    this.action = action;
    this.fields = fields;
    this.result = result;
    this.refusal = refusal;
  }

  @Override
  ClientRequest.Action action() {
    return action;
  }

  @Override
  Fields fields() {
    return fields;
  }

  @Override
  boolean isWrite() {
    return !(action instanceof ClientRequest.ListLocks);
  }

  @Override
  int size() {
    return BYTES;
  }

  @Override
  boolean isOver() {
    if (!isWrite()) {
      return super.isOver();
    }
    return retries.isUnknown() || (!retries.isUnderWay() && super.isOver());
  }

  @Override
  void succeed(ClientResponse response) {
    future.complete(result.apply(response));
  }

  @Override
  void fail(ClientResponse response) {
    future.completeExceptionally(refusal.apply(response.content().toUtf8()));
  }
}
