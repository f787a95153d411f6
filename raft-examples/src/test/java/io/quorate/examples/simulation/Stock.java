// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.simulation;

import io.quorate.json.CommandContext;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;

/** The service of the README. */
final class Stock {
  static final TypedService<Stock> SERVICE =
      TypedService.of(Stock::new, Command.class, Query.class);

  long units;

  sealed interface Command<R> extends TypedCommand<Stock, R> {}

  record Add(long count) implements Command<Long> {
    @Override
    public Long apply(Stock stock, CommandContext context) {
      return stock.units += count;
    }
  }

  sealed interface Query<R> extends TypedQuery<Stock, R> {}

  record Units() implements Query<Long> {
    @Override
    public Long answer(Stock stock) {
      return stock.units;
    }
  }
}
