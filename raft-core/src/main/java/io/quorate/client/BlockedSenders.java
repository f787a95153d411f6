// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.FailureReason;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The commands of a client that have an <em>obstacle</em> of their own, and those behind them. A
 * command that lacks room holds back its thread. One whose key is not switched on holds back all
 * later commands: those without a key for their {@link KeyWaitTimeout}. They all wait here, outside
 * the {@link CommandChain} and without numbers, so that others can pass them. The command with the
 * obstacle returns to the end of the chain for each retry.
 *
 * <p>A command with a key that may have been applied keeps its number, and is retried outside the
 * chain. It was the oldest one there, so its number clears the way for no other.
 */
final class BlockedSenders<C extends ClientSession.Call> {
  /** Time for which a short timeout trusts a refusal, because it cannot wait for the next one. */
  private static final long TRUST_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final CommandChain<C> chain;
  private final LoadShedding shedding;
  private final KeyWaitTimeout keyWait = new KeyWaitTimeout();

  /** The commands by their arrival. */
  private final NavigableMap<Long, C> line = new TreeMap<>();

  // What the last call of takeFree has left in the line.
  private final Set<Thread> lackingRoom = new HashSet<>();
  private boolean lacksKeys;

  /** A command may have become free since the last call of {@link #takeFree}. */
  private boolean hasChanged;

  /** That command may be anywhere in the line, and not only at its head. */
  private boolean needsScan;

  /**
   * Time of the last answer that the keys are off. The wait for keys counts only until then,
   * because a server of preview 6 or earlier that has just restarted gives that answer too.
   */
  private long keysOffAt;

  /** Time that the last such answer took, or that results take if that is longer. */
  private long latency;

  BlockedSenders(CommandChain<C> chain, LoadShedding shedding) {
    this.chain = chain;
    this.shedding = shedding;
  }

  /** Keeps a new command if it may have to wait, and returns whether it has done so. */
  boolean keeps(C call) {
    RetriedCommand command = call.command();
    boolean isBehindKey = lacksKeys && (command.hasKey() || !keyWait.isOver(keysOffAt));
    if (line.isEmpty() || !(hasChanged || isBehindKey || lackingRoom.contains(command.sender))) {
      return false;
    }
    line.put(command.arrival, call);
    if (lacksKeys
        && (hasWaitedEnough(call, command.madeAt) || cannotAwaitRetry(call, command.madeAt))) {
      onTimePassed();
    }
    return true;
  }

  private boolean hasWaitedEnough(C call, long now) {
    // Without the lower limit, a few old answers would let each command pass near its deadline.
    long rest = Math.max(call.deadline() - now, LoadShedding.timeoutOf(call) / 3);
    long offUntil = keysOffAt + Math.min(now - keysOffAt, TRUST_NANOS);
    return !call.command().hasKey()
        && (keyWait.isOver(keysOffAt) || keyWait.hasLasted(rest, offUntil));
  }

  /**
   * Returns whether the keys were off a moment ago, and a command lacks the time for one more
   * answer about them and then for its own result. It must pass before the retry leaves, because
   * nothing passes a retry in flight. Half a latency is the margin. With a timeout of more than
   * five latencies, the wait for keys ends early enough.
   */
  private boolean cannotAwaitRetry(C call, long now) {
    return !call.command().hasKey()
        && LoadShedding.timeoutOf(call) / 6 < latency
        && now - keysOffAt <= latency + TRUST_NANOS
        && call.deadline() - now < 2 * latency + latency / 2;
  }

  void onKeysOff(RetriedCommand command, long now) {
    // The wait of a retry behind other threads is no sign that the keys were on meanwhile.
    boolean isRepeated = command.lackedKeys && now - command.sentAt <= KeyWaitTimeout.NANOS;
    if (!isRepeated && now - keysOffAt > KeyWaitTimeout.NANOS) {
      keyWait.reset();
    }
    keysOffAt = now;
    latency = Math.max(now - command.sentAt, shedding.latency());
    keyWait.begin(now);
    chain.onKeysOff();
    onTimePassed();
  }

  void onKeysOn() {
    keyWait.reset();
    chain.onKeysOn();
  }

