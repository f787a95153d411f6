// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import static java.util.stream.Collectors.toCollection;

import io.quorate.StateMachine;
import io.quorate.testing.state.FieldComparison.Difference;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The fields that failed commands have changed in a state machine without snapshots. Such a field
 * may be a reused buffer, so it fails the check only if a later result differs too, or if the next
 * commands do not erase the difference.
 */
final class SuspectFields {
  private final StateComparison states;
  private final StateMachine<?, ?> restarted;
  private final StateMachine<?, ?> trying;

  /** Finds the fields that are not suspects yet. */
  private final FieldComparison others;

  /** The message about the first difference of each field. */
  private final Map<Field, String> messages = new LinkedHashMap<>();

  /** Watches two state machines, of which only the second gets the failed commands. */
  SuspectFields(StateComparison states, StateMachine<?, ?> restarted, StateMachine<?, ?> trying) {
    this.states = states;
    this.restarted = restarted;
    this.trying = trying;
    this.others = states.copyOfFields();
  }

  /** Adds the fields in which the two differ now. */
  void addDifferences(String problem, String advice) {
    Difference found = others.between(restarted, trying).orElse(null);
    if (found != null && found.field() != null) {
      messages.put(found.field(), problem + ": " + found + ". " + advice);
      others.ignore(found.field());
      addDifferences(problem, advice);
    }
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }

  /** Returns a failure that names the cause of different results, if a suspect still differs. */
  AssertionError explain(AssertionError differentResults) {
    return states
        .differingField(restarted, trying)
        .map(Difference::field)
        .map(messages::get)
        .map(message -> new AssertionError(message, differentResults))
        .orElse(differentResults);
  }

  /**
   * Fails for a suspect that still differs, although successful commands write it too. Only a
   * buffer may keep the end of a long command.
   *
   * @param unused a state machine without any command
   */
  void requireErased(StateMachine<?, ?> unused) {
    Set<Field> written = differences(unused, restarted);
    requireEqual(field -> field.getType() != byte[].class
        && field.getType() != char[].class
        && (written.contains(field) || !field.getDeclaringClass().isInstance(unused)));
  }

  /** Fails for a suspect that passes the test and still differs. */
  void requireEqual(Predicate<Field> test) {
    for (Field field : differences(restarted, trying)) {
      if (messages.containsKey(field) && test.test(field)) {
        throw new AssertionError(messages.get(field) + StateMachineCheck.NO_STATE);
      }
    }
  }

  private Set<Field> differences(StateMachine<?, ?> one, StateMachine<?, ?> other) {
    FieldComparison rest = states.copyOfFields();
    return Stream.generate(() -> rest.between(one, other).map(Difference::field))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .peek(rest::ignore)
        .collect(toCollection(LinkedHashSet::new));
  }

  /** Notes the remaining suspects, in which the servers may differ too. */
  void note() {
    for (Field field : messages.keySet()) {
      states.leaveOut(
          field,
          "differs after a command that throws, and no snapshot tells whether it is a part of the state");
    }
  }
}
