// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import static java.util.Objects.requireNonNull;

import io.quorate.Entry;
import io.quorate.model.EntryId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A key lets one command through in its time. Each repeat is answered from that application, and
 * another command with the key is refused.
 *
 * <p>The other checks know a command by a number, and expect it once. But after a key has expired,
 * the same bytes are applied again. So each attempt of a client brings a number, and the n-th
 * application gets that of the n-th attempt. The bytes have the number of the first one.
 */
public final class IdempotencyKeys {
  /**
   * An entry whose keyed command has reached a state machine.
   *
   * @param command the number in its bytes
   * @param number the number of this application
   */
  public record Application(long command, long number, EntryId entry, Instant time) {}

  private static final class Command {
    final long key;
    final List<Long> numbers = new ArrayList<>();
    int applications;
    int withoutEffect;

    Command(long key) {
      this.key = key;
    }
  }

  private final Duration keep;
  private final FailedCommands failures;
  private final Map<Long, Command> commands = new HashMap<>();
  private final Map<Long, List<Application>> byKey = new HashMap<>();

  /** Creates the check for keys that are kept for this time. */
  public IdempotencyKeys(Duration keep, FailedCommands failures) {
    this.keep = keep;
    this.failures = failures;
  }

  /** Records that a client sends a command with a key. */
  public void attempted(long key, long command, long number) {
    commands.computeIfAbsent(command, _ -> new Command(key)).numbers.add(number);
  }

  /** Records that a state machine has applied any command. Returns the number of that. */
  public long applied(long command, Entry<?> entry) {
    Command keyed = commands.get(command);
    if (keyed == null) {
      return command;
    }
    EntryId id = new EntryId(entry.index(), entry.term());
    for (Application known : of(keyed.key)) {
      if (known.entry.equals(id)) {
        return known.number;
      }
    }
    long number = keyed.numbers.get(Math.min(keyed.applications++, keyed.numbers.size() - 1));
    of(keyed.key).add(new Application(command, number, id, entry.time()));
    return number;
  }

  private List<Application> of(long key) {
    return byKey.computeIfAbsent(key, _ -> new ArrayList<>());
  }

  /** Checks all applications of the key of any command, if it has one. */
  public void check(long command) {
    Command keyed = commands.get(command);
    if (keyed == null || isDisputed(keyed.key)) {
      return;
    }
    if (keyed.applications > keyed.numbers.size() - keyed.withoutEffect) {
      throw violation(keyed.key, "is applied more often than its attempts allow");
    }
    for (Application one : of(keyed.key)) {
      for (Application later : of(keyed.key)) {
        if (later.entry.index() > one.entry.index() && later.time.isBefore(one.time.plus(keep))) {
          throw violation(keyed.key, "is applied twice within " + keep);
        }
      }
    }
  }

  /** Returns whether a server has held the key for a command that the cluster has undone. */
  private boolean isDisputed(long key) {
    return of(key).stream().anyMatch(each -> failures.isUndone(each.entry.index()));
  }

  /** Returns whether a server with an undone command may take this entry for a repeat. */
  public boolean isDisputedAt(long index) {
    return byKey.entrySet().stream()
        .filter(key -> key.getValue().stream().anyMatch(each -> each.entry.index() == index))
        .anyMatch(key -> isDisputed(key.getKey()));
  }

  /**
   * Checks that an attempt may succeed at this index. Returns the application whose result it must
   * have, or null if servers disagree about that.
   */
  public @Nullable Application succeeded(long command, long index) {
    long key = requireNonNull(commands.get(command)).key;
    if (isDisputed(key)) {
      return null;
    }
    return of(key).stream()
        .filter(each -> each.entry.index() <= index)
        .max(Comparator.comparingLong(each -> each.entry.index()))
        .filter(last -> last.command == command)
        .orElseThrow(
            () -> violation(key, "has a result for command " + command + " at index " + index));
  }

  /** Checks an attempt whose client was told that it has no effect. */
  public void refused(long command, boolean isKeyReused) {
    Command keyed = requireNonNull(commands.get(command));
    keyed.withoutEffect++;
    if (isKeyReused && of(keyed.key).stream().allMatch(each -> each.command == command)) {
      throw violation(keyed.key, "refuses command " + command + ", although no other one has it");
    }
    check(command);
  }

  /** Forgets the applications after this index, whose entries an operator has given up. */
  public void forgetAfter(long index) {
    byKey.values().forEach(all -> all.removeIf(each -> each.entry.index() > index));
  }

  private InvariantViolation violation(long key, String what) {
    return new InvariantViolation(
        Property.KEYS, "key " + key + " " + what + ". Its applications: " + of(key));
  }
}
