// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.message.Message;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Report;
import io.quorate.testing.simulation.gray.Episode.Request;
import io.quorate.testing.simulation.gray.Episode.Share;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The story of a run, for the diagnosis of a failure. */
final class Timeline {
  enum Detail {
    NOTHING,

    /** The log, the reports, and the outcomes of the requests that began after each report. */
    REPORTS,

    /** Also each message. */
    MESSAGES
  }

  private static final int PROBES_PER_LINE = 2;

  private record Line(long at, String text) {}

  private final Detail detail;
  private final List<Line> lines = new ArrayList<>();

  Timeline(Detail detail) {
    this.detail = detail;
  }

  void add(long at, String text) {
    if (detail != Detail.NOTHING) {
      lines.add(new Line(at, text));
    }
  }

  void add(long at, Message message) {
    if (detail == Detail.MESSAGES) {
      add(at, "> " + message);
    }
  }

  void add(Contention.Command command) {
    if (detail != Detail.NOTHING) {
      add(command.at(), command.toString());
    }
  }

  void add(Episode episode) {
    if (detail == Detail.NOTHING) {
      return;
    }
    for (List<Probe> probes : List.of(episode.probes(), episode.recovery())) {
      for (int i = 0; i < probes.size(); i += PROBES_PER_LINE) {
        long at = probes.get(i).at();
        List<Request> requests =
            episode.requestsBetween(at, at + PROBES_PER_LINE * Episode.PROBE_INTERVAL);
        probes
            .get(i)
            .reports()
            .forEach((id, report) -> add(
                at,
                "| " + id + " "
                    + describe(
                        report,
                        requests.stream()
                            .filter(request -> request.server().equals(id))
                            .toList())));
      }
    }
  }

  private static String describe(Report report, List<Request> requests) {
    Health health = report.health();
    return report.groups().stream().map(Timeline::describe).toList()
        + " commands " + Share.of(requests, request -> !request.isRead())
        + ", reads " + Share.of(requests, Request::isRead)
        + (health.ready() ? ", ready " : ", NOT READY: " + health.waitsFor() + " ")
        + health.findings().stream()
            .map(found -> found.kind() + " " + found.server())
            .toList()
        + requests.stream()
            .filter(request -> request.outcome().isCompletedExceptionally())
            .findFirst()
            .map(request ->
                request.outcome().handle((value, e) -> " " + e.getMessage()).join())
            .orElse("");
  }

  /** Returns the leader and the term, and the applied, the committed and the last index. */
  private static String describe(RaftStatus status) {
    return Objects.toString(status.leader(), "-") + "@" + status.term() + " " + status.lastApplied()
        + "/" + status.commitIndex() + "/" + status.lastIndex();
  }

  List<String> lines() {
    return lines.stream()
        .sorted(Comparator.comparingLong(Line::at))
        .map(line -> String.format(Locale.ROOT, "%8.3f %s", line.at / 1e9, line.text))
        .toList();
  }
}
