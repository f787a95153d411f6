// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.cli.console.Table;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.spi.Unreachable;
import io.quorate.text.FindingKind.Trait;
import io.quorate.transport.netty.overview.Overview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster, put together from the status of each server.
 *
 * @param leader leader that most recently won an election, or null if none answers
 * @param servers all members, and other servers that answer
 * @param versions versions of the application's commands
 * @param findings problems that the servers report
 */
public record ClusterStatus(
    @Nullable NodeId leader,
    List<ServerStatus> servers,
    CommandVersions versions,
    List<Finding> findings) {
  /** Puts together what the servers of an overview say about one of its groups. */
  public static ClusterStatus of(Overview overview, GroupId group) {
    return of(Objects.requireNonNull(overview.groups().get(group)), overview.silent());
  }

  /**
   * Puts the answers of the servers together.
   *
   * @param answers answer of each server, at least one
   * @param silent servers that have not answered at all, with the reasons
   */
  public static ClusterStatus of(List<ServerReport> answers, Map<NodeId, Unreachable> silent) {
    RaftStatus best = best(answers);
    Map<NodeId, @Nullable RaftStatus> known = new TreeMap<>();
    best.configuration().members().forEach(member -> known.put(member, null));
    answers.forEach(answer -> known.put(answer.status().self(), answer.status()));
    List<ServerStatus> servers = known.entrySet().stream()
        .map(server -> ServerStatus.of(server.getKey(), server.getValue(), best))
        .toList();
    List<Finding> findings = Diagnosis.of(answers, silent);
    return new ClusterStatus(
        best.role() == RaftRole.LEADER ? best.self() : null,
        servers,
        CommandVersions.of(best.configuration()),
        findings);
  }

  /** Returns the status of the present leader, or of the server that knows most. */
  public static RaftStatus best(List<ServerReport> answers) {
    return answers.stream()
        .map(ServerReport::status)
        .max(Comparator.<RaftStatus, Boolean>comparing(status -> status.role() == RaftRole.LEADER)
            .thenComparingLong(RaftStatus::term)
            .thenComparingLong(RaftStatus::configurationIndex))
        .orElseThrow();
  }

  /**
   * Returns whether a server leads and nothing is wrong. An unfinished upgrade is not wrong,
   * because a rolling upgrade waits for a healthy cluster, whose next leader finishes it. A
   * degraded cluster still serves.
   */
  public boolean isHealthy() {
    return leader != null
        && findings.stream().allMatch(finding -> Trait.ADVISORY.isOf(finding.kind()));
  }

  /**
   * Returns the leader that the servers of the newest term follow, if it does not answer itself.
   */
  @Nullable
  NodeId silentLeader() {
    List<RaftStatus> answers =
        servers.stream().map(ServerStatus::status).filter(Objects::nonNull).toList();
    long term = answers.stream().mapToLong(RaftStatus::term).max().orElse(0);
    return answers.stream()
        .filter(status -> leader == null && status.term() == term)
        .map(RaftStatus::leader)
        .filter(Objects::nonNull)
        .filter(named -> answers.stream().noneMatch(status -> status.self().equals(named)))
        .findFirst()
        .orElse(null);
  }

  public Map<String, ?> toMap() {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("healthy", isHealthy());
    map.put("leader", leader);
    map.put("version", versions.current());
    map.put("findings", findings.stream().map(ClusterStatus::toMap).toList());
    map.put("servers", servers.stream().map(ServerStatus::toMap).toList());
    return map;
  }

  static Map<String, Object> toMap(Finding finding) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("kind", finding.kind());
    map.put("server", finding.server());
    map.put("problem", finding.problem());
    map.put("advice", finding.advice());
    return map;
  }

  public StatusText text() {
    Table table = new Table("SERVER", "ROLE", "TERM", "LAST", "APPLIED", "LAG");
    for (ServerStatus server : servers) {
      RaftStatus status = server.status();
      if (status == null) {
        table.add(server.id(), "?", "-", "-", "-", orDash(server.lag()));
      } else {
        table.add(
            server.id(),
            server.role(),
            status.term(),
            status.lastIndex(),
            status.lastApplied(),
            orDash(server.lag()));
      }
    }
    List<String> notes = new ArrayList<>();
    if (versions.hasSeveral()) {
      notes.add(versions.toString());
    }
    NodeId followed = silentLeader();
    if (followed != null) {
      notes.add("The servers that answer follow " + followed + ".");
    }
    findings.forEach(finding -> notes.add(finding.toString()));
    if (findings.isEmpty() && !isHealthy()) {
      notes.add("No server leads now. Look again in a few seconds.");
    }
    return new StatusText(table, notes, findings.isEmpty() && isHealthy());
  }

  private static String orDash(@Nullable Long number) {
    return number == null ? "-" : number.toString();
  }
}
