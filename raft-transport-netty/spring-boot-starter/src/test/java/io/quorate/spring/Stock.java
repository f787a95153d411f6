// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.Entry;
import io.quorate.json.JsonStateMachine;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** A bean that extends {@link JsonStateMachine}. */
@Component
class Stock extends JsonStateMachine<Stock.State, Stock.Command, Boolean> {
  record State(TreeMap<String, Long> units) {}

  sealed interface Command {
    String item();

    int count();
  }

  record Deliver(String item, int count) implements Command {}

  record Sell(String item, int count) implements Command {}

  Stock() {
    super(new State(new TreeMap<>()));
  }

  @Override
  public void validate(Command command) {
    if (command.item() == null || command.count() <= 0) {
      throw new IllegalArgumentException("a command needs an item and a positive count");
    }
  }

  @Override
  public Boolean apply(Entry<Command> entry) {
    Command command = entry.command();
    long change = command instanceof Sell ? -command.count() : command.count();
    long left = units(command.item()) + change;
    if (left < 0) {
      return false;
    }
    state().units().put(command.item(), left);
    return true;
  }

  @Override
  public long digest() {
    return digestOfState();
  }

  long units(String item) {
    return state().units().getOrDefault(item, 0L);
  }
}
