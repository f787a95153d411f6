// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.logging.LogManager;

/** Repeats scenes until the memory has run out once at each of their places. */
final class AllocationSearch {
  /** Number of runs in a row without a new place that end a scene. Threads vary its path. */
  private static final int IDLE_RUNS = 10;

  /** Number of places that end a scene early, provided that one of them is in the JDK. */
  private static final int PLACES = Integer.getInteger("memory.places", Integer.MAX_VALUE);

  private interface Scene {
    void play(Shortage shortage) throws IOException;
  }

  private final int failures;
  private final Recoveries recoveries = new Recoveries();
  private int violations;

  private AllocationSearch(int failures) {
    this.failures = failures;
  }

  /** Takes "node", "peer" or "client", and the number of allocations that fail in a row. */
  public static void main(String[] arguments) throws IOException {
    LogManager.getLogManager().reset(); // Netty would print each error.
    AllocationSearch search = new AllocationSearch(Integer.parseInt(arguments[1]));
    if (arguments[0].equals("node")) {
      search.repeat("deadlines", shortage -> new NodeScenes(shortage).deadlines());
      search.repeat("stop", shortage -> new NodeScenes(shortage).stop());
      search.repeat("results", shortage -> new NodeScenes(shortage).results());
    } else if (arguments[0].equals("peer")) {
      search.repeat("restart", shortage -> new PeerScene().play(shortage, search.recoveries));
    } else {
      search.repeat("numbers", ClientScenes::numbers);
      try (ClientScenes scenes = new ClientScenes()) {
        search.repeat("second attempts", scenes::secondAttempts);
        search.repeat("results", shortage -> scenes.results(shortage, search.recoveries));
        search.repeat("deadlines", scenes::deadlines);
      }
    }
    System.exit(search.violations == 0 ? 0 : 1);
  }

  private void repeat(String name, Scene scene) throws IOException {
    Set<List<String>> tried = new HashSet<>();
    scene.play(new Shortage(tried, 0)); // loads the classes
    int idleRuns = 0;
    while (idleRuns < IDLE_RUNS && (tried.size() < PLACES || !includesJdk(tried))) {
      Shortage shortage = new Shortage(tried, failures);
      try {
        scene.play(shortage);
      } catch (AssertionError e) {
        violations++;
        System.out.println(name + ": " + e.getMessage() + " after " + shortage.place());
      }
      idleRuns = shortage.place().isEmpty() ? idleRuns + 1 : 0;
    }
    for (List<String> place : recoveries.awaitAll()) {
      violations++;
      System.out.println(name + ": no recovery after " + place);
    }
    System.out.println(name + ": " + tried.size() + " places");
    // The JVM ignores the exceptions of an agent.
    if (!includesJdk(tried)) {
      throw new AssertionError("no allocation of the JDK has failed: the agent may not work");
    }
  }

  private static boolean includesJdk(Set<List<String>> places) {
    return places.stream().anyMatch(place -> place.get(0).startsWith("java.util."));
  }
}
