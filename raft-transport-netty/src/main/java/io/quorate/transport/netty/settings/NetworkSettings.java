// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.settings;

import static java.util.Objects.requireNonNull;

import io.quorate.text.Printable;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.TransportListener;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a transport. A client uses some of them. {@code NettyTransportBuilder} explains
 * them.
 *
 * @param proofTimeout time for which a connection without a proof stays open once a proof is
 *     possible
 * @param clientDeadAfter time for which a server keeps the connection of a silent client
 * @param operator whether a client asks for the connections that servers reserve for operators
 */
public record NetworkSettings(
    String clusterId,
    NodeAddress listenAddress,
    @Nullable NodeAddress clientAddress,
    @Nullable NodeAddress advertisedAddress,
    int lowOutgoingBytes,
    int highOutgoingBytes,
    Duration handshakeTimeout,
    Duration proofTimeout,
    Duration deadAfter,
    Duration clientDeadAfter,
    int maxConnections,
    boolean operator,
    TransportListener listener,
    NameResolver nameResolver,
    @Nullable TlsFiles tls,
    boolean trustedNetwork) {

  public boolean usesTls() {
    return tls != null;
  }

  /** Returns whether the server may start only on loopback. */
  public boolean needsLoopback() {
    return tls == null && !trustedNetwork;
  }

  public static Duration positive(String name, Duration duration) {
    requireNonNull(duration, name);
    if (duration.isZero() || duration.isNegative()) {
      throw new IllegalArgumentException(name + " is " + duration + ", but must be positive");
    }
    return duration;
  }

  /** The settings while a builder of the API collects them. */
  public static final class Builder {
    private static final int MAX_CLUSTER_ID_CHARS = 200;

    private final String clusterId;
    public NodeAddress listenAddress = new NodeAddress("127.0.0.1", 0);

    @Nullable
    public NodeAddress clientAddress;

    @Nullable
    public NodeAddress advertisedAddress;

    public int lowOutgoingBytes = 2 << 20;
    public int highOutgoingBytes = 8 << 20;
    public Duration handshakeTimeout = Duration.ofSeconds(2);

    /** Null stands for the handshake timeout. */
    @Nullable
    public Duration proofTimeout;

    public Duration deadAfter = Duration.ofSeconds(4);
    public Duration clientDeadAfter = Duration.ofSeconds(10);
    public int maxConnections = 1000;
    public boolean operator;
    public boolean trustedNetwork;
    public TransportListener listener = new TransportListener() {};
    public NameResolver nameResolver = NameResolver.SYSTEM;

    @Nullable
    public TlsFiles tls;

    /** Begins with the default settings. */
    public Builder(String clusterId) {
      if (clusterId.isBlank()
          || clusterId.length() > MAX_CLUSTER_ID_CHARS
          || !Printable.isPrintable(clusterId)) {
        throw new IllegalArgumentException("cluster id \"" + Printable.of(clusterId)
            + "\" is not 1 to " + MAX_CLUSTER_ID_CHARS + " printable characters");
      }
      this.clusterId = clusterId;
    }

    public NetworkSettings build() {
      return new NetworkSettings(
          clusterId,
          listenAddress,
          clientAddress,
          advertisedAddress,
          lowOutgoingBytes,
          highOutgoingBytes,
          handshakeTimeout,
          proofTimeout == null ? handshakeTimeout : proofTimeout,
          deadAfter,
          clientDeadAfter,
          maxConnections,
          operator,
          listener,
          nameResolver,
          tls,
          trustedNetwork);
    }
  }
}
