// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.TransportListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Fails a run in which a server connects to another one beside its proxy, where no fault reaches
 * it. The server leaves a file, because an exit would pass for one of the planned crashes.
 *
 * @param data data directory of the server, two levels below that of the run
 */
public record BypassAlarm(Map<NodeId, NodeAddress> proxies, Path data)
    implements TransportListener {
  private static final String FILE = "bypass.txt";

  @Override
  public void connected(NodeId node, NodeAddress address) {
    if (!address.equals(proxies.get(node))) {
      try {
        Files.writeString(data.resolve("../../" + FILE).normalize(), node + " at " + address);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Throws if a server of the run in this directory has raised the alarm. */
  public static void requireNone(Path run) throws IOException {
    Path file = run.resolve(FILE);
    if (Files.exists(file)) {
      throw new IllegalStateException("the run went around a proxy, to " + Files.readString(file));
    }
  }
}
