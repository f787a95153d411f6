// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.CommittedIsDurable;
import io.quorate.testing.invariant.LogImage;
import io.quorate.testing.simulation.oracle.ObservedServer;
import io.quorate.testing.simulation.oracle.Oracle;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Knows which disks the cluster can lose without losing a committed entry.
 *
 * <p>No protocol tolerates the loss of a majority. Therefore the simulation skips a fault if some
 * configuration that a server may use would no longer have a quorum with intact disks.
 */
public final class DiskLossBudget {
  private final Oracle oracle;
  private final Predicate<NodeId> diskLost;
  private final Predicate<NodeId> witness;
  private final BooleanSupplier changing;

  /** The first configurations that seeds have created, including the replaced ones. */
  private final Set<ClusterConfiguration> first = new LinkedHashSet<>();

  /**
   * Creates a budget that reads the logs of all servers.
   *
   * @param diskLost returns whether the disk of a server is lost
   * @param witness returns whether a server has no state machine
   * @param changing returns whether a membership change is under way that may not be in any log yet
   */
  DiskLossBudget(
      Oracle oracle,
      Predicate<NodeId> diskLost,
      Predicate<NodeId> witness,
      BooleanSupplier changing) {
    this.oracle = oracle;
    this.diskLost = diskLost;
    this.witness = witness;
    this.changing = changing;
  }

  /** Returns whether the cluster tolerates the loss of this disk. */
  boolean mayLose(NodeId server) {
    if (changing.getAsBoolean()) {
      return false;
    }
    if (oracle.committed() == 0 && hasOtherSeedLostDisk(server)) {
      return false;
    }
    for (ClusterConfiguration configuration : possibleConfigurations()) {
      boolean enough = CommittedIsDurable.isQuorum(
          configuration, node -> !node.equals(server) && isReliable(node, configuration));
      if (configuration.isVoter(server) && !enough) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether another seed has lost the disk that some first configuration names. Late
   * reports can revive that configuration on one seed, and {@code docs/understand/guarantees.md}
   * leaves a further loss to an operator.
   */
  private boolean hasOtherSeedLostDisk(NodeId server) {
    possibleConfigurations().stream().filter(each -> each.cluster().isKnown()).forEach(first::add);
    return first.stream()
        .anyMatch(each -> each.voters().stream()
            .anyMatch(seed -> !seed.equals(server) && !isReliable(seed, each)));
  }

  /**
   * Returns whether these servers contain a quorum of every possible configuration. Servers without
   * a reliable disk do not count.
   */
  public boolean hasQuorum(Predicate<NodeId> servers) {
    return !changing.getAsBoolean()
        && possibleConfigurations().stream()
            .allMatch(configuration -> CommittedIsDurable.isQuorum(
                configuration, node -> servers.test(node) && isReliable(node, configuration)));
  }

  /**
   * Returns whether these servers can elect a leader with a state machine, and commit entries, if
   * all others are down.
   *
   * <p>The committed configuration always counts. A later one counts only if a running server has
   * it and may campaign. Otherwise no leader will use it.
   */
  boolean canGoOn(Predicate<NodeId> running) {
    if (changing.getAsBoolean()) {
      // The leader may still append a configuration that needs other servers.
      return false;
    }
    Set<ClusterConfiguration> decisive = new LinkedHashSet<>();
    for (ObservedServer server : oracle.servers()) {
      LogImage log = server.disk();
      if (log.last().index() >= oracle.committed()) {
        decisive.add(log.configurationAt(oracle.committed()));
      }
      LogImage newest = Objects.requireNonNullElse(server.memory(), log);
      // A server that removes itself may have the only log that can win an election. It then needs
      // the votes of the remaining voters.
      boolean campaigns = newest.configuration().isVoter(server.id())
          || newest.configurationAt(oracle.committed()).isVoter(server.id());
      if (running.test(server.id()) && campaigns) {
        decisive.add(newest.configuration());
      }
    }
    return decisive.stream().allMatch(configuration -> canGoOn(configuration, running));
  }

  private boolean canGoOn(ClusterConfiguration configuration, Predicate<NodeId> running) {
    Predicate<NodeId> counts = node -> running.test(node) && isReliable(node, configuration);
    return CommittedIsDurable.isQuorum(configuration, counts)
        && configuration.voters().stream().anyMatch(counts.and(witness.negate()));
  }

  /**
   * Returns whether a quorum of a new configuration has reliable disks, and some voter has a state
   * machine.
   *
   * @param now configuration before the change
   */
  public boolean hasQuorum(ClusterConfiguration next, ClusterConfiguration now) {
    return CommittedIsDurable.isQuorum(
            next, node -> now.isMember(node) ? isReliable(node, now) : !diskLost.test(node))
        && !next.voters().stream().allMatch(witness);
  }

  /**
   * Returns whether a server has a reliable disk: the one with which it became a member, and
   * without any loss.
   */
  public boolean isReliable(NodeId server, ClusterConfiguration configuration) {
    return !diskLost.test(server) && oracle.isOnItsDisk(configuration, server);
  }

  /**
   * Returns all configurations that a server may use now or later: the newest committed one and all
   * later ones.
   */
  public Set<ClusterConfiguration> possibleConfigurations() {
    Set<ClusterConfiguration> possible = new LinkedHashSet<>(oracle.uncommittedConfigurations());
    for (ObservedServer server : oracle.servers()) {
      collect(server.disk(), possible);
      LogImage memory = server.memory();
      if (memory != null) {
        collect(memory, possible);
      }
    }
    return possible;
  }

  private void collect(LogImage log, Set<ClusterConfiguration> possible) {
    log.configurationsSince(oracle.committed()).stream()
        .filter(configuration -> !configuration.isEmpty())
        .forEach(possible::add);
  }
}
