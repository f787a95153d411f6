// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import static java.util.Objects.requireNonNull;

import io.quorate.examples.gray.Records.Claim;
import io.quorate.examples.gray.Records.Report;
import io.quorate.examples.gray.Records.Request;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The comparison of a row's outcomes with the promises. The requests of the last five seconds show
 * the truth, and all reports are measured against it. Callers count as served from 90 % of
 * successes on, and as failing below 10 % of their commands. Between these, any report is accepted.
 *
 * @param until end of the judged time, in milliseconds since the start of the fault
 */
record Judgement(Row row, List<String> sick, Map<String, Records> records, long until) {
  static final long REQUEST_TIMEOUT = 10_000;
  static final long WINDOW = 5_000;
  static final String HEADER = """
      | fault | successes on healthy servers | on sick servers | of the client | service back | reports true | late or false |
      |---|---|---|---|---|---|---|""";

  private static final long SECOND = 1_000;
  private static final List<String> CLIENT = List.of(Cluster.OUTSIDER);

  /** One report, and whether it was true. */
  private record Sample(long at, boolean isTrue) {}

  /** Returns whether all judged requests have ended, and the slowest report has arrived. */
  boolean isComplete() {
    return requests(List.copyOf(records.keySet()), 0, until)
            .allMatch(request -> request.endedAt() != Records.NEVER)
        && Stream.of(of(Cluster.OUTSIDER).status(), of(Cluster.OUTSIDER).page())
            .allMatch(claims -> claims.stream().anyMatch(claim -> claim.at() >= until));
  }

  /** Returns the promises that have held neither since they were due, nor for ten seconds. */
  List<String> broken() {
    return notKeptFrom(Math.max(2 * REQUEST_TIMEOUT, until - 2 * WINDOW));
  }

  /** Returns whether a request has failed or waited, or a server has had a finding. */
  boolean hasFaultShown() {
    return requests(Cluster.SERVERS, 0, until)
            .anyMatch(
                request -> !request.isSuccess() || request.endedAt() - request.sentAt() > SECOND)
        || reports(Cluster.SERVERS)
            .anyMatch(report -> report.at() > 0 && !report.findings().isEmpty());
  }

  private List<String> notKeptFrom(long time) {
    Map<String, Long> kept = reportsTrueSince();
    if (sick.size() == 1 && !isOnlyReported()) {
      kept.put("1: healthy servers serve", servedSince(healthy()));
      kept.put("2: the client is served", servedSince(CLIENT));
    }
    kept.values().removeIf(since -> since <= time);
    return List.copyOf(kept.keySet());
  }

  /** Returns whether the fault fails short timeouts, but is below the limits for an action. */
  private boolean isOnlyReported() {
    return row.fault() == Fault.CPU_SLOW && row.options().contains(Row.Option.SHORT);
  }

  /** Returns the time from which each kind of report has been true. */
  private Map<String, Long> reportsTrueSince() {
    Map<String, Long> since = new TreeMap<>();
    boolean isServing = isServed(expectedToServe(), until - WINDOW, until);
    boolean isOutage = fails(Cluster.SERVERS);
    if (isServing) {
      since.put("2: serving servers are ready", eachReport(expectedToServe(), Report::isReady));
    }
    // A paused server answers no probe.
    if (isServing && fails(sick) && row.fault() != Fault.CPU_HUNG && !isOnlyReported()) {
      since.put("2: a failing server is not ready", eachReport(sick, report -> !report.isReady()));
    }
    if (healthy().isEmpty() && !row.fault().isHang()) {
      since.put(
          "3: a server stays ready",
          eachSecond(reports -> reports.stream().anyMatch(Report::isReady)
              || reports.stream().allMatch(report -> report.leader().isEmpty())));
      since.put(
          "3: no server blames itself",
          eachReport(sick, report -> !report.waitsFor().contains("other servers can")));
    }
    if (row.fault() == Fault.CPU_SLOW) {
      since.put(
          "4: pauses are reported",
          eachReport(sick, report -> report.findings().contains("was paused")));
    }
    if (isOutage) {
      since.put(
          "4: a finding",
          eachSecond(
              reports -> reports.stream().anyMatch(report -> !report.findings().isEmpty())));
    }
    since.put(
        "4: no advice to start",
        eachReport(Cluster.SERVERS, report -> !report.findings().contains(". Start ")));
    boolean lacksSpare = row.fault().isHang() || (fails(sick) && !isOnlyReported());
    Predicate<Claim> isTrue = claim -> !(isOutage && !isOnlyReported() && claim.saysServing())
        && !(isServing && !claim.saysServing())
        && !(lacksSpare && claim.promisesSpare());
    since.put("5: status", eachClaim(of(Cluster.OUTSIDER).status(), isTrue));
    since.put("5: page", eachClaim(of(Cluster.OUTSIDER).page(), isTrue));
    if (Collections.disjoint(lastVerdicts(Records::status), lastVerdicts(Records::page))) {
      since.put("5: status and page agree", Records.NEVER);
    }
    return since;
  }

