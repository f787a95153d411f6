// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.quorate.message.types.SeedReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.cluster.ClusterRegistry;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.connection.RefusedException;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Introduction;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.Welcome;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The servers that call this one while it is a seed without data. If a caller has a cluster and is
 * no seed, that cluster has grown beyond its seeds, and this server has lost its disk. Then two
 * things happen:
 *
 * <ol>
 *   <li>The node gets a {@link SeedReport} in the name of the caller, and forms no second cluster.
 *   <li>This server calls back and asks for the secret; see {@code ClusterSecretRequests}. So it
 *       gets its place back, although it was given no address of a member.
 * </ol>
 *
 * <p>This server may also be the seed of a new cluster that has got the old IP address of another
 * cluster's member. So a caller that is connected to its member elsewhere does not count. If it has
 * dialled another address than that of this seed, the second step waits until the calls have
 * outlasted a DNS cache.
 *
 * <p>A handshake is about one group. So a call holds all groups in which this server is a seed
 * without data, except those for which the caller has answered that it has no cluster. Once the
 * caller is connected, {@code SeedProbes} takes over.
 *
 * <p>Confined to the event loop, except for {@link #listenTime}.
 *
 * <p>Refusing a caller that has dialled another address for ever was rejected, because a member
 * that has moved may return with outdated {@code seeds}. Calls on loopback and those of earlier
 * releases cause no wait.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
@NullMarked
public final class SeedCallers {
  private static final SafeLogger LOG = SafeLogger.limited(SeedCallers.class);

  /** Shortest time for which an empty seed listens for the call of a member. */
  public static final Duration MIN_LISTEN_TIME = Duration.ofMillis(300);

  private static final int MAX_CALLERS = 64;

  /** The default of the JVM's DNS cache, and a margin. */
  private static final long STALE_NAME_NANOS = Duration.ofSeconds(35).toNanos();

  /** Opens a connection; see {@link Dialer#dial}. */
  public interface Dial {
    void dial(NodeAddress address, CallingEnd caller, Dialer.Attempt attempt);
  }

  /** The knowledge about one caller. */
  private static final class Known {
    /** Groups for which the caller has no cluster. */
    final Set<GroupId> lacks = new HashSet<>();

    boolean isAsked;
    boolean isLogged;

    /** Start of the present series of calls to another address than that of this seed, or null. */
    private @Nullable Long straySince;

    private long lastStrayAt;

    /** Notes such a call. Returns whether a stale name can no longer explain the series. */
    boolean insists(long now) {
      if (straySince == null || now - lastStrayAt > STALE_NAME_NANOS) {
        straySince = now;
      }
      lastStrayAt = now;
      return now - straySince > STALE_NAME_NANOS;
    }
  }

  private final Dial dialer;
  private final long startedAt = System.nanoTime();

  /** The first servers that have called since the start. */
  private final Map<NodeId, Known> callers = new ConcurrentHashMap<>();

  /** Stands for all further callers, because anybody can call under any name. */
  private final Known further = new Known();

  public SeedCallers(Dial dialer) {
    this.dialer = dialer;
  }

  /**
   * Returns how long a new seed listens. If only its seeds have called since the start, the time
   * since then counts, so a running server creates groups without a delay.
   */
  public Duration listenTime(Collection<NodeId> seeds, Duration usual) {
    Duration full = atLeastMinimum(usual);
    if (callers.size() >= MAX_CALLERS || !seeds.containsAll(callers.keySet())) {
      return full;
    }
    Duration rest = full.minusNanos(System.nanoTime() - startedAt);
    return rest.isNegative() ? Duration.ZERO : rest;
  }

  /** Returns this time, or the time that members need to call again if that is longer. */
  public static Duration atLeastMinimum(Duration time) {
    return time.compareTo(MIN_LISTEN_TIME) < 0 ? MIN_LISTEN_TIME : time;
  }

  /**
   * Handles the first frame of a server.
   *
   * @param address address that the caller has told, or null
   */
  void onCall(LocalEnd local, NodeId caller, @Nullable NodeAddress address, Hello hello, long now) {
    if (hello.getIsConnectedElsewhere()) {
      return;
    }
    Introduction told = hello.getIntroduction();
    Known known = callers.size() < MAX_CALLERS
        ? callers.computeIfAbsent(caller, _ -> new Known())
        : callers.getOrDefault(caller, further);
    if (!showsLostDisk(local.clusters(), told)) {
      return;
    }
    List<GroupView> held = heldBy(local.clusters(), caller, known);
    held.forEach(own -> hold(local, caller, own.group()));
    if (address != null && !held.isEmpty() && !known.isAsked) {
      GroupView named = held.stream()
          .filter(own -> own.group().value() == told.getGroup())
          .findFirst()
          .orElse(anyOf(held));
      if (isOwnAddress(local, named, hello.getCalledAddress()) || known.insists(now)) {
        new Question(local, caller, address, known, named).ask();
      } else if (!known.isLogged) {
        known.isLogged = true;
        LOG.warn(
            "{}: {} looks for a member at {}, which is not the address of this seed. This server joins that cluster if the calls last for 35 s",
            local.self(),
            caller,
            Printable.of(hello.getCalledAddress()));
      }
    }
  }

  /**
   * Returns whether a caller has dialled the address of this seed, or one of the two is unknown.
   */
  private static boolean isOwnAddress(LocalEnd local, GroupView seed, String called) {
    String own = seed.view().configuration().member(local.self()).address();
    return called.isEmpty()
        || own.isEmpty()
        || own.equalsIgnoreCase(called)
        || local.address().isAdvertised(called);
  }

  /** Chooses at random, because a group that the caller has only stored stays held. */
  private static GroupView anyOf(List<GroupView> held) {
    return held.get(ThreadLocalRandom.current().nextInt(held.size()));
  }

  /** Keeps a group from forming a cluster for a while, because the caller may have one. */
  public static void hold(LocalEnd local, NodeId caller, GroupId group) {
    LogId log = new LogId(group, Fork.NONE);
    local
        .receiver()
        .receive(new SeedReport(log, caller, local.self(), 0, ClusterConfiguration.EMPTY, true));
  }

  /** Returns whether a caller has a cluster that this server should know, and does not. */
  private static boolean showsLostDisk(ClusterRegistry clusters, Introduction told) {
    if (told.getClusterHash() == 0 || told.getGroup() < 0) {
      return false;
    }
    GroupView own = clusters.view(new GroupId(told.getGroup()));
    if (own == null) {
      return told.getKnownDisk() != 0;
    }
    return !own.hasSecret()
        && own.provable().hash() != told.getClusterHash()
        && (own.isEmptySeed() || told.getKnownDisk() != 0);
  }

  /** Returns the groups that wait for this caller. A seed speaks for itself. */
  private static List<GroupView> heldBy(ClusterRegistry clusters, NodeId caller, Known known) {
    List<GroupView> seeds = clusters.emptySeeds();
    Set<GroupId> groups = new HashSet<>();
    seeds.forEach(own -> groups.add(own.group()));
    known.lacks.retainAll(groups);
    return seeds.stream()
        .filter(own -> !own.view().configuration().isVoter(caller))
        .filter(own -> !known.lacks.contains(own.group()))
        .toList();
  }

  /** A handshake that only asks for the secret of a group, and ends with the challenge. */
  private final class Question implements CallingEnd, Dialer.Attempt {
    private final CallingEnd.Node node;
    private final NodeAddress address;
    private final Known known;
    private boolean hasCluster;
    private boolean lacksCluster;

    Question(LocalEnd local, NodeId caller, NodeAddress address, Known known, GroupView own) {
      this.node = new CallingEnd.Node(local, Lane.LANE_CONSENSUS, caller, own, true);
      this.address = address;
      this.known = known;
    }

    void ask() {
      known.isAsked = true;
      dialer.dial(address, this, this);
    }

    @Override
    public Hello hello(SocketAddress end) {
      return node.hello(end);
    }

    @Override
    public Proof answer(Hello hello, Challenge challenge) throws RefusedException {
      hasCluster = challenge.getIntroduction().getClusterHash() != 0;
      throw new RefusedException(RefusalReason.NUMBER_MISSING, "the caller is a seed without data");
    }

    @Override
    public boolean demandsChallenge() {
      return true;
    }

    @Override
    public void check(Welcome welcome) throws RefusedException {
      node.check(welcome);
    }

    @Override
    public void established(Connection connection) {
      connection.close("the question is asked");
      known.isAsked = false;
    }

    @Override
    public void refused(Refusal refusal) {
      lacksCluster = !hasCluster && RefusalFrames.reasonOf(refusal) == RefusalReason.NUMBER_MISSING;
    }

    @Override
    public void failed(DialFailure why) {
      known.isAsked = false;
      if (lacksCluster && !known.equals(further)) {
        known.lacks.add(node.own().group());
        List<GroupView> held = heldBy(node.local().clusters(), node.target(), known);
        if (!held.isEmpty()) {
          new Question(node.local(), node.target(), address, known, anyOf(held)).ask();
        }
      }
    }
  }
}
