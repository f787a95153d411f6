// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SlowProvidersTest {
  @Test
  @DisplayName("the start loads the security providers, so that no handshake waits for them")
  void loadedAtStart() throws IOException {
    List<Thread> askers = new CopyOnWriteArrayList<>();
    Provider observer = new Provider("observer", "1", "notes who asks for a MAC") {
      @Override
      public Service getService(String type, String algorithm) {
        if (type.equals("Mac")) {
          askers.add(Thread.currentThread());
        }
        return null;
      }
    };
    Security.insertProviderAt(observer, 1);
    try (var transport = NettyTransport.builder("c", NodeId.of("a")).listen("127.0.0.1:0").build()) {
      transport.start(message -> {});

      assertThat(askers).map(Thread::getName).contains("quorate-start");
    } finally {
      Security.removeProvider(observer.getName());
    }
  }
}
