// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import java.util.TreeMap;

/** The service of docs/use/spring-boot.md. */
class Warehouse {
  TreeMap<String, Long> units = new TreeMap<>();

  sealed interface Command<R> extends TypedCommand<Warehouse, R> {}

  sealed interface Query<R> extends TypedQuery<Warehouse, R> {}

  record Change(String item, int count) implements Command<Long> {
    @Override
    public void validate() {
      if (item == null) {
        throw new IllegalArgumentException("the item is missing");
      }
    }

    @Override
    public Long apply(Warehouse warehouse, CommandContext context) {
      if (warehouse.units.getOrDefault(item, 0L) + count < 0) {
        throw new RefusedException("sold out");
      }
      return warehouse.units.merge(item, (long) count, Long::sum);
    }
  }

  record Units(String item) implements Query<Long> {
    @Override
    public Long answer(Warehouse warehouse) {
      return warehouse.units.getOrDefault(item, 0L);
    }
  }
}
