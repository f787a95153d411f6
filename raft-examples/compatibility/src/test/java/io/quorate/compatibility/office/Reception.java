// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.office;

import static java.util.Objects.requireNonNull;

import io.quorate.compatibility.ledger.Console.Operations;
import io.quorate.structures.LeasedLock;
import io.quorate.structures.LockHandle;
import io.quorate.structures.Structures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** A {@link Desk} with further operations. It listens to the notes from its start on. */
final class Reception implements Operations {
  private final Desk desk;

  /** The lock of a handle that its process renews. */
  private final LeasedLock door;

  /** The lock of a handle whose token all processes use. */
  private final LeasedLock parcel;

  /** A lock that passes on only when the servers end its lease. */
  private final LeasedLock bell;

  private final Map<String, String> heard = new ConcurrentSkipListMap<>();
  private @Nullable LockHandle ofDoor;

  @SuppressWarnings(
      "UnusedVariable") // This is compiled for Java 17, which has no unnamed variables.
  Reception(Structures structures) {
    desk = new Desk(structures);
    door = structures.leasedLock("door").withAutoRenewal();
    parcel = structures.leasedLock("parcel").withLease(Duration.ofHours(1));
    bell = structures.leasedLock("bell").withLease(Duration.ofMillis(100));
    var subscription = structures
        .map(Desk.NOTES)
        .addPrefixListener("", (key, state) -> heard.compute(key, (same, old) -> state.value()));
  }

  @Override
  public Object run(String operation, int group, List<String> arguments) {
    return switch (operation) {
      case "open-door" -> {
        ofDoor = door.acquireAsync().join();
        yield ofDoor.getFence();
      }
      case "holds-door" -> requireNonNull(ofDoor).isHeld();
      case "close-door" -> requireNonNull(ofDoor).release();
      case "try-door" -> door.tryAcquire().isPresent();
      case "take-parcel" -> parcel.acquireAsync().join().getFence();
      case "renew-parcel" -> parcel.renew(Long.parseLong(arguments.get(0)));
      case "release-parcel" -> parcel.release(Long.parseLong(arguments.get(0)));
      case "ring" -> bell.acquireAsync().join().getFence();
      case "heard" -> heard.entrySet();
      default -> desk.run(operation, group, arguments);
    };
  }
}
