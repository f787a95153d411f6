// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** A server of ZooKeeper with the settings of its sample file. It syncs its log by default. */
final class ZooKeeperServer implements Target {
  ZooKeeperServer(HostSettings settings, int number) throws IOException {
    // The leader would report each follower that the benchmark stops as an error.
    System.setProperty(
        "org.slf4j.simpleLogger.log.org.apache.zookeeper.server.quorum.LearnerHandler", "off");
    Path directory = Files.createDirectories(settings.directory(number));
    Files.writeString(directory.resolve("myid"), Integer.toString(number + 1));
    List<String> lines = new ArrayList<>(List.of(
        "tickTime=2000",
        "initLimit=10",
        "syncLimit=5",
        "admin.enableServer=false",
        "dataDir=" + directory,
        "clientPortAddress=" + HostSettings.LOOPBACK,
        "clientPort=" + settings.port(number)));
    lines.addAll(HostSettings.forAllServers(server -> "server." + (server + 1) + "="
        + HostSettings.LOOPBACK + ":" + settings.secondPort(server) + ":"
        + settings.thirdPort(server)));
    String[] arguments = {Files.write(directory.resolve("zoo.cfg"), lines).toString()};
    new Thread(() -> QuorumPeerMain.main(arguments), "zookeeper").start();
  }

  @Override
  public boolean takesLoad() {
    return false;
  }

  @Override
  public CompletableFuture<?> send(byte[] command) {
    throw new UnsupportedOperationException("only a client can write to ZooKeeper");
  }
}
