// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.json.format.FormatWalk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What one {@link FormatWalk} finds in the state, the commands, the queries, their results and the
 * events.
 *
 * @param text the stored format
 * @param problems the types that cannot be stored
 * @param transients the paths of the transient collections in the state
 */
record ServiceFormat(String text, List<String> problems, List<String> transients) {
  static final String CANNOT_STORE = "JSON cannot store these parts of the service:";

  static ServiceFormat of(TypedService<?> service) {
    FormatWalk walk = new FormatWalk(
        service.state,
        record -> (service.commands.root.isAssignableFrom(record)
                ? service.commands
                : service.queries)
            .resultTypeOf(record));
    String state = walk.describe(service.state.type(), "state");
    List<String> transients = walk.transients();
    String roots = "# The stored format of a typed service, as of its last release.\nservice"
        + "\n  version: " + service.settings.version
        + "\n  state: " + state
        + "\n  commands: " + walk.describe(service.commands.json.type(), "command")
        + "\n  queries: " + walk.describe(service.queries.json.type(), "query") + "\n"
        + (service.settings.events == null
            ? ""
            : "  events: " + walk.describe(service.settings.events.type(), "event") + "\n");
    // Only a remote client encodes a query.
    return new ServiceFormat(
        roots + walk.text(),
        walk.problems().stream()
            .filter(problem -> service.settings.hasClients || !problem.startsWith("query("))
            .toList(),
        transients);
  }

  /** Returns the declarations that keep a service from starting, each with its repair. */
  static List<String> faultsOf(TypedService<?> service) {
    ServiceFormat format;
    try {
      format = of(service);
    } catch (StackOverflowError _) {
      return List.of(); // A generic type expands without end. Its values are still checked.
    }
    List<String> all = new ArrayList<>(format.problems);
    if (service.settings.setup == null) {
      format.transients.forEach(path -> all.add(path + ": a restore empties this transient field."
          + " Rebuild it in withSetup. For a cache that may start empty, pass an empty setup."));
    }
    return List.copyOf(all);
  }

  static IllegalArgumentException refusal(Collection<String> problems) {
    return new IllegalArgumentException(list(CANNOT_STORE, problems));
  }

  static String list(String title, Collection<String> lines) {
    return title + "\n- " + String.join("\n- ", lines);
  }
}
