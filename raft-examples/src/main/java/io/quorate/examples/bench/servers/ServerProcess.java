// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.examples.bench.engine.Call;
import io.quorate.examples.bench.engine.ChildJvm;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A {@link LocalServer} in its own process. */
public record ServerProcess(NodeId id, ChildJvm<LocalServer> jvm, int port) implements LoadServer {
  /** Starts a server; the arguments are those of {@link LocalServer#start}. */
  public static ServerProcess start(
      ClusterSettings settings, NodeId id, Path directory, boolean isFirst) throws IOException {
    String name = id.value();
    String data = directory.toString();
    ChildJvm<LocalServer> jvm = new ChildJvm<>(
        "server " + id,
        List.of(),
        ChildJvm.CLASS_PATH,
        () -> LocalServer.start(settings, NodeId.of(name), Path.of(data), isFirst));
    return new ServerProcess(id, jvm, jvm.call(LocalServer::port));
  }

  @Override
  public <T> T call(Call<LocalServer, T> call) {
    return jvm.call(call);
  }

  @Override
  public void connect(String addresses) {
    call(server -> {
      server.connect(addresses);
      return true;
    });
  }

  @Override
  public boolean isLeader() {
    return call(LocalServer::isLeader);
  }

  @Override
  public long lastApplied() {
    return call(LocalServer::lastApplied);
  }

  @Override
  public void close() {
    jvm.close();
  }
}
