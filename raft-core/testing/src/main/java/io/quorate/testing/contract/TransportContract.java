// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.contract.Assertions.assertTrue;
import static io.quorate.testing.contract.SampleMessages.append;
import static io.quorate.testing.contract.SampleMessages.chunk;
import static io.quorate.testing.contract.SampleMessages.numbered;
import static io.quorate.testing.contract.TransportRig.A;
import static io.quorate.testing.contract.TransportRig.B;
import static io.quorate.testing.contract.TransportRig.C;

import io.quorate.concurrent.Waits;
import io.quorate.message.Message;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.testing.contract.TransportRig.Station;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Rules that every {@link Transport} must follow, as checks for the tests of the implementation:
 *
 * <pre>{@code
 * @TestFactory
 * Stream<DynamicTest> keepsTheContract() {
 *   return TransportContract.checks(MyFixture::new).stream()
 *       .map(check -> dynamicTest(check.name(), check.body()::run));
 * }
 * }</pre>
 *
 * <p>A transport may lose messages. So the checks repeat a message until it arrives. The largest
 * one has a command of 8 MiB, the default limit, unless {@link Transport#maxEntryBytes} is less.
 */
public final class TransportContract {
  private static final int BURST = 5_000;
  private static final int CHUNKS = 16;
  private static final int STALL_MESSAGES = 1_024;
  private static final int STALL_MESSAGE_BYTES = 1 << 20;
  private static final int STALL_MAX_KEPT = STALL_MESSAGES / 4;

  private TransportContract() {}

  /** A network of the servers {@code a}, {@code b} and {@code c}. Each check gets a new one. */
  public interface Fixture extends AutoCloseable {
    /**
     * Returns a new transport that is not started. It must know the addresses of the other servers.
     *
     * <p>For a restart, the check closes the transport of a server and asks for another one, which
     * must have the same address. The check closes all transports.
     */
    Transport transport(NodeId self) throws Exception;

    /**
     * Returns a transport with a wrong address: at the address of {@code sought}, it finds the
     * server {@code found}. Returns nothing if such a mistake is impossible.
     */
    default Optional<Transport> misled(NodeId self, NodeId sought, NodeId found) throws Exception {
      return Optional.empty();
    }

    /**
     * Returns whether receivers run on the sender's thread. Then a receiver that hangs is allowed
     * to block the sender.
     */
    default boolean deliversInSendersThread() {
      return false;
    }

    /** Releases the resources of the fixture, except its transports. */
    @Override
    default void close() throws IOException {}
  }

  /**
   * Returns the checks. They do not depend on each other, and some take a few seconds.
   *
   * @param fixtures creates a fixture for each check
   */
  public static List<ContractCheck> checks(Callable<Fixture> fixtures) {
    CheckList<TransportRig> checks = new CheckList<>(() -> new TransportRig(fixtures.call()));
    checks.add("knows the id of its server", rig -> rig.start(A));
    checks.add("delivers every type of message unchanged", MessageChecks::carriesEveryType);

    checks.add(
        "delivers the largest command that maxEntryBytes allows",
        MessageChecks::carriesLargestCommand);
    checks.add("delivers each message of a list", MessageChecks::carriesWholeBatches);
    checks.add("keeps the order of messages", TransportContract::keepsOrder);
    checks.add("delivers snapshot chunks among ordered messages", TransportContract::carriesChunks);
    checks.add("keeps the order for each of several senders", TransportContract::keepsSendersApart);
    checks.add("can send while it delivers a message", TransportContract::letsReceiverAnswer);
    checks.add("drops messages to unreachable servers", TransportContract::dropsUndeliverable);
    checks.add("reconnects to a restarted server", TransportContract::reconnects);
    checks.add("delivers nothing after close", TransportContract::silentOnceClosed);
    checks.add("can be closed twice, and without a start", TransportContract::closesTwice);
    checks.add("never delivers to the wrong server", TransportContract::neverMisdelivers);
    checks.add("connects the first voters of a new cluster", IdentityChecks::connectsFirstVoters);
    checks.add("separates clusters with the same name", IdentityChecks::separatesClusters);
    checks.add(
        "separates a new cluster from an earlier one", IdentityChecks::separatesEarlierCluster);
    checks.add("tells a new server the number of the cluster", IdentityChecks::tellsNewServers);
    checks.add("separates the groups of different clusters", IdentityChecks::separatesGroups);
    checks.add("tells the number of a further group", IdentityChecks::tellsFurtherGroups);
    checks.add(
        "neither blocks nor stores many messages while a receiver hangs",
        TransportContract::limitsWaitingMessages);
    return checks.toList();
  }

  private static void keepsOrder(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    a.connect(b);
    GroupId group = new GroupId(1);
    List<Message> batch = new ArrayList<>();
    for (int i = 1; i <= BURST; i++) {
      batch.add(numbered(A, B, group, i));
      if (batch.size() == i % 7 + 1) {
        a.transport().send(batch);
        batch = new ArrayList<>();
      }
    }
    a.transport().send(batch);
    Message last = numbered(A, B, group, BURST + 1);
    b.assertRising(group, a.collectUntilArrived(last, b));
  }

  private static void carriesChunks(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    a.connect(b);
    GroupId group = new GroupId(1);
    List<Message> arrived = new ArrayList<>();
    for (int i = 1; i <= CHUNKS; i++) {
      Message chunk = chunk(A, B, i, a.limit(1 << 20));
      // A chunk may arrive before or after the message that is sent with it.
      a.transport().send(List.of(chunk, numbered(A, B, group, 2L * i)));
      arrived.addAll(a.collectUntilArrived(chunk, b));
      arrived.addAll(a.collectUntilArrived(numbered(A, B, group, 2L * i + 1), b));
    }
    arrived.add(numbered(A, B, group, 2L * CHUNKS + 1));
    b.assertRising(group, arrived);
  }

  private static void keepsSendersApart(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    Station c = rig.start(C);
    a.connect(b);
    c.connect(b);
    List<CompletableFuture<Void>> senders = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      Station from = i % 2 == 0 ? a : c;
      GroupId group = new GroupId(i);
      senders.add(rig.inThread(() -> {
        for (int n = 1; n <= BURST / 4; n++) {
          from.send(numbered(from.self(), B, group, n));
        }
      }));
    }
    for (CompletableFuture<Void> sender : senders) {
      Waits.get(sender);
    }
    List<Message> arrived = new ArrayList<>();
    arrived.addAll(a.collectUntilArrived(numbered(A, B, new GroupId(4), BURST), b));
    arrived.addAll(c.collectUntilArrived(numbered(C, B, new GroupId(5), BURST), b));
    for (int i = 0; i < 4; i++) {
      b.assertRising(new GroupId(i), arrived);
    }
  }

  private static void letsReceiverAnswer(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(
        B, (station, message) -> station.send(numbered(B, A, message.group(), message.term())));
    a.connect(b);
    GroupId group = new GroupId(1);
    for (int i = 1; i <= 500; i++) {
      Message answer = numbered(B, A, group, i);
      a.sendUntil(numbered(A, B, group, i), () -> a.inbox().poll(answer::equals, 20) != null);
    }
  }

  private static void dropsUndeliverable(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    NodeId nobody = NodeId.of("nobody");
    long start = System.nanoTime();
    for (int i = 1; i <= BURST; i++) {
      a.transport()
          .send(List.of(numbered(A, nobody, GroupId.FIRST, i), numbered(A, C, GroupId.FIRST, i)));
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    assertTrue(millis < 5_000, "sending to unreachable servers took " + millis + " ms");
    a.sendUntilArrived(numbered(A, B, GroupId.FIRST, 1), b);
  }

  private static void reconnects(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    a.connect(b);
    b.connect(a);
    b.close();
    a.send(numbered(A, B, GroupId.FIRST, 1));
    Station restarted = rig.start(B);
    a.sendUntilArrived(numbered(A, B, GroupId.FIRST, 2), restarted);
    restarted.sendUntilArrived(numbered(B, A, GroupId.FIRST, 3), a);
    a.close();
    Station restartedToo = rig.start(A);
    restartedToo.sendUntilArrived(numbered(A, B, GroupId.FIRST, 4), restarted);
    restarted.sendUntilArrived(numbered(B, A, GroupId.FIRST, 5), restartedToo);
  }

  private static void silentOnceClosed(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    a.connect(b);
    for (int i = 1; i <= BURST; i++) {
      a.send(numbered(A, B, GroupId.FIRST, i));
    }
    b.close();
    // When a later message arrives at the restarted server, the earlier ones cannot arrive any
    // more.
    Station successor = rig.start(B);
    a.sendUntilArrived(numbered(A, B, GroupId.FIRST, BURST + 1), successor);
  }

  private static void closesTwice(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    a.connect(b);
    a.close();
    a.close();
    a.send(numbered(A, B, GroupId.FIRST, 1));
    Transport unstarted = rig.fixture().transport(C);
    unstarted.close();
    unstarted.close();
  }

  private static void neverMisdelivers(TransportRig rig) throws Exception {
    Optional<Transport> misled = rig.fixture().misled(A, B, C);
    if (misled.isEmpty()) {
      return;
    }
    Station a = rig.start(misled.get());
    Station c = rig.start(C);
    // The inbox of c fails the check if it gets a message for b.
    for (int i = 1; i <= 20; i++) {
      a.send(numbered(A, B, GroupId.FIRST, i));
      a.sendUntilArrived(numbered(A, C, GroupId.FIRST, i), c);
    }
  }

  private static void limitsWaitingMessages(TransportRig rig) throws Exception {
    if (rig.fixture().deliversInSendersThread()) {
      return;
    }
    CountDownLatch hangsNoMore = new CountDownLatch(1);
    Station a = rig.start(A);
    int bytes = a.limit(STALL_MESSAGE_BYTES);
    Station b = rig.start(B, (station, message) -> await(hangsNoMore));
    Station c = rig.start(C);
    try {
      Message large = append(A, B, 1, bytes);
      long start = System.nanoTime();
      for (int i = 0; i < STALL_MESSAGES; i++) {
        a.transport().send(Collections.nCopies(STALL_MESSAGE_BYTES / bytes, large));
        a.sendUntilArrived(numbered(A, C, GroupId.FIRST, i + 1), c);
      }
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
      assertTrue(seconds < 30, "sending to a server that hangs took " + seconds + " s");
    } finally {
      hangsNoMore.countDown();
    }
    List<Message> kept = a.collectUntilArrived(numbered(A, B, GroupId.FIRST, 1), b);
    long mebibytes = ((long) kept.size() * bytes) >> 20;
    assertTrue(mebibytes < STALL_MAX_KEPT, "stored " + mebibytes + " MiB for a server that hung");
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
