// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.CliOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.impl.cli.CliClientServiceImpl;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a follower's commands to the leader over the RPC layer of SOFAJRaft, which leaves that to
 * the application. There are no sessions and no retries, to its advantage.
 *
 * <p>Commands and results travel in a {@link GetFileResponse}, a protobuf message with plain bytes
 * for which the library already has a serializer.
 */
final class JRaftForwarder {
  private static final int TIMEOUT_MILLIS = 10_000;

  private final CliClientServiceImpl client = new CliClientServiceImpl();
  private final Endpoint leader;

  JRaftForwarder(Endpoint leader) {
    this.leader = leader;
    client.init(new CliOptions());
  }

  CompletableFuture<byte[]> send(byte[] command) {
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    InvokeCallback callback = (answer, failure) -> {
      if (answer instanceof GetFileResponse response && !response.getData().isEmpty()) {
        result.complete(response.getData().toByteArray());
      } else {
        result.completeExceptionally(new IllegalStateException("no result", failure));
      }
    };
    try {
      client.getRpcClient().invokeAsync(leader, message(command), callback, TIMEOUT_MILLIS);
    } catch (InterruptedException | RemotingException e) {
      result.completeExceptionally(e);
    }
    return result;
  }

  private static GetFileResponse message(byte[] bytes) {
    return GetFileResponse.newBuilder()
        .setEof(true)
        .setData(ByteString.copyFrom(bytes))
        .build();
  }

  /** The leader's end. It answers a failed command with no bytes. */
  record Processor(JRaftServer server) implements RpcProcessor<GetFileResponse> {
    @Override
    public void handleRequest(RpcContext context, GetFileResponse request) {
      CompletableFuture<?> _ = server
          .propose(request.getData().toByteArray())
          .whenComplete((result, failure) ->
              context.sendResponse(message(failure == null ? result : new byte[0])));
    }

    @Override
    public String interest() {
      return GetFileResponse.class.getName();
    }
  }
}
