// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

import io.quorate.StateMachine;
import io.quorate.json.format.Measure;
import io.quorate.json.format.StoredJson;
import io.quorate.json.format.StoredState;
import io.quorate.runtime.hook.MeasuredState;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A state machine whose whole state is one object, which it stores in snapshots with the
 * {@link JsonCodec}. Commands wait while the state is encoded, so this fits a state of some
 * megabytes.
 *
 * <pre>{@code
 * class Visits extends JsonStateMachine<Visits.State, String, Long> {
 *   record State(TreeMap<String, Long> counts) {}
 *
 *   Visits() {
 *     super(new State(new TreeMap<>()));
 *   }
 *
 *   public Long apply(Entry<String> page) {
 *     return state().counts().merge(page.command(), 1L, Long::sum);
 *   }
 * }
 * }</pre>
 *
 * <p>Guide: {@code docs/use/json.md}.
 *
 * <h2>Rules for the state</h2>
 *
 * JSON keeps neither the identity of objects nor comparators. So never change an object that occurs
 * twice in the state (see {@link JsonSharing}), and sort collections by their natural order. A
 * restore creates the declared types, so declare a {@code TreeSet} as such, and no value as
 * {@code Object}. A snapshot fails, and names the field, if a restore would give another state. The
 * server then keeps its log.
 *
 * <h2>States that a snapshot refuses</h2>
 *
 * A snapshot fails in these cases:
 *
 * <ul>
 *   <li>The state has a collection that behaves unlike its declared type: a {@code TreeSet} or an
 *       {@code EnumSet} as {@code Set}, a {@code HashSet} as {@code Collection}, a
 *       {@code LinkedHashMap} as {@code HashMap}, a subclass of your own. Declare the exact class.
 *   <li>The state has a comparator, an access order, a capacity, or a field in a subclass of a
 *       collection. Use the natural order or the order of insertion, and keep limits in
 *       {@code apply}.
 *   <li>The state has a mutable object or collection that occurs twice outside shared values, also
 *       behind {@code Collections.unmodifiableList}; a view such as {@code keySet()}; a cycle.
 *       Store it once and refer to it by a key.
 *   <li>The state has an object that keeps its content in {@code transient} fields beside a
 *       {@code writeObject} that does more than call {@code defaultWriteObject}, such as a multimap
 *       of Guava. Use plain collections.
 *   <li>The state has a subclass of the declared class, or a {@code Long} or a record as
 *       {@code Object}. Declare the exact class or a sealed interface.
 *   <li>The state has a value that comes back changed: by a serializer, by a constructor, a
 *       {@code java.sql.Timestamp} with microseconds, or an {@code Optional} that is null. Use a
 *       supported type, or make the field {@code transient}.
 * </ul>
 *
 * <h2>Corner cases</h2>
 *
 * The JDK's plain and unmodifiable collections are accepted. So is Kotlin's {@code ArrayDeque}, but
 * only {@code java.util.ArrayDeque} has a digest. The check does not notice these differences:
 *
 * <ul>
 *   <li>An unmodifiable collection comes back modifiable, and a {@code HashMap} or a
 *       {@code HashSet} in another order.
 *   <li>A synchronized collection comes back as a plain one, already at the start.
 *   <li>A {@code transient} or {@code static} field is not restored.
 *   <li>A plain {@code new Object()} comes back as an empty map, which can still serve as a lock.
 *       Declare any other lock {@code transient}.
 *   <li>A {@code byte[]} or a {@code Date} that occurs twice comes back as two, so never change
 *       one.
 *   <li>A view that has the class of a plain collection, such as a {@code headSet} of a
 *       {@code TreeSet}, comes back as a copy.
 * </ul>
 *
 * <p>A state machine starts with a restored copy of its empty state, so the constructor throws if
 * that copy would differ.
 *
 * <p>The starter's server for development, {@code TestCluster} and {@code Simulation} try a
 * snapshot after each command. If the state is large and there are many commands, these tools check
 * only after some of the commands. The two test tools do not check at all if your class overrides
 * {@code snapshot}.
 *
 * <p>Taking a snapshot needs several times the heap of the state, because the server keeps the JSON
 * and reads it back.
 *
 * @param <S> type of the state
 * @param <C> type of the commands
 * @param <R> type of the results
 * @implNote A restore of more than 1 MiB drops the old state first, and reads the JSON as a stream.
 */
