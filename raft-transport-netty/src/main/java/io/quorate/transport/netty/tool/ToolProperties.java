// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tool;

import static java.util.Objects.requireNonNull;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.properties.GivenSettings;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.Threads;
import io.quorate.transport.netty.tls.TlsLayer;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/** The values of a {@code RaftProperties} that {@code quorate server} checks before its start. */
public record ToolProperties(
    NodeId id,
    @Nullable Path dataDirectory,
    boolean hasSeeds,

    NetworkSettings network,
    GivenSettings given) {
  private static volatile @Nullable Accessor accessor;

  /** The private parts of {@code RaftProperties}, on whose type no subpackage may depend. */
  public interface Accessor {
    ToolProperties valuesOf(Object raftProperties);

    /** Returns {@code RaftProperties} that accept further names, which only the caller applies. */
    Object read(@Nullable Path file, Map<?, ?> overrides, List<String> furtherNames)
        throws IOException;
  }

  /** Takes the access to the values of {@code RaftProperties}, while that class initializes. */
  public static void setAccessor(Accessor ofRaftProperties) {
    accessor = ofRaftProperties;
  }

  /** Returns the values of a {@code RaftProperties}, on whose type no subpackage may depend. */
  public static ToolProperties of(Object raftProperties) {
    return requireNonNull(accessor).valuesOf(raftProperties);
  }

  /** Reads a file, or only the overrides if it is null; see {@link Accessor#read}. */
  public static <T> T read(
      Class<T> raftProperties, @Nullable Path file, Map<?, ?> overrides, List<String> furtherNames)
      throws IOException {
    try {
      MethodHandles.lookup().ensureInitialized(raftProperties);
    } catch (IllegalAccessException e) {
      throw new IllegalArgumentException(e);
    }
    return raftProperties.cast(requireNonNull(accessor).read(file, overrides, furtherNames));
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
      var _ = TlsLayer.of(network.tls(), id, threads);
    } finally {
      threads.shutdown();
    }
  }
}
