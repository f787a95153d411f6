// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A service whose calls are random programs. Each runs a seeded series of steps on all kinds of
 * fields, can refuse or throw between any two, and returns all that it has seen.
 */
@SuppressWarnings({
  "JavaUtilDate",
  "JdkObsolete",
  "NonApiType",
  "EnumOrdinal",
  "AssignmentExpression"
})
final class Depot {
  static final TypedService<Depot> SERVICE = TypedService.of(
          Depot::new, Command.class, Question.class)
      .withSetup(Depot::index)
      .withTimers(depot -> depot.alarms.isEmpty() ? null : depot.alarms.firstKey(), Depot::ring);

  static final class Account implements Comparable<Account> {
    String name;
    long cents;
    List<Long> recent = new ArrayList<>();
    Set<String> tags = new HashSet<>();
    Limits limits = new Limits();
    transient String label;

    @Override
    public int compareTo(Account other) {
      return name.compareTo(other.name);
    }

    @Override
    public String toString() {
      return name + cents + recent + tags + limits.most + limits.since.getTime();
    }
  }

  static final class Limits {
    int most;
    Date since = new Date(0);
  }

  record Order(int id, List<String> items, Map<String, Integer> counts) {}

  record Sealed(List<Account> members) {
    Sealed {
      members = List.copyOf(members);
    }
  }

  record Ranking(List<Integer> scores) {
    Ranking {
      Collections.sort(scores);
      if (scores.size() > 4) {
        throw new IllegalStateException("too many scores");
      }
    }
  }

  TreeMap<String, Account> accounts = new TreeMap<>();
  Map<String, Account> closed = new HashMap<>();
  TreeSet<Account> waiting = new TreeSet<>();
  HashMap<Integer, Order> orders = new HashMap<>();
  LinkedHashMap<Integer, Order> urgent = new LinkedHashMap<>();
  List<Order> history = new ArrayList<>();
  Deque<List<Integer>> batches = new ArrayDeque<>();
  PriorityQueue<Long> heap = new PriorityQueue<>();
  ConcurrentHashMap<String, Long> visits = new ConcurrentHashMap<>();
  EnumMap<Color, List<String>> byColor = new EnumMap<>(Color.class);
  Vector<Limits> vector = new Vector<>();
  Optional<List<String>> note = Optional.empty();
  Sealed board = new Sealed(List.of());
  Ranking ranking = new Ranking(new ArrayList<>());
  TreeMap<Instant, Integer> alarms = new TreeMap<>();
  AtomicLong counter = new AtomicLong();
  StringBuilder text = new StringBuilder();
  long[] numbers = new long[3];
  Limits[] slots = new Limits[2];
  Yard yard = new Yard();

  /** The accounts by their balance. */
  transient TreeMap<Long, TreeSet<Account>> byCents = new TreeMap<>();

  transient Map<String, Account> byName;

  sealed interface Command<R> extends TypedCommand<Depot, R> {}

  sealed interface Question<R> extends TypedQuery<Depot, R> {}

  /** The outcomes that a program may have. */
  enum Ending {
    NORMAL,
    REFUSAL,
    EXCEPTION,
    ERROR,

    /**
     * It returns after a step that may be a mistake, or that sets an alarm whose timer may fail.
     */
    RISK
  }

  record Run(long seed, Ending ending) implements Command<String> {
    /** Returns a program that refuses or throws in one case of three. */
    static Run draw(RandomGenerator random) {
      return new Run(random.nextLong(), Ending.values()[Math.max(0, random.nextInt(6) - 3)]);
    }

    /** Returns a program that may also end with an error or a risk. */
    static Run drawAny(RandomGenerator random) {
      int ending = Math.clamp(random.nextInt(10) - 4, 0, Ending.RISK.ordinal());
      return new Run(random.nextLong(), Ending.values()[ending]);
    }