@SuppressWarnings("exports") // Only the library asks for the size.
public abstract class JsonStateMachine<S, C, R> extends MeasuredState
    implements StateMachine<C, R> {
  private final StoredState<S> stored;

  /** Whether the subclass writes the snapshots, so that nothing checks what a restore gives. */
  private final boolean hasOwnSnapshots = Stream.of(getClass().getMethods())
      .anyMatch(method -> method.getName().equals("snapshot")
          && method.getDeclaringClass() != JsonStateMachine.class
          && method.getDeclaringClass() != StateMachine.class);

  /** The test tools find this field by its name, and compare no other field of this class. */
  private S state;

  /**
   * Begins with a copy of the state of an empty log, and with {@link JsonSharing#WARN}.
   *
   * @throws IllegalArgumentException if the subclass does not name the type of the state, or if
   *     JSON cannot restore this state
   */
  protected JsonStateMachine(S empty) {
    this(empty, JsonSharing.WARN);
  }

  /**
   * Begins with a copy of the state of an empty log.
   *
   * @param sharing what a snapshot does if an object occurs twice in the state
   * @throws IllegalArgumentException if the subclass does not name the type of the state, or if
   *     JSON cannot restore this state
   */
  protected JsonStateMachine(S empty, JsonSharing sharing) {
    requireNonNull(sharing, "sharing");
    Class<?> machine = getClass();
    StoredJson<S> json = new StoredJson<>(types -> types
        .constructType(machine)
        .findSuperType(JsonStateMachine.class)
        .containedTypeOrUnknown(0));
    stored = new StoredState<>(json, empty, sharing, machine);
    List<String> problems = new ArrayList<>();
    S copy = stored.start(problems::add);
    if (copy == null || !problems.isEmpty()) {
      throw new IllegalArgumentException(
          ServiceFormat.list("JSON cannot restore " + json.type().toCanonical() + ":", problems));
    }
    state = copy;
  }

  /** Returns the state. Keep no reference to it or its parts, because a restore replaces it. */
  protected S state() {
    return state;
  }

  /**
   * Returns {@link #digestOfState}. A state has no digest by default if its restored copy could
   * have another one: if it contains Kotlin's {@code ArrayDeque}, or if your class overrides
   * {@code snapshot}.
   */
  @Override
  public long digest() {
    try {
      Measure measure = hasOwnSnapshots ? null : measure(/* isRequired= */ false);
      return measure == null || measure.hasKotlinDeque() ? NO_DIGEST : measure.digest();
    } catch (IllegalStateException _) {
      return NO_DIGEST; // The snapshot fails too, and names the field.
    }
  }

  private Measure measure(boolean isRequired) {
    Measure measure = stored.measure(state, isRequired);
    measure.withWholeCheck(0).reportFor(this);
    return measure;
  }

  /**
   * Returns a hash of all values in the state, which your own {@link #digest} may combine with
   * others.
   *
   * <p>The hash ignores the order of sets and maps, and fields that are null, 0, false or empty. So
   * a release with a new field has the old digest until it uses the field. A server visits the
   * whole state once for each second in which it applies commands, or every 30 seconds from 4 MB of
   * JSON, and up to 64 further times to check a replay.
   *
   * <p>The hash also ignores the order of fields, and of the elements in a field that is declared
   * as {@code Collection}. It does not tell null from 0 or from empty.
   */
  protected long digestOfState() {
    return measure(/* isRequired= */ true).digest();
  }

  @Override
  public Capture snapshot() {
    return stored.capture(state, this);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    state = stored.restore(in, null, empty -> state = empty);
  }
}
