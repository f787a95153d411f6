// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftConfig;
import io.quorate.RaftServer;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftProperties;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundles;

/** The servers that the starter can run. */
final class Servers {
  static final String DEVELOPMENT_RISK = "This is a single server for development. Its data are"
      + " deleted when the application stops, and each process grants the same locks.";

  private static final Logger LOG = LoggerFactory.getLogger(QuorateAutoConfiguration.class);
  private static final NodeId LOCAL = NodeId.of("local");
  private static final long ELECTION_MILLIS = 200;

  /** The system property with the directory into which Netty unpacks its native libraries. */
  private static final String NATIVE_DIRECTORY = "io.netty.native.workdir";

  private Servers() {}

  /** Starts the server that the properties describe. It needs to write only its data directory. */
  static RaftServer forCluster(
      StarterSettings settings, TemporaryDirectory temporary, Supplier<SslBundles> bundles)
      throws IOException {
    // The check comes first, because a wrong data directory must not be created.
    RaftProperties properties =
        settings.ofServer(settings.bundle.isPresent() ? BundleFile.placeholders() : Map.of());
    if (settings.bundle.isEmpty() && !settings.usesOpenSsl()) {
      return properties.applyTo(RaftServer.builder()).start();
    }
    Path data = settings.dataDirectory();
    if (!temporary.tryToCreate()) {
      temporary.createIn(data);
      if (settings.usesOpenSsl()) { // Without a directory, epoll gives way to NIO, but this fails.
        System.getProperties().putIfAbsent(NATIVE_DIRECTORY, temporary.path().toString());
      }
    }
    if (settings.bundle.isPresent()) {
      properties =
          settings.ofServer(BundleFile.follow(bundles.get(), settings.bundle.get(), temporary));
    }
    RaftServer server = properties.applyTo(RaftServer.builder()).start();
    temporary.removeOthersIn(data);
    return server;
  }

  /**
   * Each context has its own port and directory, because tests keep several of them running. The
   * data stay in memory if there is no directory to write to.
   */
  static RaftServer forDevelopment(StarterSettings settings, TemporaryDirectory temporary)
      throws IOException {
    String address = LoopbackPorts.reserveAddress();
    Map<String, String> further = new HashMap<>(Map.of(
        "id", LOCAL.value(), "cluster", "development", "seeds", LOCAL.value() + "=" + address));
    if (!settings.setsTimers()) {
      further.put("electionTimeout", ELECTION_MILLIS + "ms");
    }
    RaftServer.Builder server = settings.ofServer(further).applyTo(RaftServer.builder());
    Path data = temporary.tryToCreate() ? temporary.path().resolve("data") : null;
    if (data != null) {
      server.dataDirectory(data);
    } else {
      server.storage(MemoryLogStorage.create()).snapshots(MemorySnapshotStore.create());
    }
    String line = "*".repeat(80);
    LOG.warn(
        "Quorate runs a single server for development on {}, with its data in {}.\n{}\nNOT FOR"
            + " PRODUCTION. {}\nFor a cluster, set {}.\n{}",
        address,
        data == null ? "memory" : data,
        line,
        DEVELOPMENT_RISK,
        String.join(", ", StarterSettings.REQUIRED),
        line);
    settings.noteDevelopment();
    return server.start();
  }

  /**
   * Returns a server without files and ports, because Spring halts the JVM after the beans exist.
   * In place of a real server it waits for an absent seed, so that it does no work of a leader.
   */
  static RaftServer forTraining(StarterSettings settings) throws IOException {
    LOG.info("Quorate runs in memory and without a port, because this is a training run.");
    return RaftServer.builder()
        .transport(new MemoryNetwork().transport(LOCAL))
        .storage(MemoryLogStorage.create())
        .snapshots(MemorySnapshotStore.create())
        .config(RaftConfig.builder()
            .electionTimeout(Duration.ofMillis(ELECTION_MILLIS))
            .build())
        .seeds(
            settings.isDevelopment()
                ? Map.of(LOCAL, "local")
                : Map.of(LOCAL, "local", NodeId.of("absent"), "absent"))
        .start();
  }
}
