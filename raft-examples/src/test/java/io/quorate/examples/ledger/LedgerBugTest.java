// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CommandFailedException;
import io.quorate.RaftException;
import io.quorate.examples.ledger.Ledger.Balance;
import io.quorate.examples.ledger.Ledger.Hold;
import io.quorate.examples.ledger.Ledger.Open;
import io.quorate.examples.ledger.Ledger.Transfer;
import io.quorate.fixtures.Await;
import io.quorate.json.Caller;
import io.quorate.json.TypedCommand;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes run a ledger in which one transfer in fifty debits, and then throws. Each fault
 * happens once, or again and again for {@code -Dledger.minutes=5}.
 */
@Tag("thorough")
class LedgerBugTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final int ACCOUNTS = 100;
  private static final long CENTS = 1_000_000;

  private final AtomicBoolean isOver = new AtomicBoolean();
  private final AtomicLong applied = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();

  @TempDir
  Path home;

  @Test
  void noServerStopsAndTheMoneyAddsUp() throws Exception {
    String faulty = LedgerRelease.patched(
            home,
            source -> source
                .replace("ledger.balance(to);", "")
                .replace(
                    "accounts.merge(account, cents, Long::sum)",
                    "accounts.compute(account, (name, old) -> old + cents)"))
        .classPath();
    try (var servers = new LedgerProcesses(home, IDS, faulty);
        var operator = client(servers.addresses())) {
      for (int i = 0; i < ACCOUNTS; i++) {
        Ledger.SERVICE.caller(operator).call(new Open("a" + i, CENTS)).join();
      }
      var load = CompletableFuture.allOf(IDS.stream()
          .map(id -> CompletableFuture.runAsync(
              () -> keepSending(servers.address(id), new Random(id.hashCode())),
              task -> new Thread(task).start()))
          .toArray(CompletableFuture[]::new));
      long end = System.nanoTime()
          + Duration.ofMinutes(Long.getLong("ledger.minutes", 0)).toNanos();
      int faults = 0;
      try {
        for (; faults < 4 || System.nanoTime() - end < 0; faults++) {
          long before = failed.get();
          Await.until(() -> load.isDone() || failed.get() > before + 20);
          cause(faults, servers, operator, faulty);
        }
      } finally {
        isOver.set(true);
      }
      load.join();

      for (String id : IDS) {
        try (var client = client(servers.address(id))) {
          // The holds must expire first.
          Await.until(() -> moneyOn(Ledger.SERVICE.caller(client)) == ACCOUNTS * CENTS);
        }
      }
      Await.until(() -> isHealthy(operator));
      IDS.forEach(servers::assertSound);
      System.out.println(faults + " faults, " + applied + " applied, " + failed + " failed");
    }
  }

  private void cause(int fault, LedgerProcesses servers, RaftClient<?, ?> operator, String release)
      throws Exception {
    String id = IDS.get(fault % IDS.size());
    switch (fault % 4) {
      case 0 -> servers.restart(id, release);
      case 1 -> {
        for (String each : IDS) {
          servers.kill(each);
        }
        for (String each : IDS) {
          servers.launch(each, release);
        }
        IDS.forEach(servers::awaitReady);
      }
      case 2 -> {
        servers.kill(id);
        Files.move(home.resolve(id), home.resolve("lost-" + fault));
        servers.launch(id, release);
        servers.awaitReady(id);
      }
      default -> operator.snapshot(NodeId.of(id)).join();
    }
    Await.until(() -> isHealthy(operator));
  }

  private static boolean isHealthy(RaftClient<?, ?> operator) {
    return operator
        .reports()
        .handle((reports, failure) -> failure == null
            && reports.stream()
                    .filter(each ->
                        each.health().ready() && each.health().findings().isEmpty())
                    .count()
                == IDS.size())
        .join();
  }

  private static RaftClient<TypedCommand<Ledger, ?>, Bytes> client(String... addresses) {
    return Ledger.SERVICE
        .clientBuilder("ledger")
        .servers(addresses)
        .onlyGivenServers(true)
        .timeout(Await.LIMIT)
        .build();
  }

  private void keepSending(String address, Random random) {
    try (var client = client(address)) {
      Caller<Ledger> bank = Ledger.SERVICE.caller(client);
      for (int i = 0; !isOver.get(); i++) {
        String from = "a" + random.nextInt(ACCOUNTS);
        boolean isBad = random.nextInt(50) == 0;
        TypedCommand<Ledger, ?> command = !isBad && random.nextInt(10) == 0
            ? new Hold(from, 1, Duration.ofMillis(random.nextInt(500)))
            : new Transfer(from, isBad ? "nobody" : "a" + random.nextInt(ACCOUNTS), 1);
        try {
          (i % 20 == 0 ? bank.callOnce(address + "/" + i, command) : bank.call(command)).join();
          assertThat(isBad).isFalse();
          applied.incrementAndGet();
        } catch (CompletionException e) {
          assertThat(e).cause().isInstanceOf(RaftException.class);
          if (e.getCause() instanceof CommandFailedException) {
            assertThat(isBad).as("%s", e).isTrue();
            failed.incrementAndGet();
          }
        }
      }
    }
  }

  private static long moneyOn(Caller<Ledger> bank) {
    return IntStream.range(0, ACCOUNTS)
        .mapToLong(i -> bank.query(new Balance("a" + i)).join())
        .sum();
  }
}
