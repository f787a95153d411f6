// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.office;

import io.quorate.compatibility.ledger.Console.Operations;
import io.quorate.structures.ProcessLease;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import java.util.List;

/**
 * A {@link Reception} whose process can register itself with two ephemeral entries. A registration
 * keeps one of them.
 */
final class Registry implements Operations {
  private final Structures structures;
  private final Reception reception;
  private final ReplicatedMap<String> services;

  Registry(Structures structures) {
    this.structures = structures;
    reception = new Reception(structures);
    services = structures.map("services");
  }

  @Override
  public Object run(String operation, int group, List<String> arguments) {
    return switch (operation) {
      case "register" -> {
        String name = arguments.get(0);
        boolean isNew = services
            .withOwner(lease())
            .transaction()
            .ifAbsent(name + "/host")
            .put(name + "/host", name)
            .put(name + "/port", "80")
            .commit();
        if (isNew) {
          services.register(name + "/port", "443").whenReady().join();
        }
        yield isNew;
      }
      case "services" -> services.keys("", 100);
      case "leave" -> {
        structures.close();
        yield "left";
      }
      default -> reception.run(operation, group, arguments);
    };
  }

  private ProcessLease lease() {
    try {
      return structures.processLease();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
