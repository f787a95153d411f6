// SPDX-License-Identifier: Apache-2.0
package io.quorate.projects;

import io.grpc.*;
import io.quorate.model.NodeId;
import io.quorate.transport.ByteTransport;
import java.io.*;
import java.util.Map;
import java.util.concurrent.*;

/** One gRPC stream to each server, with mutual TLS. The certificate of n1 is for "CN=n1". */
final class GrpcChannel implements ByteTransport.Channel, MethodDescriptor.Marshaller<byte[]> {
  private final MethodDescriptor<byte[], byte[]> method = MethodDescriptor.newBuilder(this, this)
      .setType(MethodDescriptor.MethodType.CLIENT_STREAMING)
      .setFullMethodName("Raft/Packets")
      .build();
  private final Map<NodeId, ClientCall<byte[], byte[]>> calls = new ConcurrentHashMap<>();
  private final ServerBuilder<?> listener;
  private final Map<NodeId, ManagedChannel> peers;
  private volatile io.grpc.Server server;

  GrpcChannel(ServerBuilder<?> listener, Map<NodeId, ManagedChannel> peers) {
    this.listener = listener;
    this.peers = peers;
  }

  @Override
  public void start(ByteTransport.Inbox inbox) throws IOException {
    var service = ServerServiceDefinition.builder("Raft").addMethod(method, (call, headers) -> {
      var tls = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
      var from = NodeId.of(unchecked(tls::getPeerPrincipal).getName().replaceFirst("^CN=", ""));
      call.request(1);
      return new ServerCall.Listener<byte[]>() {
        @Override
        public void onMessage(byte[] packet) {
          inbox.arrived(from, packet);
          call.request(1);
        }
      };
    });
    server = listener.addService(service.build()).build().start();
  }

  @Override
  public synchronized void send(NodeId to, byte[] packet) {
    var call = calls.get(to);
    if (call != null && call.isReady()) {
      call.sendMessage(packet);
    } else if (call != null) {
      peers.get(to).resetConnectBackoff(); // Drops the packet. gRPC would pause for minutes.
    } else if (peers.containsKey(to)) {
      Context.ROOT.run(() -> open(to).sendMessage(packet)); // Outlives the call that it answers.
    }
  }

  private ClientCall<byte[], byte[]> open(NodeId to) {
    var options = CallOptions.DEFAULT.withWaitForReady().withOnReadyThreshold(32 << 20);
    var call = peers.get(to).newCall(method, options);
    var ending = new ClientCall.Listener<byte[]>() {
      @Override
      public void onClose(Status status, Metadata trailers) {
        calls.remove(to);
      }
    };
    calls.put(to, call);
    call.start(ending, new Metadata());
    return call;
  }

  @Override
  public void close() {
    peers.values().forEach(ManagedChannel::shutdownNow);
    unchecked(() -> server == null || server.shutdownNow().awaitTermination(10, TimeUnit.SECONDS));
  }

  @Override
  public InputStream stream(byte[] packet) {
    return new ByteArrayInputStream(packet);
  }

  @Override
  public byte[] parse(InputStream in) {
    return unchecked(in::readAllBytes);
  }

  private static <T> T unchecked(Callable<T> action) {
    try {
      return action.call();
    } catch (Exception e) {
      throw Status.fromThrowable(e).asRuntimeException();
    }
  }
}
