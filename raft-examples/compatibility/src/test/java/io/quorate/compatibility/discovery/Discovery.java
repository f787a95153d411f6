// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.discovery;

import io.quorate.compatibility.ledger.Console.Operations;
import io.quorate.compatibility.registry.Registry;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import java.util.List;

/** A {@link Registry} whose process keeps one of its two entries with a registration. */
final class Discovery implements Operations {
  private final Registry registry;
  private final ReplicatedMap<String> services;

  Discovery(Structures structures) {
    registry = new Registry(structures);
    services = structures.map("services");
  }

  @Override
  public Object run(String operation, int group, List<String> arguments) {
    Object result = registry.run(operation, group, arguments);
    if (operation.equals("register") && result.equals(true)) {
      services.register(arguments.get(0) + "/port", "443").whenReady().join();
    }
    return result;
  }
}
