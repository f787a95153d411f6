// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.quorate.RaftStatus;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ExpectedIdentity;
import io.quorate.client.ExpectedIdentity.Origin;
import io.quorate.client.ExpectedMachine;
import io.quorate.client.FormerMembership;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdentityFields;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.text.LegacyPhrases;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.threads.LoopTimer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client with its cluster. It carries out the surveys that {@link ExpectedIdentity} judges,
 * and logs what that class decides. Confined to the event loop.
 *
 * <p>A refusal at a given address or by a former member starts a survey of all known addresses,
 * which repeats every second while a majority names one new identity. The client keeps its session
 * after an adoption. A restored cluster that knows the session drops duplicates, and any other
 * cluster answers that the session has ended.
 */
public final class IdentityGuard {
  private static final SafeLogger LOG = SafeLogger.limited(IdentityGuard.class);

  /** Shortest pause between two surveys. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Pause before a survey that no request has caused. */
  private static final long REPEAT_MILLIS = 1_000;

  /** Time after which a survey counts as lost, as in a full heap. */
  private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final int MAX_LEFT = 16;

  private final ExpectedIdentity<NodeAddress> expected;
  private final MachineGuard machine;
  private final List<NodeAddress> given;
  private final DnsCache cache = DnsCache.ofThisJvm();
  private final long cacheNanos;
  private final GroupId group;
  private final String name;
  private final LoopTimer timer;

  /** The other identity at each address whose last answer has named one. */
  private final Map<NodeAddress, GroupIdentity> strangers = new HashMap<>();

  /** The last identities that the client has left. A minority must not lead it back to one. */
  private final Queue<GroupIdentity> left = new ArrayDeque<>();

  /** The voters in the last status that has named any. */
  private List<NodeId> voters = List.of();

  /** A server has stated a former membership since the last survey began. */
  private boolean hasStatement;

  private boolean followsSmallerRestore;
  private boolean hasSameServers;

  private @Nullable Survey survey;
  private long surveyAt = System.nanoTime();
  private int adoptions;
  private @Nullable String disagreement;

  /** Why the last survey has found neither a leader nor an identity to adopt, or null. */
  private @Nullable String obstacle;

  /** Creates a guard for a DNS cache with this duration. */
  public IdentityGuard(
      List<NodeAddress> given,
      GroupId group,
      LoopTimer timer,
      long cacheNanos,
      @Nullable ExpectedMachine<?> machine) {
    this.machine = new MachineGuard(machine, group);
    this.cacheNanos = cacheNanos;
    this.expected = new ExpectedIdentity<>(given, DnsCache::isLoopback, cacheNanos);
    this.group = group;
    this.given = given.stream().distinct().toList();
    this.name = "group " + group.value() + " at " + given;
    this.timer = timer;
  }

  public ExpectedIdentity<NodeAddress> expected() {
    return expected;
  }

  public MachineGuard machine() {
    return machine;
  }

  /** Returns how often the client has changed to another cluster. */
  public int adoptions() {
    return adoptions;
  }

  /** Returns whether the last adoption was that of a group that its voters have created again. */
  public boolean hasSameServers() {
    return hasSameServers;
  }

  /** Lets the addresses without an identity abstain while no server of the group answers. */
  public void followSmallerRestore() {
    followsSmallerRestore = true;
  }

  /** Notes the status of a server of the group. */
  public void onStatus(RaftStatus status) {
    if (!status.configuration().isEmpty()) {
      voters = status.configuration().allVoters();
    }
  }

  /** Returns how a given address has ever contradicted the identity of a tool, or null. */
  public @Nullable String disagreement() {
    return disagreement;
  }

