// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

final class Ledger {
  static final TypedService<Ledger> SERVICE = TypedService.of(
          Ledger::new, Command.class, Question.class)
      .withTimers(Ledger::nextExpiry, Ledger::expire)
      .withIdempotencyKeys(Duration.ofHours(1))
      .withRemoteClients();

  TreeMap<String, Long> accounts = new TreeMap<>();
  TreeMap<Instant, List<Held>> holds = new TreeMap<>();

  record Held(String account, long cents) {}

  record Moved(long fromCents, long toCents) {}

  sealed interface Command<R> extends TypedCommand<Ledger, R> {}

  sealed interface Question<R> extends TypedQuery<Ledger, R> {}

  record Open(String account, long cents) implements Command<Boolean> {
    @Override
    public Boolean apply(Ledger ledger, CommandContext context) {
      return ledger.accounts.putIfAbsent(account, cents) == null;
    }
  }

  record Transfer(String from, String to, long cents) implements Command<Moved> {
    @Override
    public Moved apply(Ledger ledger, CommandContext context) {
      ledger.requireFunds(from, cents);
      ledger.balance(to);
      return new Moved(ledger.add(from, -cents), ledger.add(to, cents));
    }
  }

  record Hold(String account, long cents, Duration time) implements Command<Instant> {
    @Override
    public Instant apply(Ledger ledger, CommandContext context) {
      ledger.requireFunds(account, cents);
      Instant until = context.time().plus(time);
      ledger.add(account, -cents);
      ledger.holds.computeIfAbsent(until, _ -> new ArrayList<>()).add(new Held(account, cents));
      return until;
    }
  }

  record Balance(String account) implements Question<Long> {
    @Override
    public Long answer(Ledger ledger) {
      return ledger.balance(account);
    }
  }

  record AtLeast(String account, long cents) implements Question<Optional<Long>> {
    @Override
    public Optional<Long> answer(Ledger ledger) {
      return Optional.of(ledger.balance(account)).filter(balance -> balance >= cents);
    }
  }

  long balance(String account) {
    Long cents = accounts.get(account);
    if (cents == null) {
      throw new RefusedException("no such account");
    }
    return cents;
  }

  void requireFunds(String account, long cents) {
    if (cents <= 0 || cents > balance(account)) {
      throw new RefusedException(cents <= 0 ? "no amount" : "not enough money");
    }
  }

  long add(String account, long cents) {
    return accounts.merge(account, cents, Long::sum);
  }

  @Nullable
  Instant nextExpiry() {
    return holds.isEmpty() ? null : holds.firstKey();
  }

  void expire(Instant now) {
    var due = holds.headMap(now, true);
    due.values().forEach(all -> all.forEach(held -> add(held.account(), held.cents())));
    due.clear();
  }
}
