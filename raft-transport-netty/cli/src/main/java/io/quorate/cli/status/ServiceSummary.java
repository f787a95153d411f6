// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import static java.util.Objects.requireNonNull;

import io.quorate.cli.status.Availability.State;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whether a cluster serves, in the words of {@code status} and of the page. The weakest group
 * decides.
 *
 * @param isSplit whether two different clusters have answered
 */
public record ServiceSummary(Map<GroupId, Availability> groups, boolean isSplit) {
  public State state() {
    return isSplit
        ? State.DOWN
        : groups.values().stream()
            .map(Availability::state)
            .min(Comparator.naturalOrder())
            .orElse(State.UNKNOWN);
  }

  public boolean isServing() {
    return state() == State.SERVING;
  }

  /** Returns the number of further servers that the cluster can lose. */
  public int spare() {
    return isServing()
        ? groups.values().stream().mapToInt(Availability::spare).min().orElse(0)
        : 0;
  }

  /** Returns the summary about a subject. It mentions the problems if nothing else shows them. */
  public String sentence(String name, long problems) {
    if (isSplit) {
      return "Two different clusters answer to the name " + name + ".";
    } else if (groups.isEmpty()) {
      return name + " may be down: no server reports a group.";
    }
    State state = state();
    int spare = spare();
    List<GroupId> weakest = groups.entrySet().stream()
        .filter(group -> group.getValue().state() == state && group.getValue().spare() == spare)
        .map(Map.Entry::getKey)
        .toList();
    String trouble = problems == 0 ? "" : " with " + count(problems, "problem", "problems");
    String words = switch (state) {
      case DOWN -> " is not serving" + where(weakest) + why(weakest);
      case OVERLOADED -> " is overloaded" + where(weakest) + why(weakest);
      case UNKNOWN -> " may be down" + where(weakest) + why(weakest);
      case SERVING ->
        spare == 0
            ? " is serving, but cannot lose another server" + where(weakest)
            : " is serving" + trouble + ", and can lose "
                + count(spare, "more server", "more servers");
    };
    return name + words + ".";
  }

  /** Returns a sentence for each voter that answers, but is no spare in some group. */
  public List<String> aboutUnfit() {
    Map<NodeId, String> sentences = new TreeMap<>();
    groups
        .values()
        .forEach(group ->
            group.unfit().forEach((id, why) -> sentences.putIfAbsent(id, noSpare(id, why))));
    return List.copyOf(sentences.values());
  }

  public static String noSpare(NodeId server, String why) {
    return server + " does not count as a spare, because " + why + ".";
  }

  private String where(List<GroupId> hit) {
    if (hit.size() == groups.size()) {
      return "";
    }
    return hit.size() == 1
        ? " in group " + hit.get(0).value()
        : String.format(Locale.ROOT, " in %,d of %,d groups", hit.size(), groups.size());
  }

  private String why(List<GroupId> hit) {
    List<String> reasons = hit.stream()
        .map(id -> requireNonNull(groups.get(id)).reason())
        .distinct()
        .toList();
    return reasons.size() == 1 ? ": " + reasons.get(0) : "";
  }

  public static String count(long number, String one, String many) {
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? one : many);
  }
}
