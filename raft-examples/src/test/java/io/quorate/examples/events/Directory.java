// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.events;

import io.quorate.json.CommandContext;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

final class Directory {
  static final TypedService<Directory> SERVICE = TypedService.of(
          Directory::new, Command.class, Question.class)
      .withEvents(Event.class)
      .withTimedWork(Directory::nextExpiry, Directory::expire)
      .withRemoteClients();

  TreeMap<String, Instant> expiries = new TreeMap<>();
  TreeMap<Instant, List<String>> due = new TreeMap<>();

  sealed interface Event {}

  record Up(String host) implements Event {}

  record Down(String host) implements Event {}

  sealed interface Command<R> extends TypedCommand<Directory, R> {}

  sealed interface Question<R> extends TypedQuery<Directory, R> {}

  record Heartbeat(String host) implements Command<Instant> {
    @Override
    public Instant apply(Directory directory, CommandContext context) {
      Instant until = context.time().plusSeconds(15);
      directory.due.computeIfAbsent(until, _ -> new ArrayList<>()).add(host);
      if (directory.expiries.put(host, until) == null) {
        context.emit(new Up(host));
      }
      return until;
    }
  }

  record Hosts() implements Question<List<String>> {
    @Override
    public List<String> answer(Directory directory) {
      return List.copyOf(directory.expiries.keySet());
    }
  }

  Instant nextExpiry() {
    return due.isEmpty() ? null : due.firstKey();
  }

  void expire(CommandContext context) {
    var first = due.pollFirstEntry();
    for (String host : first.getValue()) {
      if (expiries.remove(host, first.getKey())) {
        context.emit(new Down(host));
      }
    }
  }
}