    @Override
    public String apply(Depot depot, CommandContext context) {
      Random random = new Random(seed);
      StringBuilder seen = new StringBuilder();
      for (int left = 1 + random.nextInt(6); left > 0; left--) {
        seen.append(depot.step(random, context.time())).append(';');
      }
      return switch (ending) {
        case NORMAL -> seen.toString();
        case REFUSAL -> throw new RefusedException(seen.toString());
        case EXCEPTION -> throw new IllegalStateException(seen.toString());
        case ERROR -> throw new StackOverflowError();
        case RISK -> {
          if (random.nextInt(12) == 0) {
            depot.alarms.put(context.time().plusMillis(40), -1 - random.nextInt(4));
          } else {
            depot.yard.risk(random);
          }
          yield seen.toString();
        }
      };
    }
  }

  /** Shows everything, and then writes to stored collections and fields. */
  record Look(boolean writes) implements Question<String> {
    @Override
    public String answer(Depot depot) {
      String all = depot.toString();
      if (writes) {
        depot.closed.computeIfAbsent("visitor", name -> new Account());
        depot.accounts.values().forEach(account -> account.recent.add(0L));
        depot.byColor.put(Color.RED, null);
        depot.heap.poll();
        depot.note = Optional.of(List.of("asked"));
        depot.counter.incrementAndGet();
        Arrays.sort(depot.numbers);
        depot.byName.values().forEach(account -> account.limits.since.setTime(++account.cents));
        depot.yard.risk(new Random(all.length()));
      }
      return all;
    }
  }

  void index() {
    byName = new HashMap<>(accounts);
    accounts.values().forEach(this::addToIndex);
    yard.index();
  }

  private void addToIndex(Account account) {
    byCents.computeIfAbsent(account.cents, _ -> new TreeSet<>()).add(account);
    byName.put(account.name, account);
    account.label = "#" + account.name;
  }

  private void removeFromIndex(Account account) {
    byCents.get(account.cents).remove(account);
    byCents.remove(account.cents, Set.of());
    byName.remove(account.name);
  }

  void ring(Instant now) {
    int id = alarms.pollFirstEntry().getValue();
    orders.put(id, new Order(id, List.of("late"), new HashMap<>(Map.of("q", 1, "b", 2))));
    switch (id) {
      case -1 -> throw new RefusedException("a bad record");
      case -2 -> throw new StackOverflowError();
      case -3 -> Arrays.fill(slots, new Limits());
      case -4 -> urgent.values().forEach(order -> order.items.add("overdue"));
      default -> {}
    }
  }

  /** Returns whether a restore would keep these plain objects as they are. */
  @SuppressWarnings("ReferenceEquality")
  boolean isRestorable() {
    return (slots[0] == null || slots[0] != slots[1]) && yard.isRestorable();
  }

  /** Returns the records that lie in several places. */
  @SuppressWarnings("ReferenceEquality")
  List<Object> shared() {
    List<Object> all = Stream.of(
            orders.values(), urgent.values(), history, yard.postings.values(), yard.filed.values())
        .<Object>flatMap(Collection::stream)
        .toList();
    return all.stream()
        .filter(one -> all.stream().filter(other -> other == one).count() > 1)
        .toList();
  }

  private Object step(Random random, Instant now) {
    String name = "" + (char) ('a' + random.nextInt(20));
    int id = random.nextInt(20) * 16;
    // The same object comes from a stored map, or from either index.
    Account account = switch (random.nextInt(3)) {
      case 0 -> accounts.get(name);
      case 1 -> byName.get(name);
      default -> byCents.isEmpty() ? null : byCents.lastEntry().getValue().first();
    };
    int kind = random.nextInt(50);
    if (kind > 32) {
      return yard.step(random);
    } else if (kind > 30) {
      return alarms.values().removeIf(alarm -> alarm < 0);
    } else if (kind < 10) {
      return account == null ? open(name) : change(account, kind, name, id);
    }
    return kind < 18 ? changeOrders(kind, name, id) : changeOthers(kind, name, id, now);
  }

  private Object open(String name) {
    Account account = closed.remove(name);
    if (account == null) {
      account = new Account();
      account.name = name;
    }
    if (accounts.putIfAbsent(name, account) == null) {
      addToIndex(account);
    }
    return accounts.get(name).recent.add(1L);
  }

