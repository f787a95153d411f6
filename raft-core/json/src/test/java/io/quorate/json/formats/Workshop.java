// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import io.quorate.json.CommandContext;
import io.quorate.json.OmitIfUnused;
import io.quorate.json.RefusedException;
import io.quorate.json.Since;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A careless typed service, whose state depends on the rules by which a release applies a command.
 * Stored data has its names and its results, so never change them.
 */
final class Workshop {
  static final TypedService<Workshop> SERVICE = TypedService.of(
          Workshop::new, Command.class, Question.class)
      .withTimers(Workshop::nextEnd, Workshop::endOneLoan)
      .withIdempotencyKeys(Duration.ofDays(3650));

  final HashMap<String, Long> accounts = new HashMap<>();
  final TreeMap<String, Set<String>> teams = new TreeMap<>();
  final HashSet<String> skills = new HashSet<>();
  final LinkedHashMap<String, Order> ordersById = new LinkedHashMap<>();
  final TreeMap<String, Order> ordersByCustomer = new TreeMap<>();
  final ArrayList<Loan> loans = new ArrayList<>();
  List<String> ranking = new ArrayList<>();

  /** What the commands and the timer have seen. */
  final ArrayList<String> journal = new ArrayList<>();

  @Since(2)
  Integer quota;

  @Since(2)
  Boolean isOpen;

  @Since(2)
  ArrayList<String> bans = new ArrayList<>();

  @OmitIfUnused
  int strikes;

  record Order(
      String id,
      String customer,
      List<String> items,
      @Since(2) int discount,
      @OmitIfUnused boolean isUrgent) {}

  record Loan(String tool, Instant until) {}

  record Limits(
      @Since(2) Integer quota,
      @Since(2) Boolean isOpen,
      @OmitIfUnused int strikes) {}

  sealed interface Command<R> extends TypedCommand<Workshop, R> {}

  sealed interface Question<R> extends TypedQuery<Workshop, R> {}

  record Deposit(String account, long cents) implements Command<Long> {
    @Override
    public Long apply(Workshop shop, CommandContext context) {
      return shop.accounts.merge(account, cents, Long::sum);
    }
  }

  /** Debits the sender before it refuses an unknown receiver. */
  record Transfer(String from, String to, long cents) implements Command<Long> {
    @Override
    public Long apply(Workshop shop, CommandContext context) {
      shop.accounts.merge(from, -cents, Long::sum);
      if (!shop.accounts.containsKey(to)) {
        throw new RefusedException("no account " + to);
      }
      return shop.accounts.merge(to, cents, Long::sum);
    }
  }

  /** Pays the first accounts before it throws for an unknown one. */
  record Payroll(List<String> accounts, long cents) implements Command<Void> {
    @Override
    public Void apply(Workshop shop, CommandContext context) {
      accounts.forEach(account -> shop.accounts.put(account, shop.accounts.get(account) + cents));
      return null;
    }
  }

  record Hire(String team, List<String> workers) implements Command<Boolean> {
    @Override
    public Boolean apply(Workshop shop, CommandContext context) {
      return shop.teams.computeIfAbsent(team, any -> new HashSet<>()).addAll(workers);
    }
  }

  /** Depends on the order of a {@code HashSet} and of a {@code HashMap}. */
  record AssignAny(String team) implements Command<String> {
    @Override
    public String apply(Workshop shop, CommandContext context) {
      String worker = shop.teams.get(team).iterator().next();
      shop.teams.get(team).remove(worker);
      shop.journal.add(
          worker + " works for " + shop.accounts.keySet().iterator().next());
      return worker;
    }
  }

  /** Depends on the order in which its set arrives. */
  record Train(Set<String> skills) implements Command<Boolean> {
    @Override
    public Boolean apply(Workshop shop, CommandContext context) {
      shop.journal.add("trained " + skills);
      return shop.skills.addAll(skills);
    }
  }

  /** Keeps one record in two maps. */
  record Place(Order order) implements Command<Order> {
    @Override
    public Order apply(Workshop shop, CommandContext context) {
      shop.ordersById.put(order.id(), order);
      shop.ordersByCustomer.put(order.customer(), order);
      return order;
    }
  }

