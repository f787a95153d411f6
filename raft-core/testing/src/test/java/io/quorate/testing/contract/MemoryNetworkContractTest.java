// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

@Tag("slow")
class MemoryNetworkContractTest {
  @TestFactory
  Stream<DynamicTest> keepsTheContractInTheSendersThread() {
    return contract(SendersThread::new);
  }

  @TestFactory
  Stream<DynamicTest> keepsTheContractInAnExecutor() {
    return contract(Pool::new);
  }

  private static Stream<DynamicTest> contract(Callable<TransportContract.Fixture> fixtures) {
    return TransportContract.checks(fixtures).stream()
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }

  private static final class SendersThread implements TransportContract.Fixture {
    private final MemoryNetwork network = new MemoryNetwork();

    @Override
    public Transport transport(NodeId self) {
      return network.transport(self);
    }

    @Override
    public boolean deliversInSendersThread() {
      return true;
    }
  }

  private static final class Pool implements TransportContract.Fixture {
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final MemoryNetwork network = new MemoryNetwork(executor);

    @Override
    public Transport transport(NodeId self) {
      return network.transport(self);
    }

    @Override
    public void close() {
      executor.shutdown();
    }
  }
}
