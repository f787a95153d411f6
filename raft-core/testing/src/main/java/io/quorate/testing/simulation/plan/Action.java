// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import io.quorate.testing.simulation.disk.CrashPoint;
import java.util.List;

/**
 * One step of a plan. All actions are records of plain values, so that {@link ActionText} can write
 * and read them: {@code crash server=n2 keep=0.5}.
 *
 * <p>An action names a server by its id, by {@code leader}, which is the leader at that time, or by
 * {@code it}, which is the server whose {@link Moment} the event waited for.
 *
 * <p>An action does nothing if it makes no sense at its time, for example because an earlier action
 * was removed from the plan. Therefore every part of a plan is a plan, and the shrinker can remove
 * any event.
 */
public sealed interface Action {
  /** Name for the leader at the time of the action. */
  NodeId LEADER = NodeId.of("leader");

  /** Name for the server whose moment the event waited for. */
  NodeId IT = NodeId.of("it");

  /** Number of a release that never exists. */
  int NO_RELEASE = 100;

  private static void requireRelease(int release) {
    if (release < 0 || release > NO_RELEASE) {
      throw new IllegalArgumentException("release is " + release + ", must be 0 to " + NO_RELEASE);
    }
  }

  /** An action that disturbs servers, disks, clocks or the network. */
  sealed interface Fault extends Action {}

  /** A request of a client or an operator. */
  sealed interface Operation extends Action {}

  /**
   * Kills the process of a server between two storage operations.
   *
   * @param keep part of the unsynced bytes that survives, from 0 to 1
   */
  record Crash(NodeId server, double keep) implements Fault {}

  /**
   * Kills the process of a server within a storage operation.
   *
   * @param operation number of the storage operation, counted from now; 1 is the next one
   */
  record CrashAt(NodeId server, int operation, CrashPoint point, double keep) implements Fault {}

  /** Starts a server again with its disk. */
  record Restart(NodeId server) implements Fault {}

  /** Starts all servers again that are down or have stopped. */
  record RestartAll() implements Fault {}

  /**
   * Replaces a server by a new one with the same name and an empty disk. It waits until it is added
   * to the cluster.
   */
  record Wipe(NodeId server) implements Fault {}

  /** Suspends the process of a server, as a long garbage collection does. */
  record Pause(NodeId server, long micros) implements Fault {}

  /**
   * Changes the speed of a server's clock.
   *
   * @param rate from 0.01 to 100; 1 is the right speed
   */
  record ClockRate(NodeId server, double rate) implements Fault {
    public ClockRate {
      if (!(rate >= 0.01 && rate <= 100)) {
        throw new IllegalArgumentException("rate is " + rate + ", must be 0.01 to 100");
      }
    }
  }

  /** Moves a server's clock forward. */
  record ClockJump(NodeId server, long micros) implements Fault {}

  /** Drops all messages from one server to another. */
  record Cut(NodeId from, NodeId to) implements Fault {}

  /** Delays all messages from one server to another until the network is mended. */
  record SlowLink(NodeId from, NodeId to, long micros) implements Fault {}

  /**
   * Limits the bandwidth of each link to and from a server until the network is mended.
   *
   * @param bytesPerSecond at least 1
   */
  record Throttle(NodeId server, long bytesPerSecond) implements Fault {
    public Throttle {
      if (bytesPerSecond < 1) {
        throw new IllegalArgumentException(
            "bytesPerSecond is " + bytesPerSecond + ", must be at least 1");
      }
    }
  }

  /**
   * Drops the larger messages from one server to another until the network is mended, as a wrong
   * MTU does.
   *
   * @param weight largest {@linkplain io.quorate.message.Message#weight weight} that still arrives
   */
  record LoseLarge(NodeId from, NodeId to, long weight) implements Fault {
    /** A weight at which heartbeats, votes and challenges arrive, but no command does. */
    public static final long BELOW_ANY_COMMAND = 90;
  }

  /** Drops only the answers of one server to the entries and heartbeats of another. */
  record LoseAcknowledgements(NodeId from, NodeId to) implements Fault {}

