// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a setup hands to a state or takes from it, and what queries and timers may write. */
class SetupTest {
  private final Settings settings = new Settings();
  private final Queue<String> outbox = new ArrayDeque<>();
  private final List<Map<String, Integer>> gauges = new ArrayList<>();

  private final BareReplica<Desk> replica =
      new BareReplica<>(TypedService.of(Desk::new, Command.class, Question.class)
          .withSetup(desk -> {
            desk.settings = settings;
            desk.outbox = outbox;
            desk.names = desk.seats.keySet();
            desk.readOnly = Collections.unmodifiableMap(desk.seats);
            desk.lengths = new HashMap<>();
            desk.seats.keySet().forEach(name -> desk.lengths.put(name, name.length()));
            gauges.add(desk.lengths);
          }));

  static final class Settings {
    final List<String> seen = new ArrayList<>();
    int calls;
  }

  static final class Desk {
    TreeMap<String, Integer> seats = new TreeMap<>();
    int asked;
    transient Settings settings;
    transient Queue<String> outbox;
    transient Set<String> names;
    transient Map<String, Integer> readOnly;
    transient Map<String, Integer> lengths;
    transient Map<String, Integer> cache;
    transient boolean isLoaded;
  }

  sealed interface Command extends TypedCommand<Desk, String> {}

  sealed interface Question extends TypedQuery<Desk, String> {}

  record Book(String name, boolean refuses) implements Command {
    @Override
    public String apply(Desk desk, CommandContext context) {
      desk.seats.put(name, 1);
      desk.lengths.put(name, name.length());
      desk.settings.seen.add(name);
      desk.settings.calls++;
      desk.outbox.add(name);
      if (desk.isLoaded) {
        desk.cache.put(name, 1);
      }
      if (refuses) {
        throw new RefusedException("full");
      }
      return desk.names + " " + desk.readOnly + " " + desk.lengths.size();
    }
  }

  record Cached() implements Question {
    @Override
    public String answer(Desk desk) {
      if (!desk.isLoaded) {
        desk.cache = new HashMap<>(desk.seats);
        desk.isLoaded = true;
      }
      desk.seats.computeIfAbsent("visitor", name -> 0);
      return desk.cache + " " + ++desk.asked;
    }
  }

  @Test
  void anObjectFromOutsideIsNeitherReplacedNorRestored() {
    List<String> seen = settings.seen;
    replica.apply(new Book("a", false));
    replica.apply(new Book("b", true));
    assertThat(replica.machine.state().settings).isSameAs(settings);
    assertThat(settings.seen).isSameAs(seen).containsExactly("a", "b");
    assertThat(settings.calls).isEqualTo(2);
    assertThat(outbox).containsExactly("a", "b");
  }

  @Test
  void viewsAndReferencesOfTheSetupStayValid() throws IOException {
    replica.apply(new Book("a", false));
    replica.restoreFrom(replica);
    replica.apply(new Book("b", true));
    assertThat(replica.apply(new Book("cc", false))).isEqualTo("\"[a, cc] {a=1, cc=1} 2\"");
    assertThat(gauges.getLast()).isEqualTo(Map.of("a", 1, "cc", 2));
  }

  @Test
  void aQueryKeepsOnlyWhatItWritesToTransientFields() {
    replica.apply(new Book("a", false));
    assertThat(replica.ask(new Cached())).isEqualTo("\"{a=1} 1\"");
    replica.apply(new Book("b", true));
    replica.apply(new Book("c", false));
    assertThat(replica.ask(new Cached())).isEqualTo("\"{a=1, c=1} 1\"");
    assertThat(replica.machine.state().seats).containsOnlyKeys("a", "c");
  }
}
