// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import io.quorate.benchmark.cluster.Candidate;
import io.quorate.benchmark.host.Library;
import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.host.Scenario;
import io.quorate.benchmark.results.Report;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A table of the benchmark, with its candidates and loads. */
enum Part {
  PROCESSES("Three processes", Report.Layout.THROUGHPUT, 1, 80),
  ONE_JVM("One JVM", Report.Layout.THROUGHPUT, 1, 60),
  THRIFT("Without thrifty replication", Report.Layout.THROUGHPUT, 1, 80),
  USES("Groups, clients and a follower", Report.Layout.THROUGHPUT, 1.5, 90),
  GROUPS("100 groups", Report.Layout.THROUGHPUT, 1.5, 90),
  THOUSAND_GROUPS("1,000 groups", Report.Layout.THROUGHPUT, 3, 120),
  CLIENTS("16 clients", Report.Layout.THROUGHPUT, 1.5, 90),
  /** A slice is long enough for a snapshot of each server at the default rate. */
  SNAPSHOTS("Snapshots of 64 MiB at a fixed rate", Report.Layout.LATENCY, 15, 40),
  READY_COUNTER("The ready counter", Report.Layout.THROUGHPUT, 1, 32),
  WAITING("10,000 watches and 100,000 timers", Report.Layout.THROUGHPUT, 1.5, 32),
  COUNTS("Counts for each command", Report.Layout.COUNTS, 1, 80),
  GROUP_COUNTS("Counts for each command with 100 groups", Report.Layout.COUNTS, 1, 20),
  HEDGED_READS(
      "1,000 reads a second, hedged after " + Scenario.HEDGING_MILLIS + " ms",
      Report.Layout.HEDGING,
      1,
      24),
  OPEN("One group under open load", Report.Layout.SIDE_BY_SIDE, 1, 60),
  BUSY_GROUPS("100 busy groups, and the log cleaner", Report.Layout.SIDE_BY_SIDE, 1.5, 90),
  LONG_LINK(
      "A round trip of " + Scenario.ROUND_TRIP_MILLIS + " ms", Report.Layout.SIDE_BY_SIDE, 2, 60),
  STRUCTURES("A lock and a map from a client", Report.Layout.SIDE_BY_SIDE, 1, 90),
  START("The start of a server", Report.Layout.SIDE_BY_SIDE, 0, 0),
  CATCH_UP("A large database, beside 200 commands a second", Report.Layout.SIDE_BY_SIDE, 0, 8),
  FAILOVER(
      "Failover with a timeout of " + Scenario.ELECTION_MILLIS + " ms",
      Report.Layout.SIDE_BY_SIDE,
      1,
      4),
  READS("Linearizable reads on the leader", Report.Layout.SIDE_BY_SIDE, 1, 60);

  private static final int BYTES = 256;

  private final String title;
  private final Report.Layout layout;
  private final double sliceSeconds;
  private final double warmUpSeconds;

  Part(String title, Report.Layout layout, double sliceSeconds, double warmUpSeconds) {
    this.title = title;
    this.layout = layout;
    this.sliceSeconds = sliceSeconds;
    this.warmUpSeconds = warmUpSeconds;
  }

  String title() {
    return title;
  }

  Report.Layout layout() {
    return layout;
  }

  double sliceSeconds() {
    return sliceSeconds;
  }

  /** Returns the longest warm-up of one candidate. */
  double warmUpSeconds() {
    return warmUpSeconds;
  }