  /** Drops all messages to a server. Its own messages still arrive. */
  record Deafen(NodeId server) implements Fault {}

  /** Separates some servers from all others. */
  record Partition(List<NodeId> side) implements Fault {}

  /** Separates two groups of servers that can both still reach the server in the middle. */
  record Bridge(NodeId middle, List<NodeId> side) implements Fault {}

  /** Ends all cuts, partitions, delays and limits of bandwidth or size. */
  record Mend() implements Fault {}

  /**
   * Sets how the network treats all messages.
   *
   * @param loss probability that a message is lost
   * @param duplicate probability that a message arrives twice
   * @param reorder probability that later messages may overtake a message
   * @param maxMicros largest latency of a message
   */
  record Weather(double loss, double duplicate, double reorder, long maxMicros) implements Fault {}

  /** Stops the state machine of a server for a while. */
  record StallMachine(NodeId server, long micros) implements Fault {}

  /**
   * Lets {@code apply} and {@code snapshot} throw on a server for a while, also after a restart.
   * The run must have {@link RunFeature#DATABASE_OUTAGES}.
   *
   * @param declared whether the state machine calls the exception a fault of its server
   */
  record DatabaseDown(NodeId server, long micros, boolean declared) implements Fault {}

  /** Slows down the disk of a server. An access takes at most this long. */
  record SlowDisk(NodeId server, long micros) implements Fault {}

  /** Stops all writes of a server for a while. */
  record HangDisk(NodeId server, long micros) implements Fault {}

  /** Fills the disk of a server, or frees space on it. */
  record FullDisk(NodeId server, boolean full) implements Fault {}

  /**
   * Lets the next sync of the log fail.
   *
   * @param keep part of the unsynced bytes that survives, from 0 to 1
   */
  record FailSync(NodeId server, double keep) implements Fault {}

  /** Lets the next reads of the log fail. */
  record FailReads(NodeId server, int times) implements Fault {}

  /**
   * Flips a bit of the log.
   *
   * @param where position among the sectors that contain data, at least 0 and less than 1
   */
  record Rot(NodeId server, double where) implements Fault {}

  /**
   * Lets the next write overwrite an older part of the log.
   *
   * @param where position among the sectors that contain data, at least 0 and less than 1
   */
  record Misdirect(NodeId server, double where) implements Fault {}

  /** Lets the next write report success although nothing is written. */
  record LoseWrite(NodeId server) implements Fault {}

  /** Flips a bit of the newest snapshot. */
  record RotSnapshot(NodeId server, double where) implements Fault {}

  /**
   * Proposes a command.
   *
   * @param command seed from which the command is drawn
   */
  record Propose(NodeId to, long command) implements Operation {}

  /**
   * Proposes a command through a remote client, which sends it to any server, and repeats it on
   * others.
   *
   * @param client number of the client
   * @param command seed from which the command is drawn
   */
  record ProposeRemotely(int client, long command) implements Operation {}

  /**
   * Proposes a command with an idempotency key. The run must have
   * {@link RunFeature#IDEMPOTENCY_KEYS}.
   *
   * @param group number of the group; 0 is the first one
   * @param key the key, and the seed from which the command is drawn
   */
  record ProposeOnce(int group, NodeId to, long key, KeyedVariant variant) implements Operation {}

  /** Proposes a command with an idempotency key through a remote client. */
  record ProposeOnceRemotely(int client, long key, KeyedVariant variant) implements Operation {}

  /**
   * Reads from a server as soon as its state has a command so many entries after the last
   * acknowledged one.
   *
   * @param group number of the group; 0 is the first one
   * @param entries 0 for a condition that holds in every state
   * @param micros time after which the watch ends without an answer
   * @param query seed from which the query is drawn
   */
  record Watch(int group, NodeId to, int entries, long micros, long query) implements Operation {}

  /** Watches through a remote client. */
  record WatchRemotely(int client, int entries, long micros) implements Operation {}

  /**
   * Reads from a server.
   *
   * @param query seed from which the query is drawn
   */
  record Read(NodeId to, Freshness freshness, long query) implements Operation {}

