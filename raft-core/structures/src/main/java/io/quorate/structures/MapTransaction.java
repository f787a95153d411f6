// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.Objects.requireNonNull;

import io.quorate.model.Bytes;
import io.quorate.structures.request.WriteTerms;
import io.quorate.structures.session.Request;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.Command.Step;
import io.quorate.structures.state.Condition;
import io.quorate.structures.state.Result;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One write over several keys of a {@link ReplicatedMap}. If all conditions hold, all puts and
 * removals happen, and otherwise none:
 *
 * <pre>{@code
 * boolean isMoved = map.transaction().ifUnchanged("old", seen).ifAbsent("new")
 *     .remove("old").put("new", seen.value()).commit();
 * }</pre>
 *
 * <p>Conditions concern the state before the write. A key has at most one condition and one change,
 * or the method throws an {@link IllegalArgumentException}. Beyond 128 keys or 1 MiB of values, it
 * throws a {@link LimitExceededException}. Not safe for use by several threads.
 *
 * <p>Entries with a time to live or an owner vanish one by one if more than 1,000 are due together,
 * so a read can then see some entries of a transaction without the others.
 *
 * @param <V> type of the values
 */
public final class MapTransaction<V> {
  private final Session session;
  private final String map;
  private final WriteTerms terms;
  private final Function<V, Bytes> encoder;
  private final Map<String, Step> steps = new LinkedHashMap<>();
  private long bytes;

  MapTransaction(Session session, String map, WriteTerms terms, Function<V, Bytes> encoder) {
    this.session = session;
    this.map = map;
    this.terms = terms;
    this.encoder = encoder;
  }

  /** Demands that a key still has the expected version, or is absent as expected. */
  public MapTransaction<V> ifUnchanged(String key, Versioned<V> expected) {
    return requireNonNull(expected, "expected").isPresent()
        ? demand(key, Condition.hasVersion(expected.version()))
        : ifAbsent(key);
  }

  /** Demands that a key has no value. */
  public MapTransaction<V> ifAbsent(String key) {
    return demand(key, Condition.ABSENT);
  }

  /** Sets the value of a key, which gets a version of its own. */
  public MapTransaction<V> put(String key, V value) {
    return change(key, encoder.apply(value));
  }

  /** Removes a key if it has a value. */
  public MapTransaction<V> remove(String key) {
    return change(key, null);
  }

  /**
   * Sends the write, and returns whether all conditions have held. Each call is a new request.
   * {@link Structures} describes the failures.
   */
  public boolean commit() {
    return request().await();
  }

  /** Works like {@link #commit}, without blocking. */
  public CompletableFuture<Boolean> commitAsync() {
    return request().async();
  }

  private Request<Boolean> request() {
    return session.command(terms.writeAll(map, List.copyOf(steps.values())), Result::isYes);
  }

  private MapTransaction<V> demand(String key, Condition condition) {
    Step old = stepOf(key);
    if (!old.condition().equals(Condition.ALWAYS)) {
      throw new IllegalArgumentException("a key of a transaction has two conditions");
    }
    steps.put(key, new Step(key, condition, old.writes(), old.value()));
    return this;
  }

  private MapTransaction<V> change(String key, @Nullable Bytes value) {
    Step old = stepOf(key);
    if (old.writes()) {
      throw new IllegalArgumentException("a key of a transaction has two changes");
    }
    Step step = new Step(key, old.condition(), /* writes= */ true, value);
    if (bytes + step.bytes() > Bounds.MAX_VALUE_BYTES) {
      throw new LimitExceededException("the values of a transaction may have 1 MiB together");
    }
    bytes += step.bytes();
    steps.put(key, step);
    return this;
  }

  private Step stepOf(String key) {
    if (steps.size() == Bounds.MAX_STEPS && !steps.containsKey(key)) {
      throw new LimitExceededException("a transaction may have " + Bounds.MAX_STEPS + " keys");
    }
    return steps.getOrDefault(key, new Step(key, Condition.ALWAYS, /* writes= */ false, null));
  }
}
