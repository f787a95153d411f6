// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import io.quorate.StateMachine;
import io.quorate.testing.state.FieldComparison.Difference;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The fields that failed commands have changed in a state machine without snapshots. Such a field
 * may be a reused buffer, so it fails the check only if a later result differs too.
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

  /** Notes the suspects that no result has confirmed. */
  void note() {
    for (Field field : messages.keySet()) {
      states.note(FieldComparison.nameOf(field) + " differs after a command that throws, and no"
          + " snapshot tells whether it is a part of the state");
    }
  }
}
