// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.Effect;
import io.quorate.message.types.SeedReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The first start of a cluster. Every server knows the seeds, and nobody knows whether a cluster
 * exists already.
 *
 * <ol>
 *   <li>Each seed without data reports that to the other seeds.
 *   <li>When <em>all</em> of them have no data and name the same seeds, the first seed by name
 *       creates the first configuration. It contains the number of the cluster and all disk ids.
 *   <li>The others write the configuration to their disks, and report it.
 *   <li>A server that has heard the same configuration from all seeds begins with elections.
 * </ol>
 *
 * <p>If a seed has data, no cluster is formed. So a majority that still has its data always
 * prevents a second cluster. If a seed loses its disk before step 4, the others replace their
 * configuration, and nothing is lost, because nobody has voted yet. Each configuration has its own
 * number, so servers with different ones never form a cluster together.
 *
 * <p>A cluster that has grown beyond its seeds can lose all of them and still have a majority. So a
 * seed first listens, and takes no step after the first while other members of a cluster call it.
 *
 * <p>If a seed loses its disk before step 4, the first seed creates a configuration with a
 * numerically larger secret. The others accept only larger ones, so a late message does not take
 * them back. Keeping the secret would let votes of the new disk count for both.
 *
 * <p>A seed that has missed the new configuration can still reach step 4 with late reports of the
 * old one. If the others have not reached it, they learn that secret and drop their configuration.
 * That seed then has the only copy until it is elected.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
final class Formation {
  private static final long FIRST_WARNING_NANOS = 5_000_000_000L;
  private static final long LAST_PAUSE_NANOS = 600_000_000_000L;

  /**
   * Time after the last call of a member for which a seed goes on listening. A transport must
   * reconnect sooner.
   */
  static final long CALL_TIMEOUT_NANOS = 3_000_000_000L;

  private final NodeState state;
  private final Election election;

  /** Newest report of each other seed. */
  private final Map<NodeId, SeedReport> reports = new TreeMap<>();

  /** Times of these reports. */
  private final Map<NodeId, Long> heardAt = new TreeMap<>();

  /** Time of the next reports to the other seeds. */
  private long reportAt;

  private long warnAt;
  private long warningPause = FIRST_WARNING_NANOS;

  /** End of the time in which this seed only listens, or Long.MAX_VALUE if that time is over. */
  private long listenUntil;

  /** Member of an existing cluster for which this seed listens, or null. */
  private @Nullable NodeId caller;

  /** The application has ordered an election before the cluster was formed. */
  private boolean isElectionOrdered;

  Formation(NodeState state, Election election, long listenTime) {
    this.state = state;
    this.election = election;
    this.listenUntil = listenTime > 0 ? state.now + listenTime : Long.MAX_VALUE;
    this.reportAt = state.now;
    this.warnAt = state.now + FIRST_WARNING_NANOS;
  }

  /** Returns the time of the next call of {@link #onTime}. */
  long deadline() {
    return Math.min(listenUntil, Math.min(reportAt, warnAt));
  }

  private boolean isListening() {
    return listenUntil != Long.MAX_VALUE;
  }

  /**
   * Keeps the order to start an election until the cluster is formed, because any seed may listen.
   * Returns whether it did. Without election timers, nobody would repeat the order.
   */
  boolean defersElection() {
    boolean defers = state.isForming();
    isElectionOrdered |= defers;
    return defers;
  }

  void onTime() {
    boolean hasListened = state.now >= listenUntil;
    if (hasListened) {
      listenUntil = Long.MAX_VALUE;
      caller = null;
    }
    if (state.now - reportAt >= 0) {
      reportToAll(false);
      advance();
    } else if (hasListened) {
      advance();
    }
    if (state.isForming() && state.now - warnAt >= 0) {
      state.outbox.add(
          new Effect.ClusterAwaited(caller == null ? check().why() : check().whyCalledBy(caller)));
      warningPause = Math.min(4 * warningPause, LAST_PAUSE_NANOS);
      warnAt = state.now + warningPause;
    }
  }

