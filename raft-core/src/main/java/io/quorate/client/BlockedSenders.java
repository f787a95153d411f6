// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The commands of a client for whose size the server lacks room, and the later ones of their
 * threads. They wait here, outside the {@link CommandChain} and without numbers, so that other
 * threads can pass them. The large command returns to the end of the chain for each retry.
 */
final class BlockedSenders<C extends ClientSession.Call> {
  private final CommandChain<C> chain;

  /** The commands by their arrival. */
  private final NavigableMap<Long, C> line = new TreeMap<>();

  /** The threads that the last call of {@link #takeFree} has left in the line. */
  private final Set<Thread> lackingRoom = new HashSet<>();

  /** A command may have become free since the last call of {@link #takeFree}. */
  private boolean hasChanged;

  BlockedSenders(CommandChain<C> chain) {
    this.chain = chain;
  }

  /** Keeps a new command if it may have to wait, and returns whether it has done so. */
  boolean keeps(C call) {
    RetriedCommand command = call.command();
    if (line.isEmpty() || !(hasChanged || lackingRoom.contains(command.sender))) {
      return false;
    }
    line.put(command.arrival, call);
    return true;
  }

  /**
   * Takes the oldest command of the chain, which lacks room, and the later ones of its thread.
   * Takes none while an attempt of any of them may still arrive, because passing commands would
   * clear its way.
   *
   * @return the commands that have left the chain
   */
  List<C> block(C oldest) {
    RetriedCommand first = oldest.command();
    if (first.retries.isUnknown()) {
      return List.of();
    }
    List<C> blocked = new ArrayList<>(List.of(oldest));
    for (C call = chain.after(oldest); call != null; call = chain.after(call)) {
      RetriedCommand command = call.command();
      if (command.sender.equals(first.sender)) {
        if (command.retries.isUnderWay() || command.isPausing || command.retries.isUnknown()) {
          return List.of();
        }
        blocked.add(call);
      }
    }
    for (C call : blocked) {
      RetriedCommand command = call.command();
      command.lacksRoom &= call.equals(oldest) || command.isProbe;
      command.isResting = false;
      command.isProbe = false;
      line.put(command.arrival, call);
      chain.remove(call);
    }
    onTimePassed();
    return List.copyOf(blocked);
  }

  void remove(C call) {
    RetriedCommand command = call.command();
    boolean wasInLine = !line.isEmpty() && line.remove(command.arrival) != null;
    hasChanged |= wasInLine && command.lacksRoom;
  }

  void onTimePassed() {
    hasChanged = !line.isEmpty();
  }

  boolean hasChanged() {
    return hasChanged;
  }

  /** Returns the commands that must be sent now. The retries come last, so none waits for them. */
  List<C> takeFree(long now) {
    hasChanged = false;
    lackingRoom.clear();
    List<C> free = new ArrayList<>();
    List<C> probes = new ArrayList<>();
    for (Iterator<C> all = line.values().iterator(); all.hasNext(); ) {
      C call = all.next();
      RetriedCommand command = call.command();
      if (lackingRoom.contains(command.sender)) {
        continue;
      }
      if (!command.lacksRoom) {
        free.add(call);
        all.remove();
        continue;
      }
      lackingRoom.add(command.sender);
      if (!command.isProbe && now - command.retryAt >= 0) {
        command.isProbe = true;
        probes.add(call);
      }
    }
    free.addAll(probes);
    return free;
  }
}
