// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.fleet;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The settings of a service for discovery, from which any process starts servers or clients. */
public interface Registry extends Serializable {
  int SERVERS = 3;
  String LOOPBACK = "127.0.0.1";

  /** A server in this process. */
  interface Server extends AutoCloseable {
    boolean isReady();

    /** Returns the removals since the last call, of which a returning client could miss some. */
    default List<String> takeRemoved() {
      return List.of();
    }

    @Override
    void close();
  }

  /** A client with its own session and connections, which ends with its process. */
  interface Client {
    /** Keeps an ephemeral entry alive. Does not wait for it. */
    void register(String name);

    void followInstances(Consumer<String> present, Consumer<String> removed);

    void followSetting(Consumer<String> listener);

    /** Writes the one setting, and returns false if that may have failed. */
    boolean publishSetting(String value) throws Exception;
  }

  /** Returns the ports at which the servers accept clients. */
  List<Integer> ports();

  default List<String> addresses() {
    return ports().stream().map(port -> LOOPBACK + ":" + port).toList();
  }

  String classPath();

  Server startServer(int number, Path directory) throws Exception;

  Client connect(Consumer<Boolean> isConnected);
}