  /** Returns the newest report of each seed that has not become silent. */
  private Map<NodeId, SeedReport> present() {
    Map<NodeId, SeedReport> present = new TreeMap<>(reports);
    long maxSilenceNanos = 4 * state.options.electionTimeout();
    present
        .keySet()
        .removeIf(seed -> state.now - heardAt.getOrDefault(seed, 0L) >= maxSilenceNanos);
    return present;
  }

  /**
   * Returns why this server belongs to no cluster, or null if it does or may do so soon. A leader
   * that removes itself is still needed.
   */
  @Nullable
  String whyNoMember() {
    ClusterConfiguration known = state.configuration();
    if (state.isRemoved()) {
      return state.self + " has been removed from the cluster";
    } else if (state.role instanceof Role.Leader) {
      return null;
    } else if (state.isForming() && seeds().isVoter(state.self)) {
      boolean isOverdue = warningPause > FIRST_WARNING_NANOS;
      return isOverdue ? state.self + " waits for " + awaited() : null;
    } else if (known.isEmpty()) {
      // Only a cluster that has this server as a member tells it the number.
      boolean mayHearLeader = state.cluster.isKnown() || state.role.leader() != null;
      return mayHearLeader ? null : state.self + " waits to be added to a cluster";
    }
    return known.isMember(state.self) ? null : state.self + " is not a member of the cluster";
  }

  private String awaited() {
    return caller == null
        ? "the other seeds: " + check().whoIsMissing()
        : "the existing cluster of " + caller;
  }

  private FormationCheck check() {
    return new FormationCheck(state.self, seeds(), own(), present());
  }

  /** Returns the seeds. A server that was started without seeds can still have them on its disk. */
  private ClusterConfiguration seeds() {
    return state.seeds.isEmpty() ? state.configuration() : state.seeds;
  }

  /** Returns the first configuration on this server's disk, or the seeds if there is none. */
  private ClusterConfiguration own() {
    ClusterConfiguration held = state.configuration();
    return held.voters().equals(seeds().voters()) ? held : seeds();
  }

  private List<NodeId> others() {
    return seeds().voters().stream().filter(seed -> !seed.equals(state.self)).toList();
  }

  private void reportToAll(boolean isFormed) {
    reportAt = state.now + state.options.electionTimeout();
    if (seeds().isVoter(state.self)) {
      others().forEach(seed -> reportTo(seed, own(), isFormed));
    }
  }

  private void reportTo(NodeId seed, ClusterConfiguration known, boolean isFormed) {
    // The other seeds rely on the configuration, so it must be on disk first.
    state.persistence.promise(
        new SeedReport(state.logId, state.self, seed, state.diskId, known, isFormed));
  }

  void onReport(SeedReport report) {
    if (!state.isForming()) {
      answer(report);
      if (report.isFormed() && state.currentTerm == 0 && state.role instanceof Role.PreCandidate) {
        election.campaign(); // The sender has ignored all requests while it was forming.
      }
      return;
    }
    SeedReport last = null;
    if (seeds().isVoter(report.from())) {
      last = reports.put(report.from(), report);
      heardAt.put(report.from(), state.now);
    } else if (report.isFormed() && seeds().isVoter(state.self)) {
      caller = report.from();
      listenUntil = state.now + CALL_TIMEOUT_NANOS;
    }
    boolean isNew = last == null || last.diskId() != report.diskId();
    // Two servers that do not name each other would answer each other for ever.
    if (isNew && report.configuration().isVoter(state.self)) {
      reportTo(report.from(), own(), false);
    }
    if (report.isFormed() && own().cluster().isKnown() && report.configuration().equals(own())) {
      form();
      return;
    }
    advance();
  }

  /**
   * Answers a server without data. If it has the first configuration of this cluster, it learns
   * that the others have formed the cluster. Nobody else may learn the number of the cluster.
   */
  private void answer(SeedReport report) {
    boolean hasCluster = state.cluster.isKnown() || !state.configuration().isEmpty();
    if (hasCluster && !report.isFormed()) {
      boolean isSame =
          state.cluster.isKnown() && report.configuration().cluster().equals(state.cluster);
      reportTo(report.from(), isSame ? report.configuration() : ClusterConfiguration.EMPTY, true);
    }
  }

