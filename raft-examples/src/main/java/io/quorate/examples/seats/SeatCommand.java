// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import java.time.Duration;

/** A command for {@link Seats}. The time says how long a reservation is valid. */
record SeatCommand(Action action, String seat, Duration time, String holder) {
  enum Action {
    RESERVE,
    RELEASE,
    /** Has no effect, but stored logs contain it. */
    REMOVE_EXPIRED
  }

  /** Format of the commands in the log. The holder comes last, so it can contain spaces. */
  static final Codec<SeatCommand> CODEC =
      Codec.of(command -> Bytes.utf8(command.toText()), bytes -> parse(bytes.toUtf8()));

  private String toText() {
    return String.join(" ", action.name(), seat, time.toString(), holder);
  }

  private static SeatCommand parse(String text) {
    String[] parts = text.split(" ", 4);
    return new SeatCommand(Action.valueOf(parts[0]), parts[1], Duration.parse(parts[2]), parts[3]);
  }
}
