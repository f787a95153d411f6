// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.Since;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The third release of a correct typed service, written against preview 8. Stored data has its
 * names and its results, so never change them.
 */
final class Stock {
  static final TypedService<Stock> SERVICE = TypedService.of(
          Stock::new, Command.class, Question.class)
      .withTimers(Stock::nextExpiry, Stock::expire)
      .withIdempotencyKeys(Duration.ofDays(3650));

  final TreeMap<String, Long> counts = new TreeMap<>();
  final TreeMap<Long, Reservation> reservations = new TreeMap<>();
  final ArrayList<Event> history = new ArrayList<>();

  @Since(2)
  TreeMap<String, BigDecimal> prices = new TreeMap<>();

  @Since(3)
  long discarded;

  enum Speed {
    NORMAL,
    @Since(2)
    EXPRESS
  }

  record Reservation(String item, long count, Instant until, Speed speed) {}

  sealed interface Event {}

  record Delivered(
      long index, Instant time, int version, @Since(2) String supplier) implements Event {}

  record Expired(long reservation) implements Event {}

  record Receipt(long reservation, Instant until, @Since(2) Optional<BigDecimal> price) {}

  sealed interface Command<R> extends TypedCommand<Stock, R> {}

  sealed interface Question<R> extends TypedQuery<Stock, R> {}

  record Deliver(String item, long count, @Since(2) String supplier) implements Command<Long> {
    @Override
    public Long apply(Stock stock, CommandContext context) {
      long sum = Math.addExact(stock.counts.getOrDefault(item, 0L), count);
      stock.counts.put(item, sum);
      stock.history.add(
          new Delivered(context.index(), context.time(), context.version(), supplier));
      return sum;
    }
  }

  record Reserve(String item, long count, Duration time, Speed speed) implements Command<Receipt> {
    @Override
    public Receipt apply(Stock stock, CommandContext context) {
      if (stock.counts.getOrDefault(item, 0L) < count) {
        throw new RefusedException("too few of " + item);
      }
      Instant until = context.time().plus(time);
      stock.counts.merge(item, -count, Long::sum);
      stock.reservations.put(context.index(), new Reservation(item, count, until, speed));
      return new Receipt(context.index(), until, Optional.ofNullable(stock.prices.get(item)));
    }
  }

  @Since(2)
  record SetPrice(String item, BigDecimal price) implements Command<Void> {
    @Override
    public Void apply(Stock stock, CommandContext context) {
      stock.prices.put(item, price);
      return null;
    }
  }

  @Since(3)
  record Discard(String item) implements Command<Long> {
    @Override
    public Long apply(Stock stock, CommandContext context) {
      Long count = stock.counts.remove(item);
      stock.discarded += count == null ? 0 : count;
      return stock.discarded;
    }
  }

  record Content() implements Question<List<String>> {
    @Override
    public List<String> answer(Stock stock) {
      return List.of(
          "counts " + stock.counts,
          "reservations " + stock.reservations,
          "history " + stock.history,
          "prices " + stock.prices,
          "discarded " + stock.discarded);
    }
  }

  record HasExpired(long reservation) implements Question<Optional<Expired>> {
    @Override
    public Optional<Expired> answer(Stock stock) {
      return Optional.of(new Expired(reservation)).filter(stock.history::contains);
    }
  }

  Instant nextExpiry() {
    return reservations.values().stream()
        .map(Reservation::until)
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  void expire(Instant now) {
    for (long id : List.copyOf(reservations.keySet())) {
      if (!reservations.get(id).until().isAfter(now)) {
        Reservation due = reservations.remove(id);
        counts.merge(due.item(), due.count(), Long::sum);
        history.add(new Expired(id));
      }
    }
  }
}