  /**
   * Returns whether to write the configuration in this report of the first seed to the disk. A late
   * message must not bring an earlier one back. If this server does not support the version, the
   * first seed learns that and creates another configuration.
   */
  private boolean isAcceptable(SeedReport report) {
    ClusterConfiguration created = report.configuration();
    return !report.isFormed()
        && created.voters().equals(seeds().voters())
        && created.member(state.self).diskId() == state.diskId
        && created.version() <= seeds().version()
        && created.cluster().compareTo(own().cluster()) > 0;
  }

  private NodeId first() {
    return seeds().voters().get(0);
  }

  private void hold(ClusterConfiguration first) {
    install(first);
    reportToAll(false);
  }

  private void install(ClusterConfiguration first) {
    SnapshotMetadata beginning = SnapshotMetadata.bootstrap(first);
    state.log.install(beginning);
    state.persistence.install(beginning);
  }

  /** Takes the next step if all seeds are ready for it. */
  private void advance() {
    if (isListening()) {
      return;
    }
    SeedReport offer = reports.get(first());
    if (offer != null && isAcceptable(offer)) {
      hold(offer.configuration());
    }
    if (!seeds().isVoter(state.self) || !others().stream().allMatch(this::isReady)) {
      return;
    }
    if (state.self.equals(first())) {
      create();
    }
    ClusterConfiguration held = own();
    if (held.cluster().isKnown()
        && others().stream()
            .map(reports::get)
            .allMatch(report -> report != null
                && report.configuration().equals(held)
                && report.diskId() == held.member(report.from()).diskId())) {
      form();
    }
  }

  /** Returns whether a seed has no data, and names the same seeds. */
  private boolean isReady(NodeId seed) {
    SeedReport report = reports.get(seed);
    return report != null
        && !report.isFormed()
        && report.configuration().voters().equals(seeds().voters());
  }

  /**
   * Creates the first configuration, unless this server already has one with the right disks.
   *
   * <p>Each configuration gets a larger number than all earlier ones. Suppose that the others have
   * formed the cluster with an earlier configuration, and that this server does not know it yet.
   * With the same number, this server would take its own configuration for theirs. It would then
   * count the votes of a new disk, which has forgotten acknowledged entries.
   *
   * <p>The commands begin with the latest version that all seeds support.
   */
  private void create() {
    NavigableMap<NodeId, Long> disks = new TreeMap<>();
    disks.put(state.self, state.diskId);
    ClusterNumber largest = own().cluster();
    int version = seeds().version();
    for (NodeId seed : others()) {
      SeedReport report = reports.get(seed);
      if (report != null) {
        disks.put(seed, report.diskId());
        ClusterNumber heard = report.configuration().cluster();
        largest = heard.compareTo(largest) > 0 ? heard : largest;
        version = Math.min(version, report.configuration().version());
      }
    }
    ClusterConfiguration first = Reconfiguration.withDiskIds(seeds(), disks)
        .withVersion(version == Member.EVERY_VERSION ? 1 : version);
    if (!first.withCluster(largest).equals(own())) {
      hold(first.withCluster(state.newCluster.orAfter(largest)));
    }
  }

  /** Begins with elections. */
  private void form() {
    ClusterConfiguration held = own();
    state.cluster = held.cluster();
    state.outbox.add(new Effect.ClusterKnown(state.cluster));
    reportToAll(true);
    state.timer.restart();
    if (state.self.equals(first())) {
      state.timer.hastenElection();
    }
    if (isElectionOrdered) {
      election.campaign();
    }
  }

  /**
   * Prepares for the number of a cluster that has this server as a member. If that is another
   * cluster than the one that this server was about to form, the first configuration is void. If it
   * is the same one, its number has overtaken the report that it has formed.
   */
  void beforeClusterTold(ClusterNumber cluster) {
    ClusterConfiguration held = state.configuration();
    if (state.isForming() && !held.isEmpty() && !held.cluster().equals(cluster)) {
      install(ClusterConfiguration.EMPTY);
    } else if (state.isForming() && own().cluster().isKnown()) {
      form();
    }
  }
}
