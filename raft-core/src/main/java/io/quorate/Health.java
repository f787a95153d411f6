// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import io.quorate.text.Printable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The health of a server at one moment. The text form is for operators: it says in plain English
 * what is wrong and what to do.
 *
 * <p>The server that knows a problem best reports it. So look at the health of all servers, or at
 * least at that of the leader, which reports the servers that do not answer.
 *
 * @param live the liveness: whether a restart of this server would not help. A server stays live
 *     without a quorum, because a restart brings no other server back.
 * @param ready the readiness: whether this server belongs to a cluster, knows a leader, and has
 *     applied everything that was committed when it started. A witness has only stored it. Its
 *     state must not be marked as diverged for a difference ({@link StateMachine#digest}). Its
 *     backlog must not outlast the request timeout while a majority is well ahead. A server with
 *     unapplied entries stays ready for one election timeout while a new term replaces a working
 *     leader. A rolling upgrade may go on to the next server.
 * @param waitsFor reason why this server is not ready, or an empty string
 * @param findings problems that an operator should solve; empty if all is well
 */
public record Health(boolean live, boolean ready, String waitsFor, List<Finding> findings) {
  /** Copies the list, and replaces unprintable characters by question marks. */
  public Health {
    waitsFor = Printable.line(requireNonNull(waitsFor, "waitsFor"));
    findings = List.copyOf(findings);
  }

  /**
   * Returns the findings of several servers or state machines. Each problem appears once. If a
   * server says that it has stopped, that also explains why it does not answer the others.
   */
  public static List<Finding> findings(Collection<Health> all) {
    List<Finding> distinct = new ArrayList<>();
    for (Health health : all) {
      for (Finding finding : health.findings) {
        if (distinct.stream().noneMatch(finding::isSameAs)) {
          distinct.add(finding);
        }
      }
    }
    Set<NodeId> stopped = distinct.stream()
        .filter(finding -> FindingKind.STOPPED.is(finding.kind()))
        .map(Finding::server)
        .collect(Collectors.toSet());
    distinct.removeIf(
        finding -> FindingKind.NO_ANSWER.is(finding.kind()) && stopped.contains(finding.server()));
    return distinct;
  }

  @Override
  public String toString() {
    String state = (live ? "live" : "not live")
        + (ready ? ", ready" : ", not ready: " + waitsFor)
        + (findings.isEmpty() ? ", no findings" : "");
    return findings.isEmpty()
        ? state
        : findings.stream()
            .map(Finding::toString)
            .collect(Collectors.joining("\n", state + "\n", ""));
  }
}
