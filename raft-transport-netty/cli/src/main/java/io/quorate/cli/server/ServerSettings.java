// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.server;

import io.quorate.RaftConfig;
import io.quorate.RaftServer;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.UsageException;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.internal.Parse;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftProperties;
import io.quorate.transport.netty.properties.Setting;
import io.quorate.transport.netty.properties.Values;
import io.quorate.transport.netty.tool.ToolProperties;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The checked settings of a server. All checks precede the first write, because a data directory
 * keeps the id of its first start, even if that id was the mistake.
 *
 * @param isExposed whether other machines can connect without a certificate
 */
record ServerSettings(RaftProperties properties, ToolProperties values, boolean isExposed) {
  /** The settings of {@code Structures.Builder}, under the names that its messages use. */
  private static final List<Setting<Structures.Builder, ?>> LIMITS = List.of(
      new Setting<>("maxLockRequests", Values::intNumber, Structures.Builder::maxLockRequests),
      new Setting<>("maxWaiters", Values::intNumber, Structures.Builder::maxWaiters),
      new Setting<>("maxCounters", Values::intNumber, Structures.Builder::maxCounters),
      new Setting<>("maxMapEntries", Values::intNumber, Structures.Builder::maxMapEntries),
      new Setting<>("maxMapBytes", Parse::bytes, Structures.Builder::maxMapBytes));

  /** Reads the settings of a file, or those for development if the file is null. */
  static ServerSettings read(@Nullable Path file, Map<String, String> overrides)
      throws IOException {
    try {
      ServerSettings settings =
          file == null ? forDevelopment(overrides) : forCluster(load(file, overrides));
      var _ = settings.structures(); // It finds the mistakes in the limits.
      return settings;
    } catch (IllegalArgumentException e) {
      throw new UsageException(Output.reasonOf(e));
    }
  }

  private static RaftProperties load(@Nullable Path file, Map<String, String> overrides)
      throws IOException {
    return ToolProperties.read(
        RaftProperties.class,
        file,
        overrides,
        LIMITS.stream().map(Setting::name).toList());
  }

  private static ServerSettings forCluster(RaftProperties properties) {
    ToolProperties values = ToolProperties.of(properties);
    require(values.hasSeeds(), "the setting seeds is missing, and it has no default");
    require(
        values.dataDirectory() != null,
        "the setting dataDirectory is missing, and it has no default");
    require(
        values.listenAddress().port() != 0,
        values.id()
            + " has no port to listen on: choose an id among the seeds, or set transport.listen");
    RaftConfig config = properties.config();
    long limit = properties.transport().build().maxEntryBytes();
    require(
        Math.max(config.maxCommandBytes(), config.maxBatchBytes()) <= limit,
        "maxCommandBytes and maxBatchBytes must fit into a message of " + limit + " bytes");
    boolean isExposed = !isOnLoopback(values) && !values.demandsTls();
    try {
      properties.transport().build().checkSettings();
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return new ServerSettings(properties, values, isExposed);
  }

  private static ServerSettings forDevelopment(Map<String, String> overrides) throws IOException {
    Map<String, String> all = new HashMap<>(Map.of(
        "id",
        "local",
        "cluster",
        "development",
        "transport.listen",
        "127.0.0.1:7100",
        "openAdministration",
        "true"));
    all.putAll(overrides);
    RaftProperties properties = load(null, all);
    ToolProperties values = ToolProperties.of(properties);
    require(
        !values.hasSeeds() && values.dataDirectory() == null && isOnLoopback(values),
        "--dev runs one server on loopback with temporary data: for seeds, a dataDirectory or"
            + " another interface, give a FILE instead");
    return new ServerSettings(properties, values, false);
  }

  private static void require(boolean holds, String mistake) {
    if (!holds) {
      throw new IllegalArgumentException(mistake);
    }
  }

  private static boolean isOnLoopback(ToolProperties values) {
    return addressesOf(values).stream()
        .allMatch(address -> address.getAddress().isLoopbackAddress());
  }

  private static List<InetSocketAddress> addressesOf(ToolProperties values) {
    return List.of(resolve(values.listenAddress()), resolve(values.clientAddress()));
  }

  static InetSocketAddress resolve(NodeAddress address) {
    var resolved = new InetSocketAddress(address.host(), address.port());
    require(!resolved.isUnresolved(), "cannot listen on " + address + ": the host is unknown");
    require(address.port() != 0, "cannot listen on " + address + ": callers need a fixed port");
    return resolved;
  }

  Structures.Builder structures() {
    return values.given().apply(LIMITS, Structures.builder().clients());
  }

  /** Starts the server, without its group. */
  RaftServer startServer() throws IOException {
    values.checkCertificates();
    for (InetSocketAddress address : addressesOf(values)) {
      requireFree(address);
    }
    RaftServer.Builder server = properties.applyTo(RaftServer.builder());
    Path directory = values.dataDirectory();
    if (directory != null) {
      return new ClusterDirectory(directory, values.cluster()).start(server);
    }
    return server
        .storage(MemoryLogStorage.create())
        .snapshots(MemorySnapshotStore.create())
        .seeds(Map.of(values.id(), values.listenAddress().toString()))
        .start();
  }

  /** Binds without listening, so that no other server connects to the probe. */
  private static void requireFree(InetSocketAddress address) throws IOException {
    try (Socket probe = new Socket()) {
      probe.setReuseAddress(true);
      probe.bind(address);
    } catch (IOException e) {
      throw new IOException(
          "cannot listen on " + new NodeAddress(address.getHostString(), address.getPort())
              + " (" + e.getMessage()
              + "): stop the program that uses it, or choose another address"
              + " with --set transport.listen=HOST:PORT",
          e);
    }
  }
}
