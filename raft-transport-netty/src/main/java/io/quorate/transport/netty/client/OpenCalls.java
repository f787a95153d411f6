// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** The calls without an outcome. Each knows its position, so this set needs no hash and no node. */
final class OpenCalls {
  private static final Comparator<ClientCall<?>> BY_TICKET = Comparator.comparingLong(
      call -> call instanceof CommandCall<?> command ? command.command().ticket() : 0);

  private final List<ClientCall<?>> calls = new ArrayList<>();

  void add(ClientCall<?> call) {
    calls.add(call);
    call.position = calls.size() - 1;
  }

  boolean contains(ClientCall<?> call) {
    return call.position >= 0;
  }

  /** Removes a call. Returns false if it was not open. */
  boolean remove(ClientCall<?> call) {
    if (!contains(call)) {
      return false;
    }
    ClientCall<?> last = calls.getLast();
    last.position = call.position;
    calls.set(last.position, last);
    calls.removeLast();
    call.position = -1;
    return true;
  }

  int size() {
    return calls.size();
  }

  /** Returns a copy with the calls that meet a condition, with the commands in their order. */
  List<ClientCall<?>> select(Predicate<ClientCall<?>> condition) {
    return calls.stream().filter(condition).sorted(BY_TICKET).toList();
  }
}
