// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.promise;

import io.quorate.fixtures.DocumentedNames;
import io.quorate.fixtures.Frozen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * A {@link Frozen} list of facts that the last release has promised, which may describe a command
 * line.
 */
public record Promise(String module, String list) {
  /** Fails if a fact of that release has ended without an upgrade step. */
  public void check(Collection<String> today) throws IOException {
    new Frozen(module, list).assertNamesKept(today, CommandLines::isDemand);
  }

  /**
   * Like {@link #check}, but also fails if a command of that release demands a further argument.
   */
  public void checkCommandLine(Collection<String> today) throws IOException {
    DocumentedNames names = DocumentedNames.ofLastRelease();
    // The options of a removed command end with it, and need no steps of their own.
    new Frozen(module, list).assertNamesKept(today, fact -> {
      String command = CommandLines.commandOf(fact);
      return CommandLines.isDemand(fact) || (!today.contains(command) && names.mayEnd(command));
    });
    for (Path file : new Frozen(module, list).files()) {
      List<String> frozen = Files.readAllLines(file);
      List<String> demands = today.stream()
          .filter(fact -> CommandLines.isDemand(fact) && !frozen.contains(fact))
          .filter(fact -> frozen.contains(CommandLines.commandOf(fact)))
          .filter(fact -> !names.hasUpgradeStep(fact))
          .toList();
      Frozen.failIfAny(file, "lacks these demands, which today's product makes", demands);
    }
  }
}
