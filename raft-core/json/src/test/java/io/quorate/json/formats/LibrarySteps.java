// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import io.quorate.Entry;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedStateMachine;
import io.quorate.runtime.hook.StateMachineHooks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Applies commands to a {@link Library} without a node, which shows the digest after each one. */
final class LibrarySteps {
  private static final Instant START = Instant.parse("2001-02-03T04:05:06.789Z");

  private LibrarySteps() {}

  /** Returns the calls, with the digest after each command in place of its key. */
  static List<LibraryCall> apply(List<? extends TypedCommand<Library, ?>> commands) {
    TypedStateMachine<Library> machine = Library.SERVICE.newStateMachine();
    StateMachineHooks.strictChecks(machine).setOn(false); // As in a replay.
    List<LibraryCall> calls = new ArrayList<>();
    for (TypedCommand<Library, ?> command : commands) {
      long index = calls.size() + 1L;
      Instant time = START.plusSeconds(index);
      Instant deadline = machine.nextDeadline();
      if (deadline != null && !deadline.isAfter(time)) {
        machine.onTime(time);
      }
      String answer;
      try {
        answer = machine.apply(new Entry<>(index, 1, time, command, 1)).toUtf8();
      } catch (RuntimeException e) {
        answer = LibraryCall.FAILED;
      }
      calls.add(LibraryCall.of("digest " + machine.digest(), command, answer));
    }
    return calls;
  }
}
