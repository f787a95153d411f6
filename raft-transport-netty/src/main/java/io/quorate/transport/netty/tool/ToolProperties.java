// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tool;

import static java.util.Objects.requireNonNull;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.Threads;
import io.quorate.transport.netty.tls.TlsLayer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The values of a {@code RaftProperties} that {@code quorate server} checks before its start. */
public record ToolProperties(
    NodeId id,
    @Nullable Path dataDirectory,
    boolean hasSeeds,
    boolean opensAdministration,
    NetworkSettings network) {
  private static volatile @Nullable Function<Object, ToolProperties> accessor;

  /** Takes the access to the values of {@code RaftProperties}, while that class initializes. */
  public static void setAccessor(Function<Object, ToolProperties> ofRaftProperties) {
    accessor = ofRaftProperties;
  }

  /** Returns the values of a {@code RaftProperties}, on whose type no subpackage may depend. */
  public static ToolProperties of(Object raftProperties) {
    return requireNonNull(accessor).apply(raftProperties);
  }

  public String cluster() {
    return network.clusterId();
  }

  public NodeAddress listenAddress() {
    return network.listenAddress();
  }

  public NodeAddress clientAddress() {
    return Objects.requireNonNullElse(network.clientAddress(), listenAddress());
  }

  public boolean demandsTls() {
    return network.tls() != null && !network.tls().allowsPlain();
  }

  /** Loads the files for TLS, and fails as the start of the transport would. */
  public void checkCertificates() throws IOException {
    ScheduledExecutorService threads = Threads.tls("quorate-check");
    try {
      TlsLayer unused = TlsLayer.of(network.tls(), id, threads);
    } finally {
      threads.shutdown();
    }
  }
}
