// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.typed;

import static java.util.stream.Collectors.joining;

import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.Since;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The second release of a correct typed service. It keeps notes in order, like a ledger, and a
 * timer files each note shortly afterwards. So equal files show equal histories.
 */
final class Notes {
  static final TypedService<Notes> SERVICE = TypedService.of(
          Notes::new, Command.class, Question.class)
      .withTimers(Notes::nextFiling, Notes::file)
      .withIdempotencyKeys(Duration.ofHours(1))
      .withRemoteClients();

  private static final Duration DELAY = Duration.ofMillis(300);

  final ArrayList<Note> notes = new ArrayList<>();

  /** The times at which the first notes were filed. */
  final ArrayList<Instant> filed = new ArrayList<>();

  @Since(2)
  final TreeMap<String, Integer> stars = new TreeMap<>();

  record Note(String text, Instant due, @Since(2) int stars) {}

  sealed interface Command<R> extends TypedCommand<Notes, R> {}

  sealed interface Question<R> extends TypedQuery<Notes, R> {}

  /** Returns the position of the new note. */
  record Add(String text, @Since(2) int stars) implements Command<Long> {
    @Override
    public Long apply(Notes state, CommandContext context) {
      if (stars < 0 || text.length() > 40) {
        throw new RefusedException("no such note");
      }
      if (stars > 0) {
        state.stars.merge(text, stars, Integer::sum);
      }
      state.notes.add(new Note(text, context.time().plus(DELAY), stars));
      return state.notes.size() - 1L;
    }
  }

  record Content() implements Question<String> {
    @Override
    public String answer(Notes state) {
      return state.notes.stream().map(Note::text).collect(joining(" "));
    }
  }

  record Filed() implements Question<String> {
    @Override
    public String answer(Notes state) {
      return state.filed.stream().map(Instant::toString).collect(joining(" "));
    }
  }

  record FiledNote(int position) implements Question<Optional<Note>> {
    @Override
    public Optional<Note> answer(Notes state) {
      return position < state.filed.size()
          ? Optional.of(state.notes.get(position))
          : Optional.empty();
    }
  }

  @Nullable
  Instant nextFiling() {
    return filed.size() < notes.size() ? notes.get(filed.size()).due() : null;
  }

  void file(Instant now) {
    for (Instant due = nextFiling(); due != null && !due.isAfter(now); due = nextFiling()) {
      filed.add(now);
    }
  }
}
