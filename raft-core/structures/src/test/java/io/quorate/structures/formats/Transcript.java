// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.formats;

import io.quorate.Entry;
import io.quorate.StateMachine.Capture;
import io.quorate.fixtures.Frozen;
import io.quorate.model.Bytes;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;

/**
 * The history of a state machine, with a line for each step. All bytes are hexadecimal.
 *
 * <pre>
 *   apply TERM TIME COMMAND -> RESULT DIGEST DEADLINE
 *   time TIME -> DIGEST DEADLINE
 *   read QUESTION -> RESULT
 *   watch WATCH -> RESULT, or "waits"
 *   snapshot BYTES -> DIGEST DEADLINE
 * </pre>
 *
 * <p>No node runs it, because the leases in a stored log would expire before anybody could read it.
 */
final class Transcript {
  static final Frozen FILE = new Frozen("raft-core/structures", "transcript.txt");
  static final String ARROW = " -> ";

  final StructuresMachine machine = new StructuresMachine(null);

  /** Runs the left side of a line, and returns the right side. A snapshot is not restored. */
  String run(String step) {
    String[] words = step.split(" ", -1);
    return switch (words[0]) {
      case "apply" -> {
        var command = Formats.COMMANDS.decode(bytes(words[3]));
        var entry = new Entry<>(1, Long.parseLong(words[1]), Instant.parse(words[2]), command, 1);
        yield describe(machine.apply(entry)) + " " + state();
      }
      case "time" -> {
        machine.onTime(Instant.parse(words[1]));
        yield state();
      }
      case "read" -> describe(machine.answer(Formats.READ.question().decode(bytes(words[1]))));
      case "watch" ->
        machine
            .answerIfChanged(Formats.WATCH.question().decode(bytes(words[1])))
            .map(Transcript::describe)
            .orElse("waits");
      case "snapshot" -> state();
      default -> throw new IllegalArgumentException(step);
    };
  }

  Bytes snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (Capture capture = machine.snapshot()) {
      capture.writeTo(out);
    }
    return Bytes.wrap(out.toByteArray());
  }

  private String state() {
    return Long.toHexString(machine.digest()) + " " + machine.nextDeadline();
  }

  /** Leaves out the sentence that explains a limit, because texts for people can change. */
  private static String describe(Result result) {
    Bytes value = result.status() == Result.Status.OVER_LIMIT ? null : result.value();
    return hex(Formats.RESULTS.encode(new Result(result.status(), result.number(), value)));
  }

  static String hex(Bytes bytes) {
    return HexFormat.of().formatHex(bytes.toByteArray());
  }

  static Bytes bytes(String hex) {
    return Bytes.wrap(HexFormat.of().parseHex(hex));
  }
}