  /** Changes a shared record through one of its two maps. */
  record AddItem(String id, String item) implements Command<Boolean> {
    @Override
    public Boolean apply(Workshop shop, CommandContext context) {
      return shop.ordersById.get(id).items().add(item);
    }
  }

  /** Stores an unmodifiable list. */
  record Rank() implements Command<List<String>> {
    @Override
    public List<String> apply(Workshop shop, CommandContext context) {
      shop.ranking = shop.ordersById.keySet().stream().toList();
      return shop.ranking;
    }
  }

  record RankLast(String id) implements Command<Boolean> {
    @Override
    public Boolean apply(Workshop shop, CommandContext context) {
      return shop.ranking.add(id);
    }
  }

  /** Changes the state, and has a result that JSON cannot carry. */
  record Audit() implements Command<Map<String, Integer>> {
    @Override
    public Map<String, Integer> apply(Workshop shop, CommandContext context) {
      shop.journal.add("audited");
      return Collections.singletonMap(null, shop.accounts.size());
    }
  }

  /** Notes which of its marked fields have arrived. */
  record Configure(
      @Since(2) Integer limit,
      @Since(2) Boolean isStrict,
      @Since(2) List<String> admins,
      @Since(2) String note,
      @Since(2) int fee,
      @Since(2) Optional<Integer> bonus,
      @OmitIfUnused Integer retries,
      @OmitIfUnused Boolean isQuiet,
      @OmitIfUnused List<String> tags)
      implements Command<Void> {
    @Override
    public Void apply(Workshop shop, CommandContext context) {
      shop.journal.add("version " + context.version() + " has " + this);
      return null;
    }
  }

  /** Leaves 0, false and an empty list in the marked fields of the state if its quota is 0. */
  @Since(2)
  record SetQuota(int quota) implements Command<Limits> {
    @Override
    public Limits apply(Workshop shop, CommandContext context) {
      shop.quota = quota;
      shop.isOpen = quota > 0;
      shop.bans = new ArrayList<>(Collections.nCopies(quota, "eve"));
      shop.strikes = quota;
      return new Limits(shop.quota, shop.isOpen, shop.strikes);
    }
  }

  /** Gives all its loans the same deadline. */
  record Lend(List<String> tools, Duration time) implements Command<Instant> {
    @Override
    public Instant apply(Workshop shop, CommandContext context) {
      Instant until = context.time().plus(time);
      tools.forEach(tool -> shop.loans.add(new Loan(tool, until)));
      return until;
    }
  }

  /** Notes how many loans the timer has left due. */
  record CountOverdue() implements Command<Long> {
    @Override
    public Long apply(Workshop shop, CommandContext context) {
      long overdue = shop.loans.stream()
          .filter(loan -> !loan.until().isAfter(context.time()))
          .count();
      shop.journal.add(overdue + " overdue");
      return overdue;
    }
  }

  record IsReturned(String tool) implements Question<Optional<String>> {
    @Override
    public Optional<String> answer(Workshop shop) {
      return Optional.of("returned " + tool).filter(shop.journal::contains);
    }
  }

  /** Sorts the hash tables, whose order no snapshot keeps. The journal shows that order. */
  record Content() implements Question<List<String>> {
    @Override
    public List<String> answer(Workshop shop) {
      List<String> lines = new ArrayList<>(shop.journal);
      lines.add("accounts " + new TreeMap<>(shop.accounts));
      shop.teams.forEach((name, team) -> lines.add(name + " has " + new TreeSet<>(team)));
      lines.add("skills " + new TreeSet<>(shop.skills));
      lines.add("orders " + shop.ordersById.values());
      shop.ordersByCustomer.forEach((name, order) -> lines.add(name + " gets " + order.items()));
      lines.add("ranking " + shop.ranking);
      lines.add("loans " + shop.loans);
      lines.add(new Limits(shop.quota, shop.isOpen, shop.strikes) + " bans " + shop.bans);
      return lines;
    }
  }

  Instant nextEnd() {
    return loans.stream().map(Loan::until).min(Instant::compareTo).orElse(null);
  }

  /** Leaves the other loans with the same deadline due. */
  void endOneLoan(Instant now) {
    loans.stream().filter(loan -> !loan.until().isAfter(now)).findFirst().ifPresent(loan -> {
      loans.remove(loan);
      journal.add("returned " + loan.tool());
    });
  }
}
