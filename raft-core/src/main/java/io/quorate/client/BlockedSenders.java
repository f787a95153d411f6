// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.FailureReason;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The threads of a client whose oldest command has an <em>obstacle</em> of its own: its size, or
 * its key while the keys are off. Their commands wait here, outside the {@link CommandChain} and
 * without numbers, so that other threads pass them. The command with the obstacle returns to the
 * end of the chain for each retry, and the others follow when it has ended.
 *
 * <p>A command with a key that may have been applied keeps its number, and is retried outside the
 * chain. It was the oldest one there, so its number clears the way for no other. That number stops
 * the window of the session, so other commands with keys spend no numbers on retries meanwhile.
 */
final class BlockedSenders<C extends ClientSession.Call> {
  private final CommandChain<C> chain;
  private final KeyPatience patience = new KeyPatience();

  /** The commands of each thread, by their arrival. */
  private final Map<Thread, TreeMap<Long, C>> threads = new LinkedHashMap<>();

  /** A command may have become free since the last call of {@link #takeFree}. */
  private boolean hasChanged;

  /**
   * Time of the last answer that the keys are off. The patience runs only until then, because a
   * server that has just restarted gives that answer too.
   */
  private long keysOffAt;

  BlockedSenders(CommandChain<C> chain) {
    this.chain = chain;
  }

  /** Keeps a new command if its thread is blocked, and returns whether it has done so. */
  boolean keeps(C call) {
    if (threads.isEmpty() || !threads.containsKey(call.command().sender)) {
      return false;
    }
    add(call);
    hasChanged |= !call.command().hasKey() && isImpatient(call, call.command().madeAt);
    return true;
  }

  private void add(C call) {
    RetriedCommand command = call.command();
    threads.computeIfAbsent(command.sender, any -> new TreeMap<>()).put(command.arrival, call);
    command.isProbe = false;
  }

  private boolean isImpatient(C call, long now) {
    // Without the lower limit, a few old answers would let each command pass near its deadline.
    long rest = Math.max(call.deadline() - now, (call.deadline() - call.command().madeAt) / 3);
    return patience.isOverFor(keysOffAt + rest, keysOffAt);
  }

  void onKeysOff(RetriedCommand command, long now) {
    // The wait of a retry behind other threads is no sign that the keys were on meanwhile.
    boolean isRepeated = command.lackedKeys && now - command.sentAt <= KeyPatience.NANOS;
    if (!isRepeated && now - keysOffAt > KeyPatience.NANOS) {
      patience.reset();
    }
    keysOffAt = now;
    patience.begin(now);
    chain.onKeysOff();
  }

  void onKeysOn() {
    patience.reset();
    chain.onKeysOn();
  }

  /**
   * Takes the oldest command of the chain, which has an obstacle, and those that must stay behind
   * it. Takes none while an attempt of the latter may still arrive, because the commands of other
   * threads would clear its way.
   *
   * @return the commands that have left the chain
   */
  List<C> block(C oldest, long now) {
    RetriedCommand first = oldest.command();
    if (first.obstacle != FailureReason.KEYS_OFF && first.retries.isUnknown()) {
      return List.of();
    }
    boolean onlyKeyed = first.obstacle == FailureReason.KEYS_OFF && patience.isOver(keysOffAt);
    List<C> blocked = new ArrayList<>(List.of(oldest));
    for (C call = chain.after(oldest); call != null; call = chain.after(call)) {
      RetriedCommand command = call.command();
      if (command.sender.equals(first.sender) && (!onlyKeyed || command.hasKey())) {
        if (command.retries.isUnderWay() || command.isPausing || command.retries.isUnknown()) {
          return List.of();
        }
        blocked.add(call);
      }
    }
    for (C call : blocked) {
      RetriedCommand command = call.command();
      if (!call.equals(oldest) && !command.isProbe) {
        command.obstacle = null;
      }
      command.isResting = false;
      add(call);
      chain.remove(call);
    }
    hasChanged = true;
    return blocked;
  }

  void remove(C call) {
    TreeMap<Long, C> commands = threads.isEmpty() ? null : threads.get(call.command().sender);
    hasChanged |= commands != null && commands.remove(call.command().arrival) != null;
  }

  void onTimePassed() {
    hasChanged = !threads.isEmpty();
  }

  boolean hasChanged() {
    return hasChanged;
  }

  /** Returns the commands that must be sent now, each thread's in their order. */
  List<C> takeFree(long now) {
    hasChanged = false;
    List<C> free = new ArrayList<>();
    boolean savesNumbers =
        !chain.areKeysOn() && threads.values().stream().anyMatch(this::keepsNumber);
    threads.values().forEach(commands -> takeFree(commands, now, savesNumbers, free));
    threads.values().removeIf(TreeMap::isEmpty);
    return free;
  }

  private boolean keepsNumber(NavigableMap<Long, C> commands) {
    RetriedCommand first =
        commands.isEmpty() ? null : commands.firstEntry().getValue().command();
    return first != null && first.numbered != null && first.link == null;
  }

  private void takeFree(
      NavigableMap<Long, C> commands, long now, boolean savesNumbers, List<C> free) {
    boolean isBehindKey = false;
    long lastImpatient = 0;
    for (Iterator<C> all = commands.values().iterator(); all.hasNext(); ) {
      C call = all.next();
      RetriedCommand command = call.command();
      if (isBehindKey && command.arrival > lastImpatient) {
        return;
      } else if (isBehindKey && command.hasKey()) {
        continue;
      } else if (command.obstacle == null) {
        free.add(call);
        all.remove();
        continue;
      }
      boolean mustWait =
          savesNumbers && command.numbered == null && command.obstacle == FailureReason.KEYS_OFF;
      if (!command.isProbe && !mustWait && now - command.retryAt >= 0) {
        command.isProbe = true;
        free.add(call);
      }
      if (command.obstacle != FailureReason.KEYS_OFF) {
        return;
      }
      isBehindKey = true;
      lastImpatient = lastImpatient(commands, now);
    }
  }

  /** Returns the arrival of the last command that passes those with keys, or 0. */
  private long lastImpatient(NavigableMap<Long, C> commands, long now) {
    for (C call : commands.descendingMap().values()) {
      if (!call.command().hasKey() && isImpatient(call, now)) {
        return call.command().arrival;
      }
    }
    return 0;
  }
}