  /** Judges a response, and warns of a stranger once. */
  public Origin judge(NodeAddress address, ClientRequest request, ClientResponse response) {
    if (response.fields().isEmpty()) {
      return expected.onResponse(address, request, response);
    }
    if (survey != null && request.group().equals(group)) {
      survey.onResponse(address, response);
    }
    boolean wasKnown = expected.identity().isKnown();
    Origin origin = expected.onResponse(address, request, response);
    GroupIdentity named = IdentityFields.namedIn(response);
    if (!wasKnown && expected.identity().isKnown() && !expected.isFixed()) {
      LOG.info("{} has the identity {}", name, named);
    }
    if (origin != Origin.STRANGER || named == null || !wasKnown) {
      strangers.remove(address);
      return origin;
    }
    if (!named.equals(strangers.put(address, named))) {
      LOG.warn("the client of {} avoids a server: {}", name, describe(address, response));
    }
    if (given.contains(address) && expected.isFixed() && !expected.isDemanded()) {
      disagreement =
          "the given addresses lead to different clusters: " + describe(address, response);
    }
    if (survey != null) {
      survey.named.put(address, named);
    }
    FormerMembership former = IdentityFields.statedIn(response);
    if (former != null && former.identity().equals(expected.identity())) {
      hasStatement = true;
      if (survey != null && survey.open > 0) {
        survey.statements.computeIfAbsent(named, any -> new HashSet<>()).add(former);
      }
    }
    return origin;
  }

  /** Returns why the client does not use the server that has sent this response. */
  public String describe(NodeAddress address, ClientResponse response) {
    GroupIdentity named = IdentityFields.namedIn(response);
    if (named == null || !named.isKnown()) {
      return address + LegacyPhrases.NO_IDENTITY
          + ": it does not know the cluster yet, or does not run the group";
    } else if (!expected.identity().isKnown()) {
      return address + LegacyPhrases.EARLY_IDENTITY + named + ", but no given server has one yet";
    } else if (named.equals(expected.identity())) {
      return address + " has refused a request from before this client knew its identity";
    }
    return describeStranger(address, named);
  }

  /**
   * Describes a server with another identity. Returns null if there is none, or one is among these.
   */
  public @Nullable String describeStrangerBesides(Set<NodeAddress> described) {
    if (strangers.isEmpty() || !Collections.disjoint(described, strangers.keySet())) {
      return null;
    }
    Map.Entry<NodeAddress, GroupIdentity> any = strangers.entrySet().iterator().next();
    return describeStranger(any.getKey(), any.getValue());
  }

  private String describeStranger(NodeAddress address, GroupIdentity named) {
    return address
        + LegacyPhrases.OTHER_CLUSTER
        + " of the same name, or its group was restored or created again: its identity is "
        + named + ", not " + expected.identity() + advice();
  }

  private String advice() {
    if (expected.isDemanded()) {
      return ", which is set for group " + group.value()
          + " (identity, --identity or QUORATE_IDENTITY). Each group has its own identity";
    }
    return obstacle == null ? "" : ". " + obstacle;
  }

  /** Asks the given servers for the identity, because only other ones have named it so far. */
  public void askGiven(ClientServers servers, Prober prober, long now) {
    if (now - surveyAt >= 0 && !timer.isClosed()) {
      surveyAt = now + TimeUnit.MILLISECONDS.toNanos(REPEAT_MILLIS);
      given.forEach(address -> prober.probe(servers.link(address), status -> {}));
    }
  }

  /** Finds out whether another cluster has replaced that of the client. */
  public void surveyIfDue(ClientServers servers, Prober prober, long now) {
    if (now - surveyAt < 0 || timer.isClosed()) {
      return;
    }
    strangers.keySet().retainAll(servers.all());
    if (!expected.isFixed()
        && (expected.candidate() != null
            || hasStatement
            || !Collections.disjoint(given, strangers.keySet()))) {
      surveyAt = now + LOST_NANOS;
      hasStatement = false;
      Survey begun = new Survey(servers, prober, now);
      survey = begun;
      servers.all().forEach(address -> prober.probe(servers.link(address), begun::onAnswer));
    }
  }

  private void onAdopted(GroupIdentity former) {
    adoptions++;
    machine.onAdopted();
    strangers.clear();
    voters = List.of();
    left.add(former);
    if (left.size() > MAX_LEFT) {
      left.remove();
    }
    LOG.warn(
        "{} has been restored or replaced: this client adopts the identity {} in place of {}",
        name,
        expected.identity(),
        former);
  }

