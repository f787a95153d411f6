// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.testing.state.FieldComparison.Difference;
import java.lang.reflect.Field;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The judge of whether two state machines are equal. A digest is the application's own definition
 * of its state, so the fields decide only if there is none. They may contain a cache that depends
 * on its history.
 */
final class StateComparison {
  private final Class<?> application;
  private final FieldComparison fields;
  private final Set<String> notes = new LinkedHashSet<>();

  /** Some states have the digest 0, so one answer does not show that there is no digest. */
  private boolean hasDigest;

  StateComparison(Class<?> application) {
    this.application = application;
    this.fields = new FieldComparison(application);
  }

  static boolean isOnDisk(StateMachine<?, ?> machine) {
    return machine instanceof DurableStateMachine
        || machine.lastApplied() != StateMachine.NOT_DURABLE;
  }

  void lookForDigest(StateMachine<?, ?> machine) {
    hasDigest |= machine.digest() != StateMachine.NO_DIGEST;
  }

  /** Leaves out the fields in which two new state machines differ, such as a name or a path. */
  void calibrate(StateMachine<?, ?> one, StateMachine<?, ?> other) {
    Optional<Field> field = differingField(one, other).map(Difference::field);
    if (field.isPresent()) {
      leaveOut(field.get(), "differs already between two new state machines");
      calibrate(one, other);
    }
  }

  /** Returns a comparison of fields that leaves out the same ones so far. */
  FieldComparison copyOfFields() {
    FieldComparison copy = new FieldComparison(application);
    fields.ignored().forEach(copy::ignore);
    return copy;
  }

  Optional<Difference> differingField(StateMachine<?, ?> one, StateMachine<?, ?> other) {
    return isOnDisk(one) || one.getClass() != other.getClass()
        ? Optional.empty()
        : fields.between(one, other);
  }

  void requireEqual(
      StateMachine<?, ?> one, StateMachine<?, ?> other, String problem, String advice) {
    lookForDigest(one);
    Optional<Difference> field = differingField(one, other);
    if (one.digest() != other.digest()) {
      throw new AssertionError(problem + ": digest() differs"
          + field.map(found -> ", and " + found).orElse("") + ". " + advice);
    } else if (field.isPresent() && !hasDigest) {
      throw new AssertionError(problem + ": " + field.get() + ". " + advice
          + " If this field is no part of the state, declare it transient, or implement digest().");
    } else if (field.isPresent() && field.get().field() != null) {
      leaveOut(
          field.get().field(), "is no part of digest(), although " + problem + ": " + field.get());
      requireEqual(one, other, problem, advice);
    }
  }

  /** Looks at the fields only to name one, because their order may differ on purpose. */
  void requireEqualDigests(
      StateMachine<?, ?> one, StateMachine<?, ?> other, String problem, String advice) {
    if (one.digest() != other.digest()) {
      requireEqual(one, other, problem, advice);
    }
  }

  void requireEqualResults(
      @Nullable Object one, @Nullable Object other, String problem, String advice) {
    FieldComparison results = new FieldComparison(application);
    Optional<Difference> difference =
        Objects.equals(one, other) ? Optional.empty() : results.between(one, other);
    notes.addAll(results.unreadable());
    if (difference.isPresent()) {
      throw new AssertionError(problem + ": " + difference.get() + ". " + advice);
    }
  }

  void leaveOut(Field field, String reason) {
    fields.ignore(field);
    note(FieldComparison.nameOf(field) + " " + reason);
  }

  boolean hasDigest() {
    return hasDigest;
  }

  void note(String notCompared) {
    notes.add(notCompared);
  }

  /** Returns what was not compared, and why. */
  List<String> notes() {
    return Stream.concat(notes.stream(), fields.unreadable().stream())
        .distinct()
        .toList();
  }
}
