// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A service whose one command is a list of steps, so that it can throw at any point. */
final class Club {
  static final TypedService<Club> WITHOUT_SETUP = TypedService.of(
          Club::new, Command.class, Question.class)
      .withTimers(club -> club.alarms.isEmpty() ? null : club.alarms.firstKey(), Club::ring)
      .withIdempotencyKeys(Duration.ofHours(1));

  static final TypedService<Club> SERVICE =
      WITHOUT_SETUP.withSetup(club -> club.names.addAll(club.points.keySet()));

  TreeMap<String, Long> points = new TreeMap<>();
  LinkedHashMap<String, Long> recent = new LinkedHashMap<>();
  TreeMap<String, List<Long>> lists = new TreeMap<>();
  TreeMap<Instant, String> alarms = new TreeMap<>();
  Map<String, Map<String, Long>> hashed = new HashMap<>();
  String ballast = "";

  @Nullable
  List<String> notes;

  /** The keys of {@link #points}. */
  final transient TreeSet<String> names = new TreeSet<>();

  enum Step {
    SCORE,
    /** Changes only an order, which no digest shows. */
    TOUCH,
    /** Turns null into an empty list and back, which no digest shows either. */
    FLIP,
    /** Puts the command's own list into the state. */
    KEEP,
    APPEND,
    HASH,
    ALARM,
    /** Changes only the index. A command with this step must throw. */
    ANNOUNCE,
    /** Leaves a state that JSON cannot write. A command with this step must throw. */
    SPOIL,
    REFUSE,
    THROW,
    THROW_CHECKED
  }

  sealed interface Command<R> extends TypedCommand<Club, R> {}

  sealed interface Question<R> extends TypedQuery<Club, R> {}

  record Steps(String name, List<Step> steps, List<Long> list) implements Command<Long> {
    Steps(String name, Step... steps) {
      this(name, List.of(steps), List.of(1L));
    }

    @Override
    public Long apply(Club club, CommandContext context) {
      steps.forEach(step -> take(step, club, context));
      return club.points.getOrDefault(name, 0L) * 100 + club.names.size();
    }

    private void take(Step step, Club club, CommandContext context) {
      switch (step) {
        case SCORE -> club.score(name, context.index() + context.version());
        case TOUCH ->
          club.recent.put(name, Optional.ofNullable(club.recent.remove(name)).orElse(1L));
        case FLIP -> club.notes = club.notes == null ? new ArrayList<>() : null;
        case KEEP -> club.lists.put(name, list);
        case APPEND ->
          club.lists.computeIfAbsent(name, any -> new ArrayList<>()).add(context.index());
        case HASH ->
          club.hashed
              .computeIfAbsent(name, any -> new HashMap<>())
              .put("k" + context.index() % 40, 1L);
        case ALARM -> club.alarms.put(context.time().plusMillis(40), name);
        case ANNOUNCE -> club.names.add("new " + name);
        case SPOIL -> club.recent.put(null, 1L);
        case REFUSE -> throw new RefusedException("refused");
        case THROW -> throw new IllegalStateException("a bug");
        case THROW_CHECKED -> Club.<RuntimeException>sneak(new IOException("as from Kotlin"));
      }
    }
  }

  record Grow(int bytes) implements Command<Integer> {
    @Override
    public Integer apply(Club club, CommandContext context) {
      club.ballast = "x".repeat(bytes);
      return bytes;
    }
  }

  record Names() implements Question<List<String>> {
    @Override
    public List<String> answer(Club club) {
      return List.copyOf(club.names);
    }
  }

  /** Shows all of the state, with each order that counts. */
  record Everything() implements Question<String> {
    @Override
    public String answer(Club club) {
      var hashed = new TreeMap<String, Object>();
      club.hashed.forEach((name, map) -> hashed.put(name, new TreeMap<>(map)));
      return List.of(club.points, club.recent, club.lists, club.alarms, hashed, club.names) + " "
          + club.notes + " " + club.ballast.length();
    }
  }

  private void score(String name, long more) {
    names.add(name);
    points.merge(name, more, Long::sum);
  }

  private void ring(Instant now) {
    var due = alarms.headMap(now, true);
    due.values().forEach(name -> score(name, now.toEpochMilli() % 7));
    due.clear();
  }

  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void sneak(Throwable checked) throws T {
    throw (T) checked;
  }
}
