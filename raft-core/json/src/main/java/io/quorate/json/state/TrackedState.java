// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.JsonSharing;
import io.quorate.json.format.Reflection;
import io.quorate.json.format.StoredJson;
import io.quorate.json.store.Kind;
import io.quorate.json.store.Store;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StrictChecks;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state of a typed service, on which each call is a transaction. A call runs between one of the
 * {@code begin} methods and one of those that end it.
 *
 * @param <S> type of the state
 */
public final class TrackedState<S> {
  private final JsonSharing sharing;
  private final @Nullable Consumer<S> setup;
  private final StrictChecks strict;
  final Places places;
  private final Journal journal;

  /** A second state that the setup has prepared, by which objects from outside are recognized. */
  private final S second;

  private Mirrors mirrors = new Mirrors();
  private S state;

  /**
   * The rules of preview 9 are those of plain Java, so the state then has the JDK's own
   * collections. Nothing reports their changes, and so each call saves the whole state.
   */
  Rules rules = Rules.CURRENT;

  /** Whether commands and timers cannot be taken back, so that a replay need not save the state. */
  public boolean skipsSaving;

  /** Number of timers so far that have stored what a command may not. */
  long faults;

  /**
   * Creates a state that needs {@link #load} next.
   *
   * @param second an empty state that nothing else uses
   */
  public TrackedState(
      StoredJson<S> json,
      JsonSharing sharing,
      @Nullable Consumer<S> setup,
      S second,
      StrictChecks strict) {
    this.strict = strict;
    this.sharing = sharing;
    this.setup = setup;
    this.second = second;
    state = second;
    places = new Places(json.declared(), new Outsiders(second.getClass()), strict);
    journal = places.journal;
    if (setup != null) {
      places.outsiders.addCapturedBy(setup);
      setup.accept(second);
    }
  }

  /** Returns the object that the application sees. */
  public S get() {
    return state;
  }

  /** Lets go of the state, so that the heap need not hold it beside the next one. */
  public void drop() {
    journal.frozen.forEach(Frozen::close);
    places.canFreeze = true;
    state = second;
    mirrors = new Mirrors();
    journal.twins = new Twins(journal.frozen);
    journal.parents = null;
  }

  /**
   * Continues with a state that has just been read, and runs the setup.
   *
   * @param digest hashes the stored fields
   * @return whether the setup has left the stored fields as they were
   */
  public boolean load(S restored, Rules rules, ToLongFunction<S> digest) {
    drop();
    this.rules = rules;
    // What the setup takes from the state must be the tracked collections already.
    state = restored;
    adoptAll((plain, tracked) -> true);
    if (setup == null) {
      return true;
    }
    long before = digest.applyAsLong(state);
    setup.accept(state);
    return digest.applyAsLong(state) == before && !adoptAll(mirrors::add);
  }

  /**
   * Converts the collections of the whole state, and returns whether a stored one was among them.
   */
  @SuppressWarnings("unchecked")
  private boolean adoptAll(BiPredicate<Object, Object> onTransientField) {
    places.outsiders.addCommon(second, state);
    if (rules == Rules.PREVIEW_9) {
      places.canFreeze = false;
      return false;
    }
    Pins pins = new Pins(places, _ -> false);
    pins.scan(places.root, state, 0);
    Adoption adoption = new Adoption(places, pins, null);
    adoption.onTransientField = onTransientField;
    state = (S) requireNonNull(adoption.adopt(places.root, state, 0));
    adoption.finish();
    return adoption.hasConvertedStored;
  }

  /** Freezes the state between two calls. */
  Frozen<S> freeze() {
    Frozen<S> frozen = new Frozen<>(places, state);
    journal.frozen.add(frozen);
    return frozen;
  }

  /** Begins a command or a call of a timer. */
  public void begin() {
    if (journal.parents == null
        && places.hasIndexes
        && (places.hasMutableKeys || places.hasCheckedParts)
        && isStrict()) {
      journal.parents = new Parents(places.root, state);
    }
    if (!skipsSaving) {
      journal.begin(Journal.Phase.COMMAND, state);
    }
  }

  private boolean isStrict() {
    return rules == Rules.CURRENT && strict.isOn();
  }

  /** Notes that the application's code has returned, so that what is read now needs no saving. */
  public void close() {
    journal.close();
  }

  /** Takes a call back. */
  public void rollBack() {
    journal.rollBack();
  }

