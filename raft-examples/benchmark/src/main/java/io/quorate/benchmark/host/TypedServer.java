// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.json.Caller;
import io.quorate.json.CommandContext;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import io.quorate.model.RaftRole;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** A server of a small ledger with typed commands and the default settings. Server 0 leads. */
final class TypedServer implements Target {
  private static final int ACCOUNTS = 1000;

  static final class Ledger {
    final Map<String, Long> balances = new HashMap<>();
  }

  record Balances(long from, long to) {}

  sealed interface Command<R> extends TypedCommand<Ledger, R> {}

  record Transfer(String from, String to, long cents) implements Command<Balances> {
    @Override
    public Balances apply(Ledger ledger, CommandContext context) {
      return new Balances(
          ledger.balances.merge(from, -cents, Long::sum),
          ledger.balances.merge(to, cents, Long::sum));
    }
  }

  sealed interface Query<R> extends TypedQuery<Ledger, R> {}

  record Balance(String account) implements Query<Long> {
    @Override
    public Long answer(Ledger ledger) {
      return ledger.balances.getOrDefault(account, 0L);
    }
  }

  private final int number;
  private final RaftNode<?, ?> node;
  private final Caller<Ledger> ledger;
  private final ReadConsistency consistency;

  TypedServer(HostSettings settings, int number) throws IOException {
    var machine = TypedService.of(Ledger::new, Command.class, Query.class).newStateMachine();
    boolean hasLease = settings.scenario() == Scenario.LEASE_READS;
    var started = machine
        .nodeBuilder()
        .config(RaftConfig.builder().leaseReads(hasLease).build())
        .transport(QuorateServer.transport(settings, number))
        .seeds(QuorateServer.seeds(settings))
        .dataDirectory(settings.directory(number))
        .start();
    this.number = number;
    this.consistency = hasLease ? ReadConsistency.LEASE : ReadConsistency.LINEARIZABLE;
    this.node = started;
    this.ledger = machine.caller(started);
  }

  /** Also asks for the leadership, if this server should lead. */
  @Override
  public boolean isReady() {
    if (number == 0 && !takesLoad()) {
      node.transferLeadership(node.id()).exceptionally(failure -> null).join();
      return false;
    }
    return takesLoad() == (number == 0);
  }

  @Override
  public boolean takesLoad() {
    return node.status().role() == RaftRole.LEADER;
  }

  /** Sends a transfer between two random accounts instead of the bytes. */
  @Override
  public CompletableFuture<?> send(byte[] command) {
    return ledger.call(new Transfer(anyAccount(), anyAccount(), 5));
  }

  @Override
  public CompletableFuture<?> read() {
    return ledger.query(new Balance(anyAccount()), consistency);
  }

  static String anyAccount() {
    return "account-" + ThreadLocalRandom.current().nextInt(ACCOUNTS);
  }

  @Override
  public long syncs() {
    return node.metrics().syncs().total().count();
  }
}
