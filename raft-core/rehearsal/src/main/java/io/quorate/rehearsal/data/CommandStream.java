// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.data;

import static java.util.Objects.requireNonNull;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.rehearsal.driver.LoggedCommand;
import io.quorate.rehearsal.driver.Place;
import io.quorate.runtime.apply.SessionReplay;
import io.quorate.session.KeyedCommand;
import io.quorate.session.LogRules;
import io.quorate.session.SessionTable;
import io.quorate.session.TimerPause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The entries as the state machine sees them. It gets only the time of a duplicate, of a command
 * that counts as failed, and of an entry that is no command. Of the entries that begin the current
 * rules, it gets only the last one.
 */
public final class CommandStream {
  private final @Nullable GroupLog log;
  private final SessionTable sessions;
  private final Set<Long> failed;
  private final Map<Long, CommandOutcome> outcomes;
  private final @Nullable SyntheticSuffix suffix;
  private Place place;
  private long time;

  CommandStream(ReplayStart origin, @Nullable GroupLog log, @Nullable SyntheticSuffix suffix) {
    this.log = log;
    this.suffix = suffix;
    this.sessions = SessionTable.fromBytes(origin.sessions());
    this.failed = log == null ? Set.of() : log.failedCommands();
    this.outcomes = log == null ? Map.of() : log.outcomes();
    this.place = origin.place();
    this.time = origin.metadata().time();
  }

  /** Returns the last entry that has been read, which need not be a command. */
  public Place place() {
    return suffix == null || place.index() < suffix.rise()
        ? place
        : place.withVersion(suffix.version());
  }

  /** Returns the time of that entry, in milliseconds since 1970. */
  public long time() {
    return time;
  }

  /** Reads at least one entry, and at most about a MiB up to this index. */
  public List<LoggedCommand> read(long through) throws IOException {
    if (suffix == null) {
      return readLog(through);
    } else if (place.index() < suffix.rise()) {
      return readLog(Math.min(through, suffix.rise()));
    } else if (place.index() < suffix.logEnd()) {
      place = place();
      return readLog(Math.min(through, suffix.logEnd()));
    }
    List<LoggedCommand> commands = new ArrayList<>();
    while (place.index() < through) {
      Bytes command = suffix.commands().get((int) (place.index() - suffix.logEnd()));
      place = place.next().withVersion(suffix.version());
      TimerPause pause = sessions.timerPause();
      int calls = pause != null && time < pause.until() ? 0 : CommandOutcome.ALL_CALLS;
      commands.add(new LoggedCommand(place, time, command).withTimerCalls(calls));
    }
    return commands;
  }

  private List<LoggedCommand> readLog(long through) throws IOException {
    List<LoggedCommand> commands = new ArrayList<>();
    for (LogEntry entry : requireNonNull(log).entries(place.index() + 1, through)) {
      Bytes payload = entry.payload();
      int version = entry.kind() == EntryKind.CONFIGURATION
          ? Math.max(place.version(), ClusterConfiguration.fromBytes(payload).version())
          : place.version();
      CommandOutcome outcome = outcomes.get(entry.index());
      int calls = sessions.timerCallsBefore(entry, outcome);
      sessions.afterTimers(entry, outcome);
      boolean isApplied = SessionReplay.pass(sessions, entry, failed.contains(entry.index()));
      LogRules rules = sessions.rules();
      place = new Place(entry.index(), entry.term(), version, rules.secret());
      time = entry.time();
      if (isApplied) {
        commands.add(new LoggedCommand(
            place,
            time,
            KeyedCommand.commandIn(entry),
            /* reachesApply= */ true,
            KeyedCommand.isIn(entry),
            calls));
      } else if (rules.haveJustBegun()) {
        commands.add(new LoggedCommand(
            place, time, rules.state(), /* reachesApply= */ false, /* hasKey= */ false, calls));
      } else if (!LogRules.isPart(entry)) {
        commands.add(LoggedCommand.timeOnly(place, time).withTimerCalls(calls));
      }
    }
    sessions.forgetSkipped(place.index());
    return commands;
  }
}
