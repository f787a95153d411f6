// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.model.Finding;
import io.quorate.spi.LogStorage;
import io.quorate.spi.Transport;
import io.quorate.text.FindingKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The finding that the application's own transport or log turns features off. */
final class NoExtensionsFinding {
  static final String KIND = FindingKind.NO_EXTENSIONS.id();

  private NoExtensionsFinding() {}

  /** Returns the finding of a server with these parts, or null if both support extensions. */
  static @Nullable Finding of(Transport transport, LogStorage storage) {
    List<String> problems = new ArrayList<>();
    if (!transport.supportsExtensions()) {
      problems.add(
          "The transport of " + transport.self() + " carries no extensions. So a server whose"
              + " state has diverged goes on answering reads, commands with idempotency keys fail, each"
              + " snapshot of a database is a full copy, and slow servers are not compared with the others.");
    }
    if (!storage.supportsExtensions()) {
      problems.add("The log of " + transport.self() + " stores no extensions. So commands with"
          + " idempotency keys fail, and this server cannot follow a group that has used them.");
    }
    return problems.isEmpty()
        ? null
        : new Finding(
            KIND,
            transport.self(),
            String.join(" ", problems),
            "Implement supportsExtensions(), or pass it on in a wrapper; see docs/use/own-parts.md.");
  }
}
