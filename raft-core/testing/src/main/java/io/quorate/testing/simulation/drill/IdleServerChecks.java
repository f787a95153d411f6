// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.disk.SimulatedDisk;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.world.Group;
import io.quorate.testing.simulation.world.GroupRemovals;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The checks of healthy servers without load. Every follower of every group must catch up. Then the
 * disk and the memory of each server must shrink to what its live data needs, whatever was written
 * and whichever groups came and went.
 */
public final class IdleServerChecks<C, R, S extends StateMachine<C, R>> {
  /**
   * Weight of the live entries for which the log may keep one file. A real log fills half of its
   * segments. Here, segments are so small that the state of the groups, which each segment and each
   * piece of a copy repeat, takes most of a file, and can enlarge it. So the check counts files.
   */
  private static final int LIVE_BYTES_PER_FILE = SimulatedDisk.SEGMENT_BYTES / 8;

  /**
   * The mark, five free segments, three that wait to be freed, two that a cut must gain, and the
   * newest one.
   */
  private static final int EXTRA_FILES = 12;

  /** Number of snapshots that a server holds for backups at the same time. */
  private static final int HELD_SNAPSHOTS = 3;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Time for several rounds of the maintenance of an idle server. */
  private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final World<C, R, S> world;
  private final List<Group<C, R, S>> groups;
  private final Set<NodeId> down;

  /** Highest term of each group on any server when the rest began. */
  private final Map<GroupId, Long> firstTerms = new HashMap<>();

  /**
   * Creates the checks.
   *
   * @param groups all groups, including the deleted ones
   * @param down servers that stay down
   */
  public IdleServerChecks(World<C, R, S> world, List<Group<C, R, S>> groups, Set<NodeId> down) {
    this.world = world;
    this.groups = groups;
    this.down = down;
  }

  public void check() {
    for (Group<C, R, S> group : groups) {
      if (!group.isDeleted()) {
        group.check(new HealthyCluster<>(world, group, down)::awaitAgreement);
      }
    }
    snapshotFirstGroup();
    for (Group<C, R, S> group : groups) {
      world.servers().all().stream()
          .flatMap(server -> Stream.ofNullable(server.incarnation(group.id())))
          .forEach(incarnation ->
              firstTerms.merge(group.id(), incarnation.node().status().term(), Math::max));
    }
    long until = world.now() + MAX_WAIT_NANOS;
    for (List<String> waste = waste(); !waste.isEmpty(); waste = waste()) {
      if (world.now() >= until) {
        throw new InvariantViolation(Property.RESOURCES, String.join("; ", waste));
      }
      world.runFor(PAUSE_NANOS);
    }
  }

  /** Ends the life of most entries. The further groups keep theirs, which lie among them. */
  private void snapshotFirstGroup() {
    for (Server<C, R, S> server : world.servers().all()) {
      Incarnation<C, R, S> incarnation = server.incarnation();
      if (incarnation != null && server.serves() && !incarnation.isWitness()) {
        CompletableFuture<?> taken = incarnation.node().snapshot();
        world.runUntil(taken::isDone, MAX_WAIT_NANOS);
      }
    }
  }

  /** Describes everything that a server holds without need. */
  private List<String> waste() {
    List<String> waste = new ArrayList<>();
    for (Server<C, R, S> server : world.servers().all()) {
      if (server.serves()) {
        Consumer<String> report = what -> waste.add(server.id() + " keeps " + what);
        checkLog(server.disk(), report);
        for (Group<C, R, S> group : groups) {
          checkReplica(server, group, what -> report.accept(what + " of " + group.id()));
        }
      }
    }
    return waste;
  }

  private static void checkLog(SimulatedDisk disk, Consumer<String> waste) {
    int surplus = disk.logFiles() - EXTRA_FILES;
    if (surplus > 0 && surplus > disk.liveBytes() / LIVE_BYTES_PER_FILE) {
      waste.accept(disk.logFiles() + " log files for entries of " + disk.liveBytes() + " bytes");
    }
  }

  private void checkReplica(Server<C, R, S> server, Group<C, R, S> group, Consumer<String> waste) {
    if (group.isDeleted() && GroupRemovals.hasData(server, group.id())) {
      waste.accept("data after the deletion");
    }
    if (group.isDeleted() && !group.clients().requests().allEnded()) {
      waste.accept("requests after the deletion");
    }
    Incarnation<C, R, S> incarnation = server.incarnation(group.id());
    if (incarnation == null) {
      return;
    }
    int snapshots = server.disk().publishedSnapshots(group.id()).size();
    // Old snapshots go when the next one is published. Those that were in use then have stayed.
    int inUse = world.servers().all().size() + HELD_SNAPSHOTS;
    if (snapshots > world.settings().keep() + inUse) {
      waste.accept(snapshots + " snapshots");
    }
    long pending = incarnation.node().metrics().pendingBytes();
    // A stalled state machine keeps the reads in its queue, and they count against the budget.
    if (pending != 0 && incarnation.node().status().stalledIndex() == 0) {
      waste.accept(pending + " bytes for requests");
    }
    // On a server with many groups, only those have a cache that work or have entries to apply.
    long cached = group.memory().cachedBytes(server.id());
    RaftStatus status = incarnation.node().status();
    boolean isIdle = incarnation.isWitness() || status.lastApplied() >= status.commitIndex();
    if (cached > 0 && isIdle && world.settings().groups() > 0 && !isDisturbed(group, status)) {
      waste.accept(cached + " bytes of entries in the memory");
    }
  }

  /**
   * Returns whether a removed server keeps a group busy with elections. It can do that if it does
   * not know that its removal is committed, and needs no pre-votes (§4.2.3).
   */
  private boolean isDisturbed(Group<C, R, S> group, RaftStatus member) {
    return !world.settings().preVote()
        && world.servers().all().stream()
            .filter(server -> !member.configuration().isMember(server.id()))
            .flatMap(server -> Stream.ofNullable(server.incarnation(group.id())))
            .anyMatch(removed ->
                removed.node().status().term() > firstTerms.getOrDefault(group.id(), 0L));
  }
}