  private Object change(Account account, int kind, String name, int id) {
    switch (kind) {
      case 0, 1 -> {
        removeFromIndex(account);
        account.cents += id;
        addToIndex(account);
      }
      case 2 -> account.recent.add(0, account.cents);
      case 3 -> account.recent = new ArrayList<>(account.recent.stream().skip(1).toList());
      case 4 -> account.tags.add(name + "x");
      case 5 -> account.tags = new HashSet<>(List.of("q", name, "b" + id));
      case 6 -> account.limits.since.setTime(account.limits.most += id);
      case 7 -> {
        Limits other = slots[id % 32 / 16];
        slots[id % 32 / 16] = account.limits;
        account.limits = other == null ? new Limits() : other;
      }
      default -> {
        removeFromIndex(accounts.remove(account.name));
        return kind == 8 ? closed.put(account.name, account) != null : waiting.add(account);
      }
    }
    return account.label + account.cents + account.recent;
  }

  private Object changeOrders(int kind, String name, int id) {
    Order order = orders.get(id);
    if (order == null) {
      Order fresh = new Order(id, new ArrayList<>(List.of(name)), new HashMap<>());
      return orders.put(id, fresh) == null && fresh.counts.put(name, 1) == null;
    }
    switch (kind) {
      case 10 -> order.items.add(name);
      case 11 -> order.counts.merge(name, 1, Integer::sum);
      case 12 -> urgent.put(id, order);
      case 13 -> history.add(orders.remove(id));
      case 14 -> history.removeIf(each -> each.id == id);
      case 15 -> history.sort(Comparator.comparingInt(Order::id));
      case 16 -> urgent.values().removeIf(each -> each.items.size() > 1);
      default ->
        orders.replace(id, new Order(id, Stream.of(name, "z").toList(), Map.of("q", 1, "b", 1)));
    }
    return order.items;
  }

  private Object changeOthers(int kind, String name, int id, Instant now) {
    return switch (kind) {
      case 18 -> batches.add(new LinkedList<>(List.of(id)));
      case 19 -> batches.isEmpty() || (batches.peekLast().add(id) && batches.poll() != null);
      case 20 -> heap.add((long) id) && heap.add(1L);
      case 21 -> heap.poll();
      case 22 -> id < 64 ? visits.keySet().remove(name) : visits.merge(name, 1L, Long::sum);
      case 23 ->
        byColor
            .computeIfAbsent(Color.values()[id % 32 / 16], _ -> new ArrayList<>())
            .add(name);
      case 24 -> vector.isEmpty() || id < 64 ? vector.add(new Limits()) : vector.get(0).most++;
      case 25 ->
        note.isEmpty() || id < 64
            ? note = Optional.of(new ArrayList<>())
            : note.get().add(name);
      case 26 ->
        counter.addAndGet(numbers[id % 3] += id) + " " + text.append(name).length();
      case 27 -> alarms.put(now.plusMillis(id), id);
      case 30 ->
        ranking = new Ranking(new ArrayList<>(
            Stream.concat(Stream.of(id), ranking.scores.stream().skip(id / 160)).toList()));
      case 28 -> board.members.stream().mapToLong(member -> member.cents++).sum();
      default -> {
        board = new Sealed(Stream.ofNullable(waiting.pollFirst()).toList());
        yield board.members.size();
      }
    };
  }

  @Override
  public String toString() {
    return List.of(
            accounts,
            closed,
            waiting,
            orders,
            urgent,
            history,
            batches,
            heap,
            new TreeMap<>(visits),
            byColor,
            vector.stream().map(each -> each.most).toList(),
            note,
            board,
            ranking,
            alarms,
            counter,
            text,
            Arrays.toString(numbers),
            Stream.of(slots).map(each -> each == null ? -1 : each.most).toList(),
            yard,
            byCents,
            new TreeMap<>(byName))
        .toString();
  }
}
