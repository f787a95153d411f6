// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.text.Failures;
import io.quorate.transport.netty.overview.Overview;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The outcome of a command for each group. */
public final class GroupResults {
  /** Number of different reasons that the text shows. */
  private static final int MAX_REASONS = 10;

  private final Set<GroupId> done = new TreeSet<>();
  private final Set<GroupId> unchanged = new TreeSet<>();
  private final SortedMap<GroupId, String> failed = new TreeMap<>();
  private final List<String> gaps = new ArrayList<>();
  private final Map<String, Object> servers = new LinkedHashMap<>();

  public void onDone(GroupId group) {
    done.add(group);
  }

  /** Notes a group that needs nothing, for example after an earlier run of the command. */
  public void onUnchanged(GroupId group) {
    unchanged.add(group);
  }

  public void onFailed(GroupId group, String reason) {
    failed.put(group, reason);
  }

  /** Notes why the command may have missed groups, which is a failure. */
  public void onGap(String sentence) {
    gaps.add(sentence);
  }

  /** Notes the servers that have not listed their groups, and the gaps that count as failures. */
  public void addServers(Overview overview, List<String> sentences) {
    gaps.addAll(sentences);
    servers.put("silentServers", overview.silent().keySet());
  }

  /** Counts the groups that no server runs as failed, because the command cannot reach them. */
  public void addStored(Overview overview) {
    overview.stored().forEach((group, server) -> onFailed(group, whyStored(server)));
  }

  public static String whyStored(NodeId server) {
    return server
        + " has data of the group, but no server that answers runs it. Start or delete the group";
  }

  public boolean isSuccess() {
    return failed.isEmpty() && gaps.isEmpty();
  }

  public boolean hasFailedGroups() {
    return !failed.isEmpty();
  }

  /** Prints only the failures of a check before a command, and returns the exit code. */
  public int refuse(Output output, String last) {
    done.clear();
    return print(output, Map.of(), "", "", last);
  }

  /**
   * Prints the results, and returns the exit code.
   *
   * @param further further keys of the JSON
   * @param doneWords what has happened to the groups that are done
   * @param unchangedWords why groups have needed nothing
   * @param last last line
   */
  public int print(
      Output output, Map<String, ?> further, String doneWords, String unchangedWords, String last) {
    Map<String, Object> map = new LinkedHashMap<>(further);
    map.put("done", GroupFormat.numbers(done));
    map.put("unchanged", GroupFormat.numbers(unchanged));
    map.put(
        "failed",
        failed.entrySet().stream()
            .map(one ->
                new TreeMap<>(Map.of("group", one.getKey().value(), "reason", one.getValue())))
            .toList());
    map.put("gaps", gaps);
    map.putAll(servers);
    List<String> lines = new ArrayList<>();
    if (!done.isEmpty()) {
      lines.add(doneWords + ": " + GroupFormat.describe(done) + ".");
    }
    if (!unchanged.isEmpty()) {
      lines.add(unchangedWords + ": " + GroupFormat.describe(unchanged) + ".");
    }
    Map<String, List<GroupId>> reasons = new LinkedHashMap<>();
    failed.forEach((group, why) -> reasons
        .computeIfAbsent(Failures.withoutNumbers(why), _ -> new ArrayList<>())
        .add(group));
    reasons.values().stream().limit(MAX_REASONS).forEach(groups -> lines.add(failure(groups)));
    if (reasons.size() > MAX_REASONS) {
      lines.add(
          "Failed in all: " + GroupFormat.describe(failed.keySet()) + ". --json has every reason.");
    }
    lines.addAll(gaps);
    lines.add(last);
    output.print(map, String.join(System.lineSeparator(), lines));
    return isSuccess() ? 0 : 1;
  }

  private String failure(List<GroupId> groups) {
    List<String> reasons =
        groups.stream().map(group -> failed.get(group)).distinct().toList();
    return "Failed: " + GroupFormat.describe(groups)
        + (reasons.size() > 1 ? ", for example: " : ": ") + reasons.get(0);
  }
}
