// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.text.UserInput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Everything that happens in a run, decided before the run begins.
 *
 * <p>The text of a plan has a line of settings and a line for each event, in any order:
 * {@code 1250.500ms crash server=n2 keep=0.5}. An event that waits for a moment names it and the
 * delay after it: {@code 1250.500ms elected+0.300ms crash server=it keep=0.5}. Empty lines and
 * comments after a # are ignored.
 */
public record Plan(Settings settings, List<Event> events) {
  private static final String SETTINGS = "settings";
  private static final String UNIT = "ms";
  private static final String TIME = "\\d{1,12}\\.\\d{3}";
  private static final Pattern EVENT = Pattern.compile("(?<time>" + TIME + ")" + UNIT
      + "(?: +(?<moment>[^ +]+)\\+(?<after>" + TIME + ")" + UNIT + ")? +(?<action>.*)");

  /**
   * An action and its time.
   *
   * @param micros time since the beginning of the run
   * @param moment moment that the event waits for from then on, or null if the action happens at
   *     that time. All events that wait for the same moment happen when it comes.
   * @param afterMicros delay after the moment
   */
  public record Event(long micros, @Nullable Moment moment, long afterMicros, Action action) {
    /** Creates an event that happens at a fixed time. */
    public Event(long micros, Action action) {
      this(micros, null, 0, action);
    }

    @Override
    public String toString() {
      String when =
          moment == null ? "" : RecordText.kebab(moment.name()) + "+" + time(afterMicros) + " ";
      return time(micros) + " " + when + ActionText.write(action);
    }

    private static String time(long micros) {
      return String.format(Locale.ROOT, "%d.%03d%s", micros / 1000, micros % 1000, UNIT);
    }
  }

  public Plan {
    events = List.copyOf(events);
  }

  /** Returns a plan with the same settings and other events. */
  public Plan with(List<Event> others) {
    return new Plan(settings, others);
  }

  /**
   * Parses a text that {@link #toString} wrote.
   *
   * @throws PlanException if the text is not a valid plan; the message names the line
   */
  public static Plan parse(List<String> lines) throws PlanException {
    Settings settings = null;
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = UserInput.strip(lines.get(i).replaceAll("#.*", ""));
      try {
        if (line.startsWith(SETTINGS + " ")) {
          if (settings != null) {
            throw new PlanException("there is a second line of settings");
          }
          settings = parseSettings(line.substring(SETTINGS.length()).strip());
          settings.config();
          settings.sessionLimits();
        } else if (!line.isEmpty()) {
          events.add(parseEvent(line));
        }
      } catch (PlanException | IllegalArgumentException e) {
        throw new PlanException("line " + (i + 1) + ": " + e.getMessage());
      }
    }
    if (settings == null) {
      throw new PlanException("there is no line of settings");
    }
    return new Plan(settings, events);
  }

  /** Parses the settings. The list of features is optional, because saved plans may lack it. */
  private static Settings parseSettings(String text) throws PlanException {
    String complete = text.contains("features=") ? text : text + " features=-";
    return RecordText.parse(Settings.class, Arrays.asList(complete.split(" +")));
  }

  private static Event parseEvent(String line) throws PlanException {
    Matcher event = EVENT.matcher(line);
    if (!event.matches()) {
      throw new PlanException("'" + line + "' does not begin with a time like 1250.500ms");
    }
    long micros = micros(event.group("time"));
    Action action = ActionText.parse(event.group("action"));
    String moment = event.group("moment");
    return moment == null
        ? new Event(micros, action)
        : new Event(
            micros,
            RecordText.constant(Moment.class, moment),
            micros(event.group("after")),
            action);
  }

  private static long micros(String time) {
    return Long.parseLong(time.replace(".", ""));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(SETTINGS + " " + RecordText.write(settings) + "\n");
    for (Event event : events) {
      text.append(event).append('\n');
    }
    return text.toString();
  }
}