  /**
   * Takes the oldest command of the chain, which has an obstacle, and those that must stay behind
   * it. Takes none while an attempt of the latter may still arrive, because passing commands would
   * clear its way.
   *
   * @return the commands that have left the chain
   */
  List<C> block(C oldest) {
    RetriedCommand first = oldest.command();
    if (first.obstacle != FailureReason.KEYS_OFF && first.retries.isUnknown()) {
      return List.of();
    }
    List<C> blocked = new ArrayList<>(List.of(oldest));
    for (C call = chain.after(oldest); call != null; call = chain.after(call)) {
      RetriedCommand command = call.command();
      if (first.obstacle == FailureReason.KEYS_OFF
          ? command.hasKey() || !keyWait.isOver(keysOffAt)
          : command.sender.equals(first.sender)) {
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
      command.isProbe = false;
      line.put(command.arrival, call);
      chain.remove(call);
    }
    onTimePassed();
    return blocked;
  }

  void remove(C call) {
    RetriedCommand command = call.command();
    command.lackedKeys = command.hasKey() && keyWait.hasBegun();
    boolean wasInLine = !line.isEmpty() && line.remove(command.arrival) != null;
    hasChanged |= wasInLine && (command.isProbe || command.obstacle != null);
  }

  void onTimePassed() {
    hasChanged = !line.isEmpty();
    needsScan = true;
  }

  boolean hasChanged() {
    return hasChanged;
  }

  /** Returns the commands that must be sent now. The retries come last, so none waits for them. */
  List<C> takeFree(long now) {
    boolean scansAll = needsScan || !lackingRoom.isEmpty();
    hasChanged = false;
    needsScan = false;
    lacksKeys = false;
    lackingRoom.clear();
    KeyWaitTimeout.Scan scan =
        scansAll && keyWait.hasBegun() ? scan(now) : new KeyWaitTimeout.Scan();
    List<C> free = new ArrayList<>();
    List<C> probes = new ArrayList<>();
    for (Iterator<C> all = line.values().iterator(); all.hasNext() && (scansAll || !lacksKeys); ) {
      C call = all.next();
      RetriedCommand command = call.command();
      boolean isHeld = command.hasKey() ? lacksKeys : scan.holds(command.sender, command.arrival);
      if (lackingRoom.contains(command.sender)) {
        isHeld = true;
      } else if (command.obstacle == FailureReason.NO_ROOM_FOR_SIZE) {
        lackingRoom.add(command.sender);
      } else if (command.hasKey()
          && (isHeld || command.isProbe || command.obstacle != null || keyWait.hasBegun())) {
        lacksKeys = true;
        scan.onKey(command.sender);
      } else if (!isHeld) {
        free.add(call);
        all.remove();
        continue;
      }
      boolean isDue = command.obstacle == null || now - command.retryAt >= 0;
      if (isDue && !command.isProbe && (!isHeld || command.numbered != null)) {
        command.isProbe = true;
        probes.add(call);
      }
    }
    free.addAll(probes);
    return free;
  }

  /**
   * Finds the commands that have waited enough, and the earlier ones whose timeouts are about as
   * short.
   */
  private KeyWaitTimeout.Scan scan(long now) {
    KeyWaitTimeout.Scan scan = new KeyWaitTimeout.Scan();
    // One answer is enough for cannotAwaitRetry, so a thread does not pass its own key for that.
    Set<Thread> withKeys = new HashSet<>();
    for (C call : line.values()) {
      if (call.command().hasKey()) {
        withKeys.add(call.command().sender);
      }
    }
    long longest = 0;
    for (C call : line.descendingMap().values()) {
      long timeout = Math.max(1, LoadShedding.timeoutOf(call));
      if (hasWaitedEnough(call, now)
          || (cannotAwaitRetry(call, now) && !withKeys.contains(call.command().sender))) {
        longest = Math.max(longest, timeout);
      }
      if (!call.command().hasKey() && LoadShedding.isAtMost(timeout, longest)) {
        scan.onWaitOver(call.command().sender, call.command().arrival);
      }
    }
    return scan;
  }
}
