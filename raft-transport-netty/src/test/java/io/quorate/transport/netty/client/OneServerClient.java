// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.model.Bytes;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.link.RequestFailedException;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.threads.Threads;
import io.quorate.transport.netty.tls.TlsLayer;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

/** A {@link ClientLink} with its threads. It sends each request once, in an envelope. */
public final class OneServerClient implements AutoCloseable {
  private final ScheduledExecutorService tlsThreads = Threads.tls("test");
  private final NetworkThread network = new NetworkThread("test");
  private final ClientLink link;

  public OneServerClient(NetworkSettings settings, NodeAddress server) {
    try {
      TlsLayer tls = TlsLayer.of(settings.tls(), null, tlsThreads);
      Dialer dialer =
          new Dialer(network, network.bootstrap(settings), settings, Runnable::run, tls);
      link = new ClientLink(server, settings.clusterId(), dialer, /* isOperator= */ false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends a request. The future fails with a {@link RequestFailedException}. */
  public CompletableFuture<Bytes> request(Bytes content, Duration timeout) {
    FutureRequest request =
        new FutureRequest(content, Fields.NONE, System.nanoTime() + timeout.toNanos());
    network.loop().execute(() -> {
      link.send(request);
      link.flush();
    });
    return request.future;
  }

  /** Closes the link, but keeps the threads. */
  public void closeLink() {
    link.close();
  }

  @Override
  public void close() {
    link.close();
    network.shutdown();
    tlsThreads.shutdown();
  }
}
