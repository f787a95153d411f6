// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.trace;

import io.quorate.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Recorded runs as the TLA+ module {@code Recorded}, and the configuration with which TLC compares
 * them with the specification.
 */
public final class TraceModule {
  /** Vote of a server that has not voted. No server has this id. */
  static final String NOBODY = "nobody";

  private final List<RecordedRun> runs;
  private final Collection<NodeId> firstVoters;

  /**
   * Creates the module of these runs.
   *
   * @param firstVoters voters at the start, the same in all runs
   */
  public TraceModule(List<RecordedRun> runs, Collection<NodeId> firstVoters) {
    this.runs = List.copyOf(runs);
    this.firstVoters = new TreeSet<>(firstVoters);
  }

  /** Returns the content of {@code Recorded.tla}. */
  public String module() {
    return "---- MODULE Recorded ----\nRecorded == <<\n"
        + runs.stream().map(TraceModule::sequence).collect(Collectors.joining(",\n"))
        + "\n>>\n====\n";
  }

  private static String sequence(RecordedRun run) {
    return run.lines().stream()
        .map(line -> "  " + line)
        .collect(Collectors.joining(",\n", " <<\n", "\n >>"));
  }

  /** Returns the content of {@code QuorateTrace.cfg}, the configuration of TLC. */
  public String configuration() {
    TreeSet<NodeId> servers = new TreeSet<>(firstVoters);
    runs.forEach(run -> servers.addAll(run.servers()));
    return String.join(
        "\n",
        "INIT TraceInit",
        "NEXT TraceNext",
        "CONSTANTS",
        "  Server = " + set(servers),
        "  FirstVoters = " + set(firstVoters),
        "  Nobody = \"" + NOBODY + "\"",
        "  UsePreVote = TRUE",
        "  InstantDisk = FALSE",
        "  Without = {}",
        "  Sends <- WithinSendLimits",
        "INVARIANTS ElectionSafety LogMatching LeaderCompleteness StateMachineSafety",
        "  CommittedSurvives OneVoteATerm AcksAreBacked OneChangeAtATime",
        "");
  }

  private static String set(Collection<NodeId> nodes) {
    return nodes.stream()
        .map(node -> '"' + node.value() + '"')
        .collect(Collectors.joining(", ", "{", "}"));
  }

  /**
   * Returns the number of states that TLC finds if it accepts all runs: one for each line, and the
   * initial state of each run.
   */
  public long statesIfAccepted() {
    return runs.stream().mapToLong(run -> run.size() + 1L).sum();
  }
}