  /** One question to each known address. */
  private final class Survey {
    final Map<NodeAddress, GroupIdentity> named = new HashMap<>();
    final Map<GroupIdentity, Set<FormerMembership>> statements = new HashMap<>();
    final Set<NodeAddress> abstaining = new HashSet<>();
    private final ClientServers servers;
    private final Prober prober;
    private final long begunAt;
    private int open;
    private boolean hasOwnServer;
    private boolean hasVoterWithoutGroup;
    private boolean hasLeader;

    Survey(ClientServers servers, Prober prober, long begunAt) {
      this.servers = servers;
      this.prober = prober;
      this.begunAt = begunAt;
      this.open = servers.all().size();
    }

    /** Lets a server of other groups abstain. A voter lacks its group while it restarts. */
    void onResponse(NodeAddress address, ClientResponse response) {
      NodeId server = IdentityFields.serverWithoutGroup(response);
      if (server != null && voters.contains(server)) {
        hasVoterWithoutGroup = true;
      } else if (server != null && given.contains(address) && !cache.keepsForEver(address)) {
        abstaining.add(address);
      }
    }

    void onAnswer(@Nullable RaftStatus status) {
      hasOwnServer |= status != null;
      hasLeader |= status != null && status.leader() != null;
      if (--open == 0 && equals(survey) && !timer.isClosed()) {
        end(System.nanoTime());
      }
    }

    /** Returns the number of given addresses that do not abstain. */
    private int voting() {
      if (followsSmallerRestore
          && !hasOwnServer
          && !hasVoterWithoutGroup
          && Set.copyOf(named.values()).size() == 1
          && Collections.disjoint(left, named.values())) {
        return named.size();
      }
      if (voters.isEmpty() || hasOwnServer) {
        return given.size();
      }
      abstaining.removeAll(named.keySet());
      return Math.max(given.size() - abstaining.size(), Math.min(given.size(), voters.size()));
    }

    /** Returns the identity under which a quorum of the old voters run the group now, or null. */
    private @Nullable GroupIdentity successor() {
      return statements.entrySet().stream()
          .filter(entry -> FormerMembership.isQuorum(entry.getValue()))
          .map(Map.Entry::getKey)
          .findAny()
          .orElse(null);
    }

    private void end(long now) {
      surveyAt = now + PAUSE_NANOS;
      GroupIdentity former = expected.identity();
      boolean hadCandidate = expected.candidate() != null;
      named.keySet().retainAll(given);
      int voting = voting();
      boolean isCached = named.keySet().removeIf(cache::keepsForEver);
      String formerObstacle = obstacle;
      obstacle = null;
      GroupIdentity agreed = successor();
      boolean isCreatedAgain = agreed != null && expected.onCreatedAgain(agreed, hasLeader);
      if (isCreatedAgain || expected.onSurvey(named, voting, hasLeader, begunAt, now)) {
        hasSameServers = isCreatedAgain;
        onAdopted(former);
      } else if (expected.candidate() != null) {
        obstacle = "This client adopts the identity " + expected.candidate()
            + " when that has lasted for " + TimeUnit.NANOSECONDS.toSeconds(cacheNanos) + " s";
        if (!hadCandidate) {
          LOG.warn(
              "{} has no leader, and enough of these addresses name the identity {}: this client adopts it if that outlasts the DNS cache, in {} s",
              name,
              expected.candidate(),
              TimeUnit.NANOSECONDS.toSeconds(cacheNanos));
        }
        timer.after(REPEAT_MILLIS, () -> {
          if (equals(survey)) {
            surveyIfDue(servers, prober, System.nanoTime());
          }
        });
      } else if (!hasLeader && (isCached || !named.isEmpty())) {
        obstacle = "This client does not adopt the other identity, because "
            + (isCached ? "the JVM caches names for ever" : "no majority of its addresses names it")
            + ". After a restore, "
            + (isCached ? "" : "wait until all new servers run. If this failure stays, ")
            + "restart the client with the new cluster's addresses"
            + (isCached || followsSmallerRestore ? "" : ", or set followSmallerRestore");
        if (!obstacle.equals(formerObstacle)) {
          LOG.warn("{} has no leader, and another cluster answers. {}", name, obstacle);
        }
      }
    }
  }
}
