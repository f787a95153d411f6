// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.internal.TwoClusters;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.proto.Challenge;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The servers whose cluster has another secret. Most have proved nothing, so they only cause a
 * finding. Only a seed that this server has dialled can stop a group; see {@link SeedCheck}.
 *
 * <p>Safe for use by any thread.
 */
@NullMarked
public final class OtherClusters {
  private static final SafeLogger LOG = SafeLogger.limited(OtherClusters.class);
  private static final int MAX_SERVERS = 16;
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private record Contact(GroupId group, long at) {}

  private final NodeId self;
  private final Map<NodeId, Contact> contacts = new TreeMap<>();
  private final Map<GroupId, SeedCheck> checks = new TreeMap<>();

  OtherClusters(NodeId self) {
    this.self = self;
  }

  /**
   * Compares the cluster of another server with the own one.
   *
   * @param hash hash of the other server's secret, or 0 if it knows none
   */
  public void compare(NodeId other, int hash, GroupView own) {
    if (hash != 0 && own.hasSecret() && hash != own.cluster().hash()) {
      add(other, own.group());
    }
  }

  private synchronized void add(NodeId other, GroupId group) {
    if (contacts.size() >= MAX_SERVERS) {
      removeSilent();
    }
    if (contacts.size() < MAX_SERVERS || contacts.containsKey(other)) {
      contacts.put(other, new Contact(group, System.nanoTime()));
    }
  }

  /** Begins to check the seeds of a group, with its next {@link #review}. */
  public synchronized void check(
      GroupId group, ClusterConfiguration seeds, Consumer<@Nullable String> verdicts) {
    checks.put(group, new SeedCheck(seeds, verdicts));
  }

  /** Takes the view of a group, and returns the seeds that must be asked from now on. */
  public synchronized List<NodeId> review(GroupView own) {
    SeedCheck check = checks.get(own.group());
    return check == null ? List.of() : check.review(own);
  }

  synchronized void forget(GroupId group) {
    checks.remove(group);
  }

  public synchronized boolean isSeed(GroupId group, NodeId server) {
    SeedCheck check = checks.get(group);
    return check != null && check.seeds.isVoter(server);
  }

  public synchronized boolean asksSeeds(GroupId group) {
    SeedCheck check = checks.get(group);
    return check != null && check.applies();
  }

  /**
   * Takes the answers from the addresses of a seed's name, or none if the seed is absent. Returns
   * whether a conflict has begun or ended.
   */
  public synchronized boolean onAnswers(GroupId group, NodeId seed, List<Challenge> answers) {
    SeedCheck check = checks.get(group);
    if (check == null || !check.onAnswers(seed, answers)) {
      return false;
    }
    if (check.conflicts.containsKey(seed)) {
      LOG.error("{}", check.conflicts.get(seed));
    }
    return true;
  }

  /** Returns one finding for each server. */
  public synchronized List<Finding> findings() {
    removeSilent();
    Map<NodeId, Finding> findings = new TreeMap<>();
    checks.values().forEach(check -> check.conflicts.forEach(findings::putIfAbsent));
    contacts.forEach((other, contact) ->
        findings.putIfAbsent(other, TwoClusters.finding(self, other, contact.group)));
    return List.copyOf(findings.values());
  }

  private void removeSilent() {
    long now = System.nanoTime();
    contacts.values().removeIf(contact -> now - contact.at >= TIMEOUT_NANOS);
  }
}
