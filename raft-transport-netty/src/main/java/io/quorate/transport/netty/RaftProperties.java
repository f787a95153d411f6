// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.SnapshotPolicy;
import io.quorate.model.Internal;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.properties.GivenSettings;
import io.quorate.transport.netty.tool.ToolProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a server from properties. {@code docs/operate/configuration.md} lists the names.
 *
 * <pre>{@code
 * id = n1
 * cluster = orders
 * seeds = n1=alpha:7100, n2=beta:7100, n3=gamma:7100
 * dataDirectory = /var/lib/orders
 * electionTimeout = 500ms
 * snapshots.everyBytes = 64MiB
 * transport.listen = 0.0.0.0:7100
 * transport.tls = /etc/orders/tls
 * }</pre>
 *
 * <pre>{@code
 * RaftProperties properties = RaftProperties.load(Path.of("quorate.properties"));
 * RaftNode<Long, Long> node = properties.applyTo(RaftNode.builder(counter, codec)).start();
 * }</pre>
 *
 * <p>A name may begin with {@code quorate.}, and its letter case, dots, hyphens and underscores do
 * not matter. Instances are immutable.
 *
 * <p>Quorate expands nothing in a path, and refuses one that has:
 *
 * <ul>
 *   <li>the prefix of a URL, as in {@code file:/data}, {@code classpath:tls}
 *   <li>a variable, or {@code ~} at its beginning, as in {@code /data/$HOSTNAME}, {@code ${DATA}},
 *       {@code $(POD)}, {@code %DATA%}, {@code {{ name }}}, {@code @data.dir@}
 *   <li>a comment behind it, as in {@code /data # the volume}, {@code /data ; the volume},
 *       {@code /data // the volume}
 *   <li>a stray quote or separator, a control character, or a drive of Windows on another system,
 *       as in {@code "/data}, {@code /data;}, {@code C:/data}
 * </ul>
 *
 * <p>If a directory with literally such a name already has a server's data, the server uses it, and
 * logs a warning with the full path. To correct the path, stop the server, move the data, and then
 * change the setting. Quorate also accepts such characters in the name of an existing TLS file, and
 * in the name of an existing parent directory, unless they begin a relative path. {@code quorate
 * backup} accepts any name in an existing directory, with a warning.
 */
public final class RaftProperties {
  static {
    ToolProperties.setAccessor(new ToolProperties.Accessor() {
      @Override
      public ToolProperties valuesOf(Object properties) {
        return ((RaftProperties) properties).forTool();
      }

      @Override
      public Object read(@Nullable Path file, Map<?, ?> overrides, List<String> furtherNames)
          throws IOException {
        List<String> names = new ArrayList<>(SettingTable.names());
        names.addAll(furtherNames);
        return file == null
            ? new RaftProperties(GivenSettings.of(names, overrides))
            : load(names, file, overrides);
      }
    });
  }

  private final GivenSettings given;
  private final RaftConfig config;

  private RaftProperties(GivenSettings given) {
    this.given = given;
    SnapshotPolicy snapshots =
        given.apply(SettingTable.SNAPSHOTS, SnapshotPolicy.builder()).build();
    this.config = given
        .apply(SettingTable.CONFIG, RaftConfig.builder())
        .snapshots(snapshots)
        .build();
    // Builders that nobody starts find the mistakes in the other values now.
    given.apply(SettingTable.SERVER, RaftServer.builder());
    transport(
        given.value(SettingTable.CLUSTER).orElse("any"),
        given.value(SettingTable.ID).orElse(NodeId.of("any")));
  }

  /**
   * Reads the settings in a map, such as a {@link java.util.Properties}.
   *
   * @throws IllegalArgumentException if a name is unknown or occurs twice, or if a value is wrong;
   *     the message names the setting and the cause
   */
  public static RaftProperties of(Map<?, ?> properties) {
    return new RaftProperties(GivenSettings.of(SettingTable.names(), properties));
  }

  /**
   * Reads a properties file in UTF-8. A single backslash is an error, and so is a comment on the
   * line of a value.
   *
   * @throws IOException if the file cannot be read
   * @throws IllegalArgumentException as {@link #of} does; the message also names the file
   */
  public static RaftProperties load(Path file) throws IOException {
    return load(file, Map.of());
  }

  /**
   * Reads a file as {@link #load(Path)} does, and adds settings that take precedence over it. So
   * all servers can share one file, and get their {@code id} from the command line.
   */
  public static RaftProperties load(Path file, Map<?, ?> overrides) throws IOException {
    return load(SettingTable.names(), file, overrides);
  }

  private static RaftProperties load(List<String> names, Path file, Map<?, ?> overrides)
      throws IOException {
    try {
      return new RaftProperties(GivenSettings.load(names, file, overrides));
    } catch (IllegalArgumentException e) {
      String source = file + (overrides.isEmpty() ? "" : " with its overrides");
      throw new IllegalArgumentException(source + ": " + e.getMessage(), e);
    }
  }

  /** Returns the settings of a node, including its snapshot policy. */
  public RaftConfig config() {
    return config;
  }

  /**
   * Returns a new builder with the settings of the transport. Without {@code transport.listen}, a
   * seed listens on its address among the seeds.
   *
   * @throws IllegalArgumentException if {@code id} or {@code cluster} is missing
   */
  public NettyTransportBuilder transport() {
    return transport(given.require(SettingTable.CLUSTER), given.require(SettingTable.ID));
  }

  /**
   * Returns the certificates of the transport, for the client of the Spring Boot starter.
   *
   * @hidden
   */
  @Internal
  public Optional<Tls> tls() {
    return TlsSettings.read(given);
  }

  private ToolProperties forTool() {
    return new ToolProperties(
        given.require(SettingTable.ID),
        given.value(SettingTable.DATA_DIRECTORY).orElse(null),
        given.value(SettingTable.SEEDS).isPresent(),
        transport().settings(),
        given);
  }

  private NettyTransportBuilder transport(String cluster, NodeId self) {
    NettyTransportBuilder transport = NettyTransport.builder(cluster, self);
    given.value(SettingTable.SEEDS).map(seeds -> seeds.get(self)).ifPresent(transport::listen);
    TlsSettings.read(given).ifPresent(transport::tls);
    if (given
        .value(SettingTable.TRUSTED_NETWORK)
        .or(() -> given.value(SettingTable.OPEN_ADMINISTRATION))
        .orElse(false)) {
      transport.trustedNetwork();
    }
    return given.apply(SettingTable.TRANSPORT, transport);
  }

  /**
   * Gives the builder of a single node its {@link #config} and a new {@link #transport}, and the
   * data directory, the seeds and {@code openAdministration} if they are set. Later calls of the
   * builder replace them.
   *
   * @return the same builder
   * @throws IllegalArgumentException if {@code id} or {@code cluster} is missing, or if
   *     {@code memoryBytes} or {@code maxSnapshotBytesPerSecond} is set, which only a
   *     {@link RaftServer} has
   */
  public <C, R> RaftNode.Builder<C, R> applyTo(RaftNode.Builder<C, R> node) {
    if (given.value(SettingTable.MEMORY_BYTES).isPresent()) {
      throw new IllegalArgumentException(
          "memoryBytes is a setting of a RaftServer: limit a single node with maxPendingBytes");
    }
    if (given.value(SettingTable.SNAPSHOT_RATE).isPresent()) {
      throw new IllegalArgumentException("maxSnapshotBytesPerSecond is a setting of a RaftServer:"
          + " limit a single node with snapshots.maxBytesPerSecond");
    }
    given.value(SettingTable.OPEN_ADMINISTRATION).ifPresent(node::openAdministration);
    given.value(SettingTable.DATA_DIRECTORY).ifPresent(node::dataDirectory);
    given.value(SettingTable.SEEDS).ifPresent(node::seeds);
    return node.config(config).transport(transport().build());
  }

  /**
   * Gives the builder of a server its {@link #config} and a new {@link #transport}, and the data
   * directory, the seeds and its other settings if they are set. Later calls of the builder replace
   * them.
   *
   * @return the same builder
   * @throws IllegalArgumentException if {@code id} or {@code cluster} is missing
   */
  public RaftServer.Builder applyTo(RaftServer.Builder server) {
    return given
        .apply(SettingTable.SERVER, server)
        .config(config)
        .transport(transport().build());
  }
}
