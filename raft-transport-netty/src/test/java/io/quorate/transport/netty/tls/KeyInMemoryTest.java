// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.fixtures.Authority;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyInMemoryTest {
  private static final String PROTECTION = "keystore.pkcs12.keyProtectionAlgorithm";

  /** With an unknown algorithm, each attempt to put a key into a PKCS #12 store fails. */
  @Test
  void noKeyIsDerivedFromAPassword(@TempDir Path directory) throws Exception {
    Authority authority = new Authority();
    authority.issue(directory.resolve("a"), "a");
    authority.issue(directory.resolve("b"), "b");
    // Netty tests itself once with such a store, and must not remember a failure.
    TlsContexts.load(Authority.filesIn(directory.resolve("a")), NodeId.of("a"));
    System.setProperty(PROTECTION, "unknown");
    try (TlsServers servers = new TlsServers(directory, List.of("a", "b"), tls -> tls)) {
      assertThat(servers.connect()).isTrue();
      servers.assertFirstConnectionsWork();
    } finally {
      System.clearProperty(PROTECTION);
    }
  }
}
