// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.testing.contract.TransportContract;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.LeaksFail;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(LeaksFail.class)
class NettyTransportContractTest {
  private static final List<String> NODES = List.of("a", "b", "c");

  @TestFactory
  Stream<DynamicTest> keepsTheContract() {
    return contract((transport, self) -> transport);
  }

  @TestFactory
  @Tag("thorough")
  Stream<DynamicTest> keepsTheContractWithTls(@TempDir Path directory) throws Exception {
    Authority authority = new Authority();
    Map<NodeId, Tls> certificates = new HashMap<>();
    for (String node : NODES) {
      certificates.put(NodeId.of(node), authority.issue(directory.resolve(node), node));
    }
    return contract((transport, self) -> transport.tls(requireNonNull(certificates.get(self))));
  }

  private static Stream<DynamicTest> contract(
      BiFunction<NettyTransportBuilder, NodeId, NettyTransportBuilder> settings) {
    return TransportContract.checks(() -> new Loopback(settings)).stream()
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }

  private static final class Loopback implements TransportContract.Fixture {
    private final BiFunction<NettyTransportBuilder, NodeId, NettyTransportBuilder> settings;
    private final Map<NodeId, NodeAddress> addresses = new HashMap<>();

    Loopback(BiFunction<NettyTransportBuilder, NodeId, NettyTransportBuilder> settings) {
      this.settings = settings;
      for (String node : NODES) {
        addresses.put(NodeId.of(node), FreePorts.next());
      }
    }

    @Override
    public Transport transport(NodeId self) {
      return builder(self).build();
    }

    @Override
    public Optional<Transport> misled(NodeId self, NodeId sought, NodeId found) {
      return Optional.of(builder(self).peer(sought, address(found)).build());
    }

    private NodeAddress address(NodeId node) {
      return requireNonNull(addresses.get(node));
    }

    private NettyTransportBuilder builder(NodeId self) {
      return settings.apply(
          NettyTransport.builder("contract", self).listen(address(self)).peers(addresses), self);
    }
  }
}