  List<Candidate> candidates() {
    Candidate leader = Candidate.quorate("leader", Scenario.LEADER);
    Candidate plain = Candidate.quorate("no snapshots", Scenario.NO_SNAPSHOTS);
    Candidate hedged = Candidate.quorate("hedged", Scenario.HEDGED_READS);
    return switch (this) {
      case PROCESSES ->
        besidePeers(
            Scenario.LEADER, Library.JGROUPS_RAFT, Library.JGROUPS_RAFT_NAGLE, Library.SOFA_JRAFT);
      case ONE_JVM -> besidePeers(Scenario.ONE_JVM, Library.JGROUPS_RAFT, Library.SOFA_JRAFT);
      case THRIFT ->
        List.of(leader, leader.control(), leader.variant("not thrifty", Scenario.NOT_THRIFTY));
      case USES ->
        List.of(
            leader,
            leader.control(),
            leader.variant("100 groups", Scenario.MANY_GROUPS),
            leader.variant("1 client", Scenario.ONE_CLIENT),
            leader.variant("16 clients", Scenario.MANY_CLIENTS),
            leader.variant("16 clients on one thread", Scenario.CLIENTS_ON_ONE_THREAD),
            leader.variant("follower", Scenario.FOLLOWER));
      case GROUPS -> besidePeers(Scenario.MANY_GROUPS, Library.SOFA_JRAFT);
      case THOUSAND_GROUPS -> besidePeers(Scenario.THOUSAND_GROUPS);
      case CLIENTS -> besidePeers(Scenario.MANY_CLIENTS, Library.SOFA_JRAFT);
      case SNAPSHOTS ->
        List.of(plain, plain.control(), plain.variant("default policy", Scenario.LARGE_SNAPSHOTS));
      case READY_COUNTER -> besidePeers(Scenario.READY_COUNTER, Library.JGROUPS_RAFT);
      case WAITING ->
        List.of(leader, leader.control(), leader.variant("watches and timers", Scenario.WAITING));
      case COUNTS -> List.of(leader, leader.variant("client", Scenario.ONE_CLIENT));
      case GROUP_COUNTS -> List.of(Candidate.quorate("100 groups", Scenario.MANY_GROUPS));
      case HEDGED_READS ->
        List.of(hedged, hedged.control(), hedged.variant("not hedged", Scenario.READS));
      case OPEN, READS -> besidePeers(Scenario.LEADER, Library.JGROUPS_RAFT, Library.SOFA_JRAFT);
      case BUSY_GROUPS -> besidePeers(Scenario.BUSY_GROUPS);
      case LONG_LINK -> besidePeers(Scenario.LONG_LINK);
      case STRUCTURES -> besidePeers(Scenario.STRUCTURES, Library.ZOOKEEPER);
      case CATCH_UP ->
        concat(
            besidePeers(Scenario.DATABASE, Library.SOFA_JRAFT),
            List.of(Candidate.quorate("copy", Scenario.PLAIN_COPY)));
      case FAILOVER -> besidePeers(Scenario.FAILOVER, Library.JGROUPS_RAFT, Library.SOFA_JRAFT);
      case START -> besidePeers(Scenario.START, Library.JGROUPS_RAFT);
    };
  }

  private static List<Candidate> besidePeers(Scenario scenario, Library... peers) {
    Candidate quorate = Candidate.quorate(Library.QUORATE.title(), scenario);
    return Stream.concat(
            Stream.of(quorate, quorate.control()),
            Stream.of(peers).map(peer -> Candidate.peer(peer, scenario)))
        .toList();
  }

  List<Stage> stages() {
    return switch (this) {
      case BUSY_GROUPS -> List.of(Stage.MAIN, Stage.FRACTIONS, Stage.CLEANER);
      case LONG_LINK -> List.of(Stage.MAIN, Stage.TRANSFER);
      case CATCH_UP -> List.of(Stage.MAIN, Stage.BACKUP);
      default -> List.of(Stage.MAIN);
    };
  }

