// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.context.ConfigurableApplicationContext;

/** One server that allows clients, and its clients. The server closes last. */
final class Fleet implements AfterEachCallback {
  final String address = LoopbackPorts.reserveAddress();

  private final Applications servers = new Applications();
  private final Applications clients = new Applications();
  private final TemporaryDirectory directory = new TemporaryDirectory();

  ConfigurableApplicationContext server(List<Class<?>> beans, String... further)
      throws IOException {
    return servers.start(
        beans,
        before(
            further,
            "quorate.id=n1",
            "quorate.cluster=test",
            "quorate.seeds=n1=" + address,
            "quorate.data-directory=" + directory.path(),
            "quorate.election-timeout=200ms",
            "quorate.structures.clients=true"));
  }

  ConfigurableApplicationContext client(List<Class<?>> beans, String... further) {
    return clients.start(
        beans,
        before(
            further,
            "quorate.client.servers=" + address,
            "quorate.cluster=test",
            "spring.application.name=shop"));
  }

  private static String[] before(String[] further, String... defaults) {
    return Stream.concat(Stream.of(defaults), Stream.of(further)).toArray(String[]::new);
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    clients.afterEach(context);
    servers.afterEach(context);
    directory.close();
  }
}