  /** Returns what the latest claims say about the service. A mere "problems" fits either answer. */
  private List<Boolean> lastVerdicts(Function<Records, List<Claim>> source) {
    return source.apply(of(Cluster.OUTSIDER)).stream()
        .filter(claim -> claim.at() >= until - WINDOW)
        .map(Claim::saysServing)
        .toList();
  }

  private long eachClaim(List<Claim> claims, Predicate<Claim> isTrue) {
    return trueSince(claims.stream().map(claim -> new Sample(claim.at(), isTrue.test(claim))));
  }

  private long eachReport(List<String> servers, Predicate<Report> isTrue) {
    return trueSince(reports(servers).map(report -> new Sample(report.at(), isTrue.test(report))));
  }

  private long eachSecond(Predicate<List<Report>> areTrue) {
    return trueSince(reports(Cluster.SERVERS)
        .collect(Collectors.groupingBy(report -> Math.floorDiv(report.at(), SECOND)))
        .entrySet()
        .stream()
        .map(second -> new Sample(second.getKey() * SECOND, areTrue.test(second.getValue()))));
  }

  /** Returns the time of the sample after the last false one. Samples must reach the end. */
  private long trueSince(Stream<Sample> samples) {
    long since = 0;
    for (Sample sample : samples
        .filter(one -> one.at >= 0)
        .sorted(Comparator.comparingLong(Sample::at))
        .toList()) {
      since = sample.isTrue ? Math.min(since, sample.at) : Records.NEVER;
      if (sample.at >= until) {
        return since;
      }
    }
    return Records.NEVER;
  }

  /** Returns the start of the time in which these callers were served in every second. */
  private long servedSince(List<String> callers) {
    if (!isServed(callers, until - WINDOW, until)) {
      return Records.NEVER;
    }
    long since = until - WINDOW;
    while (since > 0
        && (isServed(callers, since - SECOND, since)
            || requests(callers, since - SECOND, since).findAny().isEmpty())) {
      since -= SECOND;
    }
    return since;
  }

  /**
   * Returns the end of the last disturbance: a second with failed requests, or a command that took
   * a second longer than those at the end. A failover often only delays commands.
   */
  private long serviceBack() {
    long usual = requests(expectedToServe(), until - WINDOW, until)
        .filter(Request::isSuccess)
        .mapToLong(request -> request.endedAt() - request.sentAt())
        .max()
        .orElse(0);
    return requests(expectedToServe(), 0, until)
        .filter(
            request -> request.isSuccess() && request.endedAt() - request.sentAt() > usual + SECOND)
        .mapToLong(Request::endedAt)
        .reduce(servedSince(expectedToServe()), Math::max);
  }

  private boolean isServed(List<String> callers, long from, long to) {
    return share(requests(callers, from, to)) >= 0.9;
  }

  private boolean fails(List<String> callers) {
    return share(requests(callers, until - WINDOW, until).filter(Request::isCommand)) < 0.1;
  }

  private static double share(Stream<Request> requests) {
    return requests.mapToInt(request -> request.isSuccess() ? 1 : 0).average().orElse(0);
  }

  private List<String> healthy() {
    return Cluster.SERVERS.stream().filter(server -> !sick.contains(server)).toList();
  }

  private List<String> expectedToServe() {
    return healthy().isEmpty() ? sick : healthy();
  }

  private Records of(String process) {
    return requireNonNull(records.get(process));
  }

  private Stream<Request> requests(List<String> callers, long from, long to) {
    return callers.stream().flatMap(caller -> of(caller).sentBetween(from, to));
  }

  private Stream<Report> reports(List<String> servers) {
    return servers.stream().flatMap(server -> of(server).reports().stream());
  }

  /** Returns the line of the table. Its last column names what took over two request timeouts. */
  String toLine() {
    return Stream.of(
            row.text(),
            percent(healthy()),
            percent(sick),
            percent(CLIENT),
            seconds(serviceBack()),
            seconds(reportsTrueSince().values().stream().reduce(0L, Math::max)),
            String.join("; ", notKeptFrom(2 * REQUEST_TIMEOUT)))
        .collect(Collectors.joining(" | ", "| ", " |"));
  }

  private String percent(List<String> callers) {
    return callers.isEmpty() ? "-" : (int) (100 * share(requests(callers, 0, until))) + " %";
  }

  private String seconds(long millis) {
    return millis == Records.NEVER
        ? "not in " + until / SECOND + " s"
        : String.format(Locale.ROOT, "%.1f s", millis / 1e3);
  }
}
