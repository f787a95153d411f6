// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.json.format.CheckedSnapshots;
import io.quorate.json.format.FormatWalk;
import io.quorate.json.format.typed.FormatLog;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What one {@link FormatWalk} finds in the state, the commands, the queries and their results.
 *
 * @param text the stored format
 * @param problems the types that cannot be stored
 */
record ServiceFormat(String text, List<String> problems) {
  static final String CANNOT_STORE = "JSON cannot store these parts of the service:";

  static ServiceFormat of(TypedService<?> service) {
    FormatWalk walk = new FormatWalk(
        service.state,
        record -> (service.commands.root.isAssignableFrom(record)
                ? service.commands
                : service.queries)
            .resultTypeOf(record));
    String roots = "# The stored format of a typed service, as of its last release.\nservice"
        + "\n  version: " + service.settings.version
        + "\n  state: " + walk.describe(service.state.type(), "state")
        + "\n  commands: " + walk.describe(service.commands.json.type(), "command")
        + "\n  queries: " + walk.describe(service.queries.json.type(), "query") + "\n";
    // Only a remote client encodes a query.
    return new ServiceFormat(
        roots + walk.text(),
        walk.problems().stream()
            .filter(problem -> service.settings.hasClients || !problem.startsWith("query("))
            .toList());
  }

  /** Never throws, because a service must start whatever the walk makes of its types. */
  static void warnOfProblems(TypedService<?> service) {
    try {
      List<String> problems = of(service).problems;
      if (!problems.isEmpty()) {
        FormatLog.warn(list(CANNOT_STORE, problems));
      }
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      FormatLog.warn("the types of the service could not be checked: " + e);
    }
  }

  /** Also returns what the empty state loses, of which a server only warns. */
  static <S> List<String> problemsWithEmptyState(TypedService<S> service) {
    List<String> all = new ArrayList<>(of(service).problems);
    try (var capture = new CheckedSnapshots<>(
            service.state, service.settings.sharing, "the empty state")
        .capture(service.empty.get(), /* hasDigest= */ true)) {
      capture.writeTo(OutputStream.nullOutputStream());
    } catch (IOException | IllegalStateException e) {
      if (all.isEmpty() || e.getCause() == null) {
        all.add("in the empty state, " + e.getMessage());
      }
    }
    return all;
  }

  static String list(String title, Collection<String> lines) {
    return title + "\n- " + String.join("\n- ", lines);
  }
}
