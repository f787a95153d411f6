// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import io.quorate.Entry;
import io.quorate.StatePosition;
import io.quorate.TimedStateMachine;
import io.quorate.examples.seats.SeatCommand.Action;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The seats of the second release, which replaces the class of the first one. From version 2 of the
 * commands on, reservations end at a full minute, and seats can be bought.
 */
final class Seats implements TimedStateMachine<SeatCommand, Boolean> {
  private enum Status {
    RESERVED,
    SOLD
  }

  private record Reservation(Instant until, String holder, Status status) {
    boolean hasExpired(Instant now) {
      return status == Status.RESERVED && !until.isAfter(now);
    }
  }

  private static final String FORMAT_2 = "format 2\n";

  private final Map<String, Reservation> reservations = new TreeMap<>();

  @Override
  public int version() {
    return 2;
  }

  @Override
  public void validate(SeatCommand command) {
    String seat = command.action() == Action.BUY ? "[A-Z]" : "[A-Z][0-9]+";
    if (command.action() != Action.REMOVE_EXPIRED
        && !(command.seat().matches(seat) && command.holder().matches(".{1,50}"))) {
      throw new IllegalArgumentException("a seat is like A1, and a name has 1 to 50 characters");
    }
  }

  @Override
  public Boolean apply(Entry<SeatCommand> entry) {
    SeatCommand command = entry.command();
    if (command.action() == Action.BUY && entry.version() < 2) {
      throw new IllegalArgumentException("BUY needs version 2 of the commands");
    }
    Reservation present = reservations.get(command.seat());
    boolean canChange = present != null && isReservedBy(present, command.holder());
    return switch (command.action()) {
      case RESERVE -> (present == null || canChange) && reserve(command, entry);
      case RELEASE -> canChange && reservations.remove(command.seat()) != null;
      case REMOVE_EXPIRED -> false;
      case BUY -> buy(command.seat(), command.holder());
    };
  }

  private static boolean isReservedBy(Reservation reservation, String holder) {
    return reservation.status() == Status.RESERVED && reservation.holder().equals(holder);
  }

  private boolean reserve(SeatCommand command, Entry<SeatCommand> entry) {
    Instant until = entry.time().plus(command.time());
    if (entry.version() >= 2) {
      until = until.plusMillis(59_999).truncatedTo(ChronoUnit.MINUTES);
    }
    reservations.put(command.seat(), new Reservation(until, command.holder(), Status.RESERVED));
    return true;
  }

  private boolean buy(String row, String holder) {
    for (var seat : reservations.entrySet()) {
      if (seat.getKey().startsWith(row) && isReservedBy(seat.getValue(), holder)) {
        seat.setValue(new Reservation(seat.getValue().until(), holder, Status.SOLD));
        return true;
      }
    }
    return false;
  }

  @Override
  public @Nullable Instant nextDeadline() {
    return reservations.values().stream()
        .filter(r -> r.status() == Status.RESERVED)
        .map(Reservation::until)
        .min(Instant::compareTo)
        .orElse(null);
  }

  @Override
  public void onTime(Instant now) {
    reservations.values().removeIf(r -> r.hasExpired(now));
  }

  /** Returns a line for each seat, such as {@code A1 2026-12-24T20:15:00Z ann}. */
  String list() {
    return reservations.entrySet().stream().map(Seats::line).collect(Collectors.joining("\n"));
  }

  private static String line(Map.Entry<String, Reservation> seat) {
    return seat.getKey() + " " + seat.getValue().until() + " " + seat.getValue().holder();
  }

  /** Gives the digest of the first release as long as no seat is sold. */
  @Override
  public long digest() {
    long digest = 1;
    for (Map.Entry<String, Reservation> each : reservations.entrySet()) {
      Reservation r = each.getValue();
      digest = 31 * digest
          + List.of(each.getKey(), r.until().toEpochMilli(), r.holder()).hashCode();
      digest += r.status().ordinal();
    }
    return digest;
  }

  @Override
  public Capture snapshot(StatePosition position) {
    String copy = position.version() < 2 ? list() : FORMAT_2 + listWithStatus();
    return out -> out.write(copy.getBytes(StandardCharsets.UTF_8));
  }

  private String listWithStatus() {
    return reservations.entrySet().stream()
        .map(seat -> seat.getValue().status() + " " + line(seat))
        .collect(Collectors.joining("\n"));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    reservations.clear();
    String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    if (text.startsWith(FORMAT_2)) {
      text.lines().skip(1).forEach(this::restoreLine);
    } else {
      text.lines().forEach(line -> restoreLine("RESERVED " + line));
    }
  }

  private void restoreLine(String line) {
    String[] parts = line.split(" ", 4);
    reservations.put(
        parts[1], new Reservation(Instant.parse(parts[2]), parts[3], Status.valueOf(parts[0])));
  }
}
