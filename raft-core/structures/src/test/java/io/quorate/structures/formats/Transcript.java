// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.formats;

import io.quorate.Entry;
import io.quorate.StateMachine.Capture;
import io.quorate.fixtures.Frozen;
import io.quorate.model.Bytes;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Condition;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.LeaseObserver;
import io.quorate.structures.state.MapKey;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * The history of a state machine, with a line for each step. All bytes are hexadecimal.
 *
 * <pre>
 *   apply TERM TIME [VERSION] COMMAND -> RESULT DIGEST DEADLINE
 *   fill TERM TIME VERSION COUNT -> DIGEST DEADLINE
 *   time TIME -> DIGEST DEADLINE
 *   read QUESTION -> RESULT
 *   watch WATCH -> RESULT, or "waits"
 *   snapshot BYTES -> DIGEST DEADLINE
 * </pre>
 *
 * <p>No node runs it, because the leases in a stored log would expire before anybody could read it.
 * The step {@code fill} stands for many writes of entries that expire after a second.
 */
final class Transcript {
  static final Frozen FILE = new Frozen("raft-core/structures", "transcript.txt");
  static final Frozen OF_VERSION_2 = new Frozen("raft-core/structures", "transcript-2.txt");
  static final String ARROW = " -> ";

  /** The map of the step {@code fill}. */
  static final String CACHE = "cache";

  final StructuresMachine machine;

  /** The milliseconds that the last renewal or restore has given to each lease of version 2. */
  final Map<ClaimId, Long> leases = new HashMap<>();

  Transcript() {
    LeaseObserver observer = new LeaseObserver() {
      @Override
      public void onRenewed(ClaimId id, long stamp, long millis) {
        leases.put(id, millis);
      }
    };
    machine = new StructuresMachine(null, observer);
  }

  /** Runs the left side of a line, and returns the right side. A snapshot is not restored. */
  String run(String step) {
    String[] words = step.split(" ", -1);
    return switch (words[0]) {
      case "apply" -> {
        Command command = Formats.COMMANDS.decode(bytes(words[words.length - 1]));
        yield describe(apply(words, command)) + " " + state();
      }
      case "fill" -> {
        for (int i = 0; i < Integer.parseInt(words[4]); i++) {
          apply(words, new Command.Write(cached(i), Condition.ALWAYS, Bytes.EMPTY, 1000, false, 0));
        }
        yield state();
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

  private Result apply(String[] words, Command command) {
    int version = words.length > 4 ? Integer.parseInt(words[3]) : 1;
    return machine.apply(
        new Entry<>(1, Long.parseLong(words[1]), Instant.parse(words[2]), command, version));
  }

  /**
   * Returns one of the 1,024 keys of the step {@code fill}. They all have the same hash, so their
   * removals take only one row of a snapshot.
   */
  static MapKey cached(int number) {
    String digits = Integer.toBinaryString(1024 + number).substring(1);
    return new MapKey(CACHE, digits.replace("0", "Aa").replace("1", "BB"));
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