  /**
   * Proposes a command to a further group on the same servers.
   *
   * @param group number of the group, from 1
   * @param to server, or {@link #LEADER} for the leader of this group
   * @param command seed from which the command is drawn
   */
  record ProposeToGroup(int group, NodeId to, long command) implements Operation {}

  /**
   * Reads from a further group on the same servers.
   *
   * @param group number of the group, from 1
   * @param to server, or {@link #LEADER} for the leader of this group
   * @param query seed from which the query is drawn
   */
  record ReadFromGroup(int group, NodeId to, Freshness freshness, long query)
      implements Operation {}

  /** Creates a further group on the first voters. It gets the next free number. */
  record CreateGroup() implements Operation {}

  /**
   * Deletes a further group on all servers. A server that is down deletes it at its next start.
   *
   * @param group number of the group, from 1
   */
  record DeleteGroup(int group) implements Operation {}

  /**
   * Proposes more commands at once than a server accepts.
   *
   * @param commands from 1 to 10,000
   */
  record Overload(NodeId to, int commands) implements Operation {
    public Overload {
      if (commands < 1 || commands > 10_000) {
        throw new IllegalArgumentException("commands is " + commands + ", must be 1 to 10000");
      }
    }
  }

  /**
   * Proposes a command that only servers of a later release can apply.
   *
   * @param command seed from which the command is drawn
   * @param release first release that can apply the command, from 1, or {@link #NO_RELEASE} if the
   *     command fails on every server
   */
  record ProposeNew(NodeId to, long command, int release) implements Operation {
    public ProposeNew {
      requireRelease(release);
    }
  }

  /**
   * Reads many times at once, with each {@link Freshness} in turn.
   *
   * @param reads from 1 to 10,000
   * @param query seed from which the first query is drawn
   */
  record ReadMany(NodeId to, int reads, long query) implements Operation {
    public ReadMany {
      if (reads < 1 || reads > 10_000) {
        throw new IllegalArgumentException("reads is " + reads + ", must be 1 to 10000");
      }
    }
  }

  /**
   * Restarts a server with another release of the application. All servers begin with release 0.
   */
  record Upgrade(NodeId server, int release) implements Operation {
    public Upgrade {
      requireRelease(release);
    }
  }

  /**
   * Restarts a server with other settings. It keeps them until everything is mended.
   *
   * @param leases whether the server uses leases, if the settings of the run allow them
   * @param maxCommandBytes size of the largest command that the server accepts from clients
   */
  record ChangeSettings(
      NodeId server,
      long electionMillis,
      long heartbeatMillis,
      boolean leases,
      long maxApplyStallMillis,
      int maxCommandBytes)
      implements Operation {}

  /** Starts a new server with an empty disk. It waits until it is added to the cluster. */
  record Join(NodeId server) implements Operation {}

  /**
   * Asks the leader for a membership change.
   *
   * @param voters servers to add as voters
   * @param learners servers to add as learners
   * @param promoted learners that become voters
   * @param demoted voters that become learners
   * @param removed members to remove
   * @param joint whether to use a joint configuration even if the change does not need one
   * @param catchUp whether new voters first catch up as learners
   */
  record Change(
      List<NodeId> voters,
      List<NodeId> learners,
      List<NodeId> promoted,
      List<NodeId> demoted,
      List<NodeId> removed,
      boolean joint,
      boolean catchUp)
      implements Operation {}

  /** Asks for a later version of the commands. Release 0 supports version 1, and so on. */
  record RaiseVersion(int version) implements Operation {
    public RaiseVersion {
      requireRelease(version);
      if (version == 0) {
        throw new IllegalArgumentException("version is 0, must be at least 1");
      }
    }
  }

  /** Asks the leader to transfer the leadership to a voter. */
  record Transfer(NodeId target) implements Operation {}

  /** Asks the leader to step down. */
  record StepDown() implements Operation {}

  /** Asks a server to campaign. */
  record Campaign(NodeId server) implements Operation {}

  /** Asks a server to take a snapshot. */
  record Snapshot(NodeId server) implements Operation {}
}
