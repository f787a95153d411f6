// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import io.quorate.benchmark.cluster.Candidate;
import io.quorate.benchmark.host.Library;
import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.host.Scenario;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A table of the benchmark, with its candidates and loads. */
enum Part {
  USUAL_TLS("The usual deployment with mutual TLS", 1, 160),
  USUAL_ZONES("The usual deployment with a round trip of 2 ms", 1, 160),
  OPEN("One group under open load", 1, 160),
  USUAL("The usual deployment", 1, 160),
  READS("Linearizable reads on the leader", 1, 60),
  GROUPS("100 groups", 1.5, 90),
  BUSY_GROUPS("100 busy groups, and the log cleaner", 1.5, 90),
  LONG_LINK("A round trip of 40 ms", 2, 60),
  CATCH_UP("A large database, beside 200 commands a second", 0, 8),
  FAILOVER("Failover with a timeout of " + Scenario.ELECTION_MILLIS + " ms", 0.5, 4);

  private static final int BYTES = 256;

  private final String title;
  private final double sliceSeconds;
  private final double warmUpSeconds;

  Part(String title, double sliceSeconds, double warmUpSeconds) {
    this.title = title;
    this.sliceSeconds = sliceSeconds;
    this.warmUpSeconds = warmUpSeconds;
  }

  String title() {
    return title;
  }

  /** Returns the default number of rounds. Random timeouts decide a failover, so it needs many. */
  int rounds() {
    return this == FAILOVER ? 30 : 5;
  }

  double sliceSeconds() {
    return sliceSeconds;
  }

  /** Returns the longest warm-up of one candidate. */
  double warmUpSeconds() {
    return warmUpSeconds;
  }

  List<Candidate> candidates() {
    return switch (this) {
      case USUAL_TLS -> besidePeers(Scenario.TLS);
      case USUAL_ZONES ->
        concat(
            besidePeers(Scenario.ZONES, Library.JGROUPS_RAFT, Library.SOFA_JRAFT, Library.RATIS),
            List.of(Candidate.quorate("TLS", Scenario.ZONES_WITH_TLS)));
      case GROUPS -> besidePeers(Scenario.MANY_GROUPS);
      case USUAL ->
        concat(
            besideAllPeers(Library.RATIS),
            List.of(
                Candidate.quorate("TLS", Scenario.TLS),
                Candidate.quorate("lease", Scenario.LEASE_READS)));
      case OPEN -> besideAllPeers(Library.RATIS_NETTY);
      case READS ->
        concat(
            besidePeers(Scenario.LEDGER, Library.JGROUPS_RAFT, Library.SOFA_JRAFT),
            List.of(Candidate.quorate("lease", Scenario.LEASE_READS)));
      case BUSY_GROUPS -> besidePeers(Scenario.BUSY_GROUPS);
      case LONG_LINK -> besidePeers(Scenario.LONG_LINK);
      case CATCH_UP ->
        concat(
            besidePeers(Scenario.DATABASE, Library.SOFA_JRAFT),
            List.of(Candidate.quorate("copy", Scenario.PLAIN_COPY)));
      case FAILOVER ->
        besidePeers(Scenario.FAILOVER, Library.JGROUPS_RAFT, Library.SOFA_JRAFT, Library.RATIS);
    };
  }

  private static List<Candidate> besideAllPeers(Library ratis) {
    return concat(
        besidePeers(
            Scenario.LEDGER, Library.JGROUPS_RAFT, Library.SOFA_JRAFT, Library.AERON, ratis),
        List.of(Candidate.quorate("bytes", Scenario.BYTES)));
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
            new Load(Load.Kind.TRANSFER, Scenario.LONG_LINK.roundTripMillis(), 0));
    };
  }

  /** Returns loads that reach the code of the measured ones, and overload no cold cluster. */
  List<Load> warmUpLoads(Options options) {
    return switch (this) {
      case OPEN ->
        concat(closed(Load.Kind.IN_FLIGHT, List.of(1, 16, 256, 2048)), poisson(List.of(5000)));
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
      case USUAL, USUAL_TLS, USUAL_ZONES ->
        concat(
            closed(Load.Kind.WRITERS, options.inFlight(16)),
            closed(Load.Kind.MOSTLY_READERS, options.inFlight(16)));
      case GROUPS, BUSY_GROUPS -> closed(Load.Kind.IN_FLIGHT, options.inFlight(256));
      case OPEN ->
        concat(
            closed(Load.Kind.IN_FLIGHT, options.inFlight(1, 16, 256)),
            poisson(options.offered(1000, 5000, 20_000, 40_000, 60_000, 90_000, 130_000)));
      case LONG_LINK -> poisson(options.offered(20_000));
      case CATCH_UP -> List.of(new Load(Load.Kind.CATCH_UP, options.mebibytes(), BYTES));
      case FAILOVER ->
        List.of(
            new Load(Load.Kind.LEADER_KILLED, 1, BYTES),
            new Load(Load.Kind.LEADER_VANISHES, 1, BYTES));
      case READS -> closed(Load.Kind.READ, options.inFlight(1, 16, 256));
    };
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static List<Load> poisson(List<Integer> rates) {
    return rates.stream().map(rate -> Load.poisson(rate, BYTES)).toList();
  }

  private static List<Load> closed(Load.Kind kind, List<Integer> amounts) {
    return amounts.stream().map(amount -> new Load(kind, amount, BYTES)).toList();
  }

  /** Returns the name on the command line and in the results file. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
