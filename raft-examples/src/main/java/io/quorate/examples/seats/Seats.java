// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import io.quorate.Entry;
import io.quorate.TimedStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The reserved seats. The result of a command tells whether it has changed something. */
final class Seats implements TimedStateMachine<SeatCommand, Boolean> {
  private record Reservation(Instant until, String holder) {}

  private final Map<String, Reservation> reservations = new TreeMap<>();

  @Override
  public void validate(SeatCommand command) {
    if (command.action() != SeatCommand.Action.REMOVE_EXPIRED
        && !(command.seat().matches("[A-Z][0-9]+") && command.holder().matches(".{1,50}"))) {
      throw new IllegalArgumentException("a seat is like A1, and a name has 1 to 50 characters");
    }
  }

  @Override
  public Boolean apply(Entry<SeatCommand> entry) {
    SeatCommand command = entry.command();
    Reservation present = reservations.get(command.seat());
    boolean isHolder = present != null && present.holder().equals(command.holder());
    return switch (command.action()) {
      case RESERVE -> {
        if (present != null && !isHolder) {
          yield false;
        }
        Instant until = entry.time().plus(command.time());
        reservations.put(command.seat(), new Reservation(until, command.holder()));
        yield true;
      }
      case RELEASE -> isHolder && reservations.remove(command.seat()) != null;
      case REMOVE_EXPIRED -> false;
    };
  }

  @Override
  public @Nullable Instant nextDeadline() {
    return reservations.values().stream()
        .map(Reservation::until)
        .min(Instant::compareTo)
        .orElse(null);
  }

  @Override
  public void onTime(Instant now) {
    reservations.values().removeIf(r -> !r.until().isAfter(now));
  }

  /** Returns a line for each reservation, such as {@code A1 2026-12-24T20:15:00Z ann}. */
  String list() {
    return reservations.entrySet().stream()
        .map(e -> e.getKey() + " " + e.getValue().until() + " " + e.getValue().holder())
        .collect(Collectors.joining("\n"));
  }

  @Override
  public long digest() {
    long digest = 1;
    for (Map.Entry<String, Reservation> each : reservations.entrySet()) {
      Reservation r = each.getValue();
      digest = 31 * digest
          + List.of(each.getKey(), r.until().toEpochMilli(), r.holder()).hashCode();
    }
    return digest;
  }

  @Override
  public Capture snapshot() {
    String copy = list();
    return out -> out.write(copy.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    reservations.clear();
    new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(line -> {
      String[] parts = line.split(" ", 3);
      reservations.put(parts[0], new Reservation(Instant.parse(parts[1]), parts[2]));
    });
  }
}
