// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.cluster.client.AeronCluster;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The client session of a member of Aeron Cluster, which takes commands only from clients. The
 * leader's session uses shared memory, and a follower's uses UDP. Any thread may send, and one
 * thread polls.
 */
final class AeronSession {
  /** The most messages that an agent takes in one poll. */
  static final int BATCH = 256;

  private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Request(UnsafeBuffer command, CompletableFuture<byte[]> result) {}

  private final Aeron aeron;
  private final HostSettings settings;
  private final Queue<Request> unsent = new ConcurrentLinkedQueue<>();

  /** The replies of a session have the order of its commands. */
  private final Queue<Request> unanswered = new ArrayDeque<>();

  private AeronCluster.@Nullable AsyncConnect connecting;
  private volatile @Nullable AeronCluster cluster;
  private long keptAliveAt = System.nanoTime();

  AeronSession(Aeron aeron, HostSettings settings) {
    this.aeron = aeron;
    this.settings = settings;
  }

  boolean isOpen() {
    return cluster != null;
  }

  CompletableFuture<byte[]> send(byte[] command) {
    Request request = new Request(new UnsafeBuffer(command), new CompletableFuture<>());
    unsent.add(request);
    return request.result;
  }

  /** Connects, sends and receives without blocking, and returns the amount of work done. */
  int poll(boolean isLeader) {
    int work = aeron.conductorAgentInvoker().invoke();
    AeronCluster open = cluster;
    if (open == null) {
      if (connecting == null) {
        connecting = AeronCluster.asyncConnect(context(isLeader));
      }
      cluster = connecting.poll();
      return work;
    }
    if (open.isClosed()) {
      throw new IllegalStateException("the cluster has closed the session");
    }
    if (System.nanoTime() - keptAliveAt > KEEP_ALIVE_NANOS && open.sendKeepAlive()) {
      keptAliveAt = System.nanoTime();
    }
    int received = 0;
    for (int more = 1; more > 0 && received < BATCH; received += more) {
      more = open.pollEgress();
    }
    return work + received + offer(open);
  }

  private int offer(AeronCluster open) {
    int sent = 0;
    for (Request next = unsent.peek(); next != null && sent < BATCH; next = unsent.peek()) {
      if (open.offer(next.command, 0, next.command.capacity()) < 0) {
        break;
      }
      unanswered.add(unsent.remove());
      sent++;
    }
    return sent;
  }

  private AeronCluster.Context context(boolean isLeader) {
    AeronCluster.Context context = new AeronCluster.Context()
        .aeron(aeron)
        .egressListener((session, time, reply, offset, length, header) -> {
          byte[] result = new byte[length];
          reply.getBytes(offset, result);
          unanswered.remove().result.complete(result);
        });
    if (isLeader) {
      return context
          .ingressChannel(CommonContext.IPC_CHANNEL)
          .egressChannel(CommonContext.IPC_CHANNEL);
    }
    return context
        .ingressChannel(AeronServer.UDP)
        .ingressEndpoints(String.join(
            ",", HostSettings.forAllServers(server -> server + "=" + settings.address(server))))
        .egressChannel(AeronServer.ANY_PORT);
  }
}