  /**
   * Takes back a command that has refused.
   *
   * @throws IllegalStateException if a strict check finds that plain Java objects might not have
   *     led to the refusal. The call then needs {@link #rollBack}.
   */
  public void refuse() {
    journal.close();
    if (isStrict()) {
      check(() -> journal.twins.hasAny() ? new TwinChanges(journal).faultOfReads() : null);
      check(() -> StrictCheck.faultOfHashes(places, state, _ -> false));
    }
    journal.rollBack();
  }

  /** A check calls the application's code, whose exception must not fail a replay either. */
  private void check(Supplier<@Nullable String> check) {
    try {
      String fault = journal.faultOfLoop != null ? journal.faultOfLoop : check.get();
      if (fault != null) {
        throw new IllegalStateException("a strict check fails for " + fault);
      }
    } catch (RuntimeException e) {
      throw strict.fail(e);
    }
  }

  /**
   * Ends a command under the current rules.
   *
   * @throws IllegalStateException if a snapshot would refuse what the command has stored, or if a
   *     strict check fails. The call then needs {@link #rollBack}.
   */
  public void commit() {
    prepare().keep();
    end();
  }

  /** Does all of {@link #commit} that can throw. The call can still be taken back. */
  public void prepareCommit() {
    var _ = prepare();
  }

  private Commit prepare() {
    journal.close();
    Commit commit = new Commit(places, state, sharing);
    String fault = commit.fault();
    if (fault != null) {
      throw new IllegalStateException("a restore would change " + fault);
    } else if (isStrict()) {
      check(commit::strictFault);
    }
    commit.adopt();
    return commit;
  }

  /**
   * Ends a timer, or a command under the rules of preview 9.
   *
   * @throws RuntimeException only with strict checks, if a command would fail. The call then needs
   *     {@link #rollBack}.
   */
  public void keep() {
    journal.close();
    if (rules == Rules.PREVIEW_9) {
      end();
      return;
    } else if (isStrict()) {
      try {
        commit();
        return;
      } catch (RuntimeException e) {
        throw strict.fail(e);
      }
    }
    try {
      Commit commit = new Commit(places, state, sharing);
      if (commit.fault() != null) {
        faults++;
      }
      commit.adopt();
      commit.keep();
    } catch (RuntimeException _) {
      // The application's code has rejected a conversion. What stays plain is saved whole.
      places.canFreeze = false;
    }
    end();
  }

  /** Returns whether the present call has changed the stored state so far. */
  public boolean hasChanged() {
    return Progress.hasChanged(journal);
  }

  /** See {@link Progress#effort}. */
  public long effort() {
    return Progress.effort(journal);
  }

  private void end() {
    mirrors.update(journal.written);
    journal.end();
  }

  /** Begins a query. */
  public void beginQuery() {
    journal.begin(Journal.Phase.QUERY, state);
  }

  /**
   * Ends a query. If it may have changed anything stored, it is taken back whole, because a cache
   * could show that change. Otherwise what it has written to transient fields stays.
   */
  @SuppressWarnings("ReferenceEquality")
  public void endQuery() {
    journal.close();
    boolean hasWritten = !journal.written.isEmpty();
    for (Journal.Saved saved : journal.saved) {
      if (saved.hasChanged()) {
        hasWritten = true;
        // An index can lead to an array or a date, whose class tells nothing about its place.
        if (!saved.form().place.isStored() && places.mayBeStored(saved.object())) {
          journal.rollBack();
          return;
        }
      }
    }
    if (hasWritten && Progress.hasChanged(journal)) {
      journal.rollBack();
      return;
    } else if (hasWritten && rules == Rules.CURRENT && places.hasTransients()) {
      places.hasIndexes = true;
      if (!journal.saved.isEmpty() && journal.saved.getFirst().object() == state) {
        trackNewCaches(journal.saved.getFirst());
      }
    }
    end();
  }

  /**
   * Tracks a table that a query has put into a field of the state, where each command would save
   * it.
   */
  @SuppressWarnings("ReferenceEquality")
  private void trackNewCaches(Journal.Saved root) {
    Shape shape = root.form().shape;
    for (int i = 0; i < shape.fields.length; i++) {
      Object now =
          root.form().placeOf(i).isStored() ? null : Reflection.read(shape.fields[i], state);
      Kind kind = now == null || now == root.parts()[i] || places.outsiders.contains(now)
          ? null
          : Kind.of(now.getClass());
      if (now != null && kind != null && kind.isTable()) {
        Store store = Store.of(kind, now, null);
        Object shell = store.newShell();
        store.setOwner(places.transients.formOf(shell));
        shape.writeField(state, i, shell);
      }
    }
  }
}
