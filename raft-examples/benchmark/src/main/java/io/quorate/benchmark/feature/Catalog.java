// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.json.CommandContext;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The typed service of all rows: stored values, and a version whose changes others follow. */
final class Catalog {
  static final Duration KEEP_KEYS = Duration.ofSeconds(5);
  static final int MAX_KEYS = 1_000_000;

  static final TypedService<Catalog> SERVICE = TypedService.of(
          Catalog::new, Command.class, Question.class)
      .withEvents(Published.class)
      .withTimedWork(catalog -> catalog.due, Catalog::onTime)
      .withIdempotencyKeys(KEEP_KEYS, MAX_KEYS)
      .withRemoteClients();

  TreeMap<Integer, Value> values = new TreeMap<>();
  long version;
  long scheduled;

  @Nullable
  Instant due;

  sealed interface Value {}

  record Text(String text) implements Value {}

  record Order(Instant time, BigDecimal price, List<List<String>> lines) implements Value {}

  record Published(long version) {}

  sealed interface Command<R> extends TypedCommand<Catalog, R> {}

  sealed interface Question<R> extends TypedQuery<Catalog, R> {}

  /** Stores a value under so many keys. */
  record Put(int key, int count, Value value) implements Command<Integer> {
    @Override
    public Integer apply(Catalog catalog, CommandContext context) {
      for (int i = 0; i < count; i++) {
        catalog.values.put(key + i, value);
      }
      return catalog.values.size();
    }
  }

  record Publish(long version) implements Command<Long> {
    @Override
    public Long apply(Catalog catalog, CommandContext context) {
      catalog.version = version;
      context.emit(new Published(version));
      return context.index();
    }
  }

  /** Lets the timer publish a version after a millisecond. */
  record Schedule(long version) implements Command<Long> {
    @Override
    public Long apply(Catalog catalog, CommandContext context) {
      catalog.scheduled = version;
      catalog.due = context.time().plusMillis(1);
      return context.index();
    }
  }

  record Get(int key) implements Question<Value> {
    @Override
    public Value answer(Catalog catalog) {
      return Objects.requireNonNull(catalog.values.get(key));
    }
  }

  record VersionAbove(long known) implements Question<Optional<Long>> {
    @Override
    public Optional<Long> answer(Catalog catalog) {
      return Optional.of(catalog.version).filter(version -> version > known);
    }
  }

  private void onTime(CommandContext context) {
    due = null;
    version = scheduled;
    context.emit(new Published(version));
  }
}
