// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** The guide's service with an index and settings. */
final class Staff {
  static TypedService<Staff> service(Settings settings) {
    return TypedService.of(Staff::new, Command.class, Question.class).withSetup(staff -> {
      staff.settings = settings; // If apply reads them, they must be equal on all servers.
      staff.people.values().forEach(staff::index);
    });
  }

  TreeMap<String, Person> people = new TreeMap<>();
  transient TreeMap<String, TreeSet<String>> byTeam = new TreeMap<>();
  transient Settings settings;

  void index(Person person) { // Commands call it too.
    byTeam.computeIfAbsent(person.team(), _ -> new TreeSet<>()).add(person.name());
  }

  record Settings(int maxPeople) {}

  record Person(String name, String team) {}

  sealed interface Command<R> extends TypedCommand<Staff, R> {}

  sealed interface Question<R> extends TypedQuery<Staff, R> {}

  record Hire(Person person) implements Command<Integer> {
    @Override
    public Integer apply(Staff staff, CommandContext context) {
      if (staff.people.size() >= staff.settings.maxPeople()
          || staff.people.putIfAbsent(person.name(), person) != null) {
        throw new RefusedException("no vacancy");
      }
      staff.index(person);
      return staff.people.size();
    }
  }

  record Team(String name) implements Question<List<String>> {
    @Override
    public List<String> answer(Staff staff) {
      return List.copyOf(staff.byTeam.getOrDefault(name, new TreeSet<>()));
    }
  }
}
