// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.ConnectionState.CONNECTED;
import static io.quorate.structures.ConnectionState.DISCONNECTED;
import static io.quorate.structures.VirtualProcess.LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.UnavailableException;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The listener of the connection's state, in virtual time and with a real server. */
class ConnectionListenerTest {
  private final VirtualProcess process = new VirtualProcess();
  private final List<ConnectionState> told = new ArrayList<>();

  @Test
  void anOutageIsToldWithinHalfALeaseAndSoIsItsEnd() {
    Subscription subscription = listen();
    assertThat(subscription.whenReady()).isCompleted();

    outage(LEASE.dividedBy(2));
    assertThat(told).containsExactly(CONNECTED, DISCONNECTED);

    process.advance(LEASE.dividedBy(20));
    assertThat(told).containsExactly(CONNECTED, DISCONNECTED, CONNECTED);
  }

  @Test
  void aQuickChangeOfLeaderIsNoOutageWheneverItBegins() {
    listen();
    for (int millis = 0; millis < 250; millis += 7) {
      process.advance(LEASE.plusMillis(millis));
      outage(LEASE.dividedBy(5).minusMillis(1));
    }
    assertThat(told).containsExactly(CONNECTED);
  }

  @Test
  void lateAnswersConfirmNothingAndDoNotPileUp() {
    process.readLatency = LEASE.dividedBy(3);
    listen();
    process.advance(LEASE.multipliedBy(10));

    assertThat(told).containsExactly(DISCONNECTED);
    assertThat(process.mostOpenReads).isEqualTo(1);
  }

  @Test
  void aPausedProcessLearnsThatItsViewWasStale() {
    listen();
    process.pause(LEASE);
    process.advance(Duration.ZERO);

    assertThat(told).containsExactly(CONNECTED, DISCONNECTED, CONNECTED);
  }

  @Test
  void aSlowListenerHearsOfSeveralOutagesOnce() {
    listen();
    process.callbackDelay = LEASE.multipliedBy(10)::toNanos;
    for (int i = 0; i < 3; i++) {
      outage(LEASE);
      process.advance(LEASE);
    }
    process.advance(LEASE.multipliedBy(100));

    assertThat(told).containsExactly(CONNECTED, DISCONNECTED, CONNECTED);
  }

  @Test
  void aListenerThatThrowsStays() {
    process.structures.addConnectionListener(state -> {
      told.add(state);
      throw new AssertionError("of the user");
    });
    outage(LEASE);
    process.advance(LEASE);

    assertThat(told).containsExactly(DISCONNECTED, CONNECTED);
  }

  @Test
  void listenersShareTheirReadsAndCostNothingBeforeOrAfter() {
    process.advance(LEASE);
    assertThat(process.reads).isZero();

    List<Subscription> all = List.of(listen(), listen(), listen());
    process.advance(LEASE);
    assertThat(told).containsExactly(CONNECTED, CONNECTED, CONNECTED);
    assertThat(process.reads).isEqualTo(5);

    all.forEach(Subscription::close);
    AtomicInteger tasks = new AtomicInteger();
    process.beforeSchedule = tasks::incrementAndGet;
    process.advance(LEASE);
    assertThat(process.reads).isEqualTo(5);
    assertThat(tasks).hasValue(0);

    told.clear();
    process.structures.addConnectionListener(told::add);
    outage(LEASE);
    assertThat(told).containsExactly(DISCONNECTED);
  }

  @Test
  void theCloseEndsAllListeners() {
    Subscription subscription = process.structures.addConnectionListener(told::add);
    var _ = process.session.beginClose(Thread.currentThread());

    assertThatThrownBy(this::listen).isInstanceOf(IllegalStateException.class);
    outage(LEASE);
    assertThat(told).isEmpty();
    assertThat(subscription.whenReady()).isCompletedExceptionally();
  }

  @Test
  @Tag("slow")
  void aClientAndAServerNoticeTheEndOfTheirNode() throws IOException {
    NodeId id = NodeId.of("n1");
    NettyTransport transport =
        NettyTransport.builder("test", id).listen("127.0.0.1:0").build();
    AtomicReference<ConnectionState> ofClient = new AtomicReference<>();
    AtomicReference<ConnectionState> ofServer = new AtomicReference<>();
    try (Structures local = Structures.builder()
            .lease(LEASE)
            .clients()
            .start(node -> node.transport(transport)
                .storage(MemoryLogStorage.create())
                .config(Steady.ALONE)
                .bootstrap(List.of(id)));
        Structures remote = RemoteStructures.connect(
            "test",
            LEASE,
            client -> client.servers("127.0.0.1:" + transport.localAddress().getPort()))) {
      remote.addConnectionListener(ofClient::set);
      local.addConnectionListener(ofServer::set);
      Await.until(() -> ofClient.get() == CONNECTED && ofServer.get() == CONNECTED);

      local.node().close();
      Await.until(() -> ofClient.get() == DISCONNECTED && ofServer.get() == DISCONNECTED);
    }
  }

  private Subscription listen() {
    Subscription subscription = process.structures.addConnectionListener(told::add);
    process.advance(Duration.ZERO);
    return subscription;
  }

  private void outage(Duration length) {
    process.readFailure = question -> new UnavailableException("no quorum");
    process.advance(length);
    process.readFailure = question -> null;
  }
}