  /**
   * Returns the loads of a stage.
   *
   * @param baselineRate rate that the baseline has reached with the first load of the main stage
   */
  List<Load> loads(Stage stage, Options options, int baselineRate) {
    return switch (stage) {
      case MAIN -> loads(options);
      case FRACTIONS -> poisson(options.offered(baselineRate * 2 / 3, baselineRate / 3));
      case CLEANER -> List.of(new Load(Load.Kind.CLEANER, 256, BYTES));
      case BACKUP -> List.of(new Load(Load.Kind.BACKUP, options.mebibytes(), BYTES));
      case TRANSFER ->
        List.of(
            new Load(Load.Kind.TRANSFER, 0, 0),
            new Load(Load.Kind.TRANSFER, Scenario.ROUND_TRIP_MILLIS, 0));
    };
  }

  /** Returns loads that reach the code of the measured ones, and overload no cold cluster. */
  List<Load> warmUpLoads(Options options) {
    return switch (this) {
      case OPEN ->
        concat(inFlight(List.of(BYTES), List.of(1, 16, 256, 2048)), poisson(List.of(5000)));
      case BUSY_GROUPS -> concat(loads(options), poisson(List.of(3000)));
      case CATCH_UP -> List.of(Load.inFlight(4, BYTES));
      // Each restart applies the whole log again, so it stays short.
      case FAILOVER -> List.of(Load.perSecond(1000, BYTES));
      default -> loads(options);
    };
  }

  /** Returns the loads of the main stage, with the numbers that the options replace. */
  private List<Load> loads(Options options) {
    return switch (this) {
      case PROCESSES, THRIFT -> inFlight(List.of(BYTES), options.inFlight(1, 16, 256, 2048));
      case ONE_JVM -> inFlight(List.of(16, BYTES, 4096), options.inFlight(1, 16, 256, 2048));
      case USES, GROUPS, THOUSAND_GROUPS, CLIENTS, BUSY_GROUPS ->
        inFlight(List.of(BYTES), options.inFlight(256));
      case SNAPSHOTS -> List.of(Load.perSecond(options.rate(), BYTES));
      case READY_COUNTER, WAITING, COUNTS, GROUP_COUNTS ->
        inFlight(List.of(BYTES), options.inFlight(1, 256));
      case HEDGED_READS ->
        Stream.of(
                Load.Kind.OWN_WRITE_WITHOUT_LEADER,
                Load.Kind.LINEARIZABLE_WITHOUT_LEADER,
                Load.Kind.LINEARIZABLE_WITHOUT_FOLLOWER)
            .map(kind -> new Load(kind, 1000, 0))
            .toList();
      case OPEN ->
        concat(
            inFlight(List.of(BYTES), options.inFlight(1, 16, 256)),
            poisson(options.offered(1000, 5000, 20_000, 40_000, 60_000, 90_000, 130_000)));
      case LONG_LINK -> poisson(options.offered(20_000));
      case STRUCTURES ->
        concat(
            List.of(new Load(Load.Kind.LOCK, 1, 0)),
            options.inFlight(1, 16).stream()
                .map(amount -> new Load(Load.Kind.PUT, amount, BYTES))
                .toList());
      case CATCH_UP -> List.of(new Load(Load.Kind.CATCH_UP, options.mebibytes(), BYTES));
      case FAILOVER ->
        List.of(
            new Load(Load.Kind.LEADER_KILLED, 1, BYTES),
            new Load(Load.Kind.LEADER_VANISHES, 1, BYTES));
      case READS ->
        options.inFlight(1, 16, 256).stream()
            .map(amount -> new Load(Load.Kind.READ, amount, 0))
            .toList();
      case START -> List.of(new Load(Load.Kind.START, 1, BYTES));
    };
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static List<Load> poisson(List<Integer> rates) {
    return rates.stream().map(rate -> Load.poisson(rate, BYTES)).toList();
  }

  private static List<Load> inFlight(List<Integer> sizes, List<Integer> amounts) {
    return sizes.stream()
        .flatMap(bytes -> amounts.stream().map(amount -> Load.inFlight(amount, bytes)))
        .toList();
  }

  /** Returns the name on the command line and in the results file. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
