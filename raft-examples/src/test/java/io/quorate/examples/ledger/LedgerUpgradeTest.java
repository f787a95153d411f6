// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.examples.ledger.Ledger.AtLeast;
import io.quorate.examples.ledger.Ledger.Balance;
import io.quorate.examples.ledger.Ledger.Moved;
import io.quorate.examples.ledger.Ledger.Open;
import io.quorate.examples.ledger.Ledger.Transfer;
import io.quorate.fixtures.Await;
import io.quorate.json.BlockingCaller;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedService;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.Release;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Both releases of the ledger in real processes, with old and new clients. */
@Tag("slow")
class LedgerUpgradeTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final String FIRST = System.getProperty("java.class.path");
  private static final String TRANSFER = "{'@type':'Transfer','from':'eve','to':'joe','cents':1";
  private static final List<String> NEW_COMMANDS =
      List.of(TRANSFER + ",'fee':5}", "{'@type':'Close','account':'bob'}");

  private final AtomicBoolean isOver = new AtomicBoolean();
  private final AtomicLong transfers = new AtomicLong();

  private LedgerProcesses servers;

  @TempDir
  Path home;

  /** A client of either release, whose records the test cannot name. */
  private record Client<S>(TypedService<S> service, RaftClient<TypedCommand<S, ?>, Bytes> raft)
      implements AutoCloseable {
    static <S> Client<S> of(TypedService<S> service, String... addresses) {
      var builder = service.clientBuilder("ledger").servers(addresses);
      return new Client<>(
          service, builder.onlyGivenServers(true).timeout(Await.LIMIT).build());
    }

    Object call(String json) {
      var command = service.commandCodec().decode(Bytes.utf8(json.replace('\'', '"')));
      return service.caller(raft).call(command).join();
    }

    @Override
    public void close() {
      raft.close();
    }
  }

  @AfterEach
  void stop() {
    isOver.set(true);
    Optional.ofNullable(servers).ifPresent(LedgerProcesses::close);
  }

  @Test
  @Tag("thorough")
  void anOldClientCallsTheLedgerRelease() throws Exception {
    LedgerRelease second = LedgerRelease.second(home);
    servers = new LedgerProcesses(home, List.of("n1"), second.classPath());
    String address = servers.address("n1");
    callAsInTheGuide(new String[] {address});
    try (var young = Client.of(second.service(), address)) {
      assertThat(young.call("{'@type':'Transfer','from':'ann','to':'bob','cents':1,'fee':5}"))
          .hasToString("Moved[fromCents=24, toCents=71]");
      assertThat(young.call("{'@type':'Close','account':'bob'}")).isEqualTo(Optional.of(71L));
    }
  }

  /** Three processes go through a kill, a wiped disk and a rolling upgrade, in about a minute. */
  @Test
  @EnabledIfSystemProperty(named = "ledger.upgrade", matches = "true")
  void noOrdinaryCommandFails() throws Exception {
    servers = new LedgerProcesses(home, IDS, FIRST);
    LedgerRelease second = LedgerRelease.second(home);
    TypedService<?> next = second.service();
    String[] all = servers.addresses();
    callAsInTheGuide(all);
    try (var old = Client.of(Ledger.SERVICE, all);
        var young = Client.of(next, all)) {
      old.call("{'@type':'Open','account':'eve','cents':1000000}");
      old.call("{'@type':'Open','account':'joe','cents':0}");
      var load = CompletableFuture.allOf(keepSending(old), keepSending(young));

      servers.restart("n1", FIRST);
      old.raft.snapshot(NodeId.of("n3")).join();
      servers.kill("n2");
      Files.move(home.resolve("n2"), home.resolve("lost"));
      servers.restart("n2", FIRST);
      rehearse(second);
      for (String id : IDS) {
        servers.restart(id, second.classPath());
        for (String leader : id.equals("n3") ? List.of("n3") : List.of(id, "n3")) {
          old.raft.transferLeadership(NodeId.of(leader)).join();
          sendEarly(next, leader);
        }
      }
      old.raft.change(change -> change.version(2)).join();
      NEW_COMMANDS.forEach(young::call);
      awaitTransfers(load);
      isOver.set(true);
      load.join();

      var bank = Ledger.SERVICE.caller(old.raft);
      assertThat(bank.query(new Balance("joe")).join()).isEqualTo(transfers.get() + 1);
      assertThat(bank.query(new Balance("eve")).join()).isEqualTo(1000000 - transfers.get() - 6);
      assertThatThrownBy(bank.query(new Balance("bob"))::join)
          .hasCauseInstanceOf(RefusedException.class);
      Await.until(() -> old.raft.reports().join().stream()
              .filter(each -> each.health().ready())
              .count()
          == 3);
      IDS.forEach(servers::assertSound);
      System.out.println(transfers + " ordinary transfers");
    }
  }

  private static void callAsInTheGuide(String[] addresses) {
    try (var client = Ledger.SERVICE.clientBuilder("ledger").servers(addresses).build()) {
      BlockingCaller<Ledger> bank = Ledger.SERVICE.caller(client).blocking();
      bank.call(new Open("ann", 100));
      bank.call(new Open("bob", 0));
      Moved moved = bank.callOnce("order-1", new Transfer("ann", "bob", 70));
      long left = bank.query(new Balance("ann")); // 30
      var reached = bank.watchUntilPresent(new AtLeast("bob", 50), Duration.ofMinutes(1)); // 70
      assertThat(List.of(moved, left, reached))
          .isEqualTo(List.of(new Moved(30, 70), 30L, Optional.of(70L)));
    }
  }

  private void rehearse(LedgerRelease second) throws IOException {
    String machine = LedgerUpgradeTest.class.getName() + "#stateMachine";
    var report = Rehearsal.of(home.resolve("lost"))
        .checkpointTime(Duration.ofMillis(200))
        .run(Release.of(FIRST).stateMachine(machine), Release.of(second.classPath()));
    System.out.println(report);
    assertThat(report.requireSame().commands()).isPositive();
  }

  static Object stateMachine() {
    return Ledger.SERVICE.newStateMachine();
  }

  private void sendEarly(TypedService<?> next, String leader) {
    try (var client = Client.of(next, servers.address(leader))) {
      for (String command : NEW_COMMANDS) {
        assertThatThrownBy(() -> client.call(command))
            .cause()
            .isInstanceOf(CommandFailedException.class)
            .hasMessageContainingAll("needs version 2", "quorate version 2");
      }
    }
  }

  private CompletableFuture<Void> keepSending(Client<?> client) {
    Runnable send = () -> {
      while (!isOver.get()) {
        client.call(TRANSFER + "}");
        transfers.incrementAndGet();
      }
    };
    return CompletableFuture.runAsync(send, task -> new Thread(task).start());
  }

  private void awaitTransfers(CompletableFuture<Void> load) {
    long before = transfers.get();
    Await.until(() -> load.isDone() || transfers.get() > before + 10);
  }
}
