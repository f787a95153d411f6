// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import io.quorate.message.Message;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.ServerMessage.Ping;
import io.quorate.message.types.ServerMessage.PingResponse;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pings between this server and the members of its groups. It pings each member once a second,
 * however many groups they have in common. All public methods but {@link #handle} are safe for use
 * by any thread.
 *
 * <p>A member whose {@link Ping} shows too old a release is <i>refused</i>: only pings pass between
 * the two servers, which to Raft is a partition. Nothing of that is stored or passed on, so the
 * refusal ends when the member stops or returns with another release.
 */
public final class MemberPings implements Workers.Handler<MemberPings.Task> {
  private static final SafeLogger LOG = SafeLogger.limited(MemberPings.class);

  static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A task for this worker. */
  public sealed interface Task permits Members, Heard, Ended {}

  /** A group has these members now. It has none if this server does not run it any more. */
  public record Members(GroupId group, Collection<NodeId> members) implements Task {}

  /** A ping or an answer has arrived. */
  record Heard(NodeId from, boolean isAnswer, long sentAt, int protocol) implements Task {}

  /** The process of a server has ended. */
  public record Ended(NodeId server) implements Task {}

  private final NodeId self;
  private final Workers workers;
  private final MessageSender sender;
  private final Workers.Worker<Task> worker;

  private final Map<GroupId, Collection<NodeId>> groups = new HashMap<>();

  /** All other members. Only the worker changes the map. */
  private final Map<NodeId, PingedMember> members = new ConcurrentHashMap<>();

  /** Servers to ping, or null if the members of a group have changed since the last ping. */
  private @Nullable Set<NodeId> pinged = Set.of();

  private volatile List<Finding> findings = List.of();
  private long nextPing;

  public MemberPings(NodeId self, Workers workers, MessageSender sender) {
    this.self = self;
    this.workers = workers;
    this.sender = sender;
    this.worker = workers.worker("heartbeats");
  }

  public void start(Workers.FailureHandler<Task> onFailure) {
    worker.start(this, onFailure);
  }

  /** Returns whether another member has answered a ping of the last three seconds. */
  public boolean answers(NodeId server) {
    PingedMember member = members.get(server);
    return member != null && member.answers(workers.nanoTime());
  }

  /** Returns whether another member has answered before, but does not now. */
  public boolean isAbsent(NodeId server) {
    PingedMember member = members.get(server);
    return member != null && member.isAbsent(workers.nanoTime());
  }

  /** Returns the findings about members with which this server cannot work. */
  public List<Finding> findings() {
    return findings;
  }

  public void post(Task task) {
    worker.post(task);
  }

  /**
   * Notes a message that has arrived. Returns false if its sender is refused, and it is no ping.
   */
  public boolean passes(Message message) {
    if (message instanceof Ping || message instanceof PingResponse) {
      return true;
    }
    PingedMember member = members.get(message.from());
    // A transport can make up a SeedReport.
    if (member != null && !(message instanceof SeedReport)) {
      member.onOtherMessage();
    }
    return member == null || !member.isRefused();
  }

  public void onPing(Ping ping) {
    post(new Heard(ping.from(), false, ping.sentAt(), ping.protocol()));
  }

  public void onResponse(PingResponse response) {
    post(new Heard(response.from(), true, response.sentAt(), response.protocol()));
  }

  @Override
  public long handle(List<Task> tasks) {
    long now = workers.nanoTime();
    for (Task task : tasks) {
      if (task instanceof Members changed) {
        groups.compute(
            changed.group, (group, old) -> changed.members.isEmpty() ? null : changed.members);
        pinged = null;
      } else if (task instanceof Heard heard) {
        onHeard(heard, now);
      } else if (task instanceof Ended ended) {
        PingedMember member = members.get(ended.server);
        if (member != null) {
          member.onProcessEnded(now);
        }
      } else {
        throw new IllegalStateException("unhandled task: " + task);
      }
    }
    if (now - nextPing >= 0) {
      nextPing = now + INTERVAL_NANOS;
      pingMembers(now);
    }
    updateFindings();
    return pinged != null && pinged.isEmpty() ? Long.MAX_VALUE : nextPing;
  }

  private void onHeard(Heard heard, long now) {
    if (!heard.isAnswer) {
      sender.sendEvenIfRefused(
          List.of(new PingResponse(self, heard.from, heard.sentAt, Ping.PROTOCOL)));
    }
    PingedMember member = members.get(heard.from);
    if (member != null && heard.isAnswer) {
      member.onAnswer(heard.sentAt, heard.protocol, now);
    } else if (member != null) {
      member.onPing(heard.protocol, now);
    }
  }

  private void pingMembers(long now) {
    if (pinged == null) {
      pinged = new TreeSet<>();
      groups.values().forEach(pinged::addAll);
      pinged.remove(self);
      members.keySet().retainAll(pinged);
    }
    for (NodeId id : pinged) {
      members.computeIfAbsent(id, _ -> new PingedMember(self, id, now)).endRound(now);
      sender.sendEvenIfRefused(List.of(new Ping(self, id, now, Ping.PROTOCOL)));
    }
  }

  private void updateFindings() {
    List<Finding> found = members.values().stream()
        .map(PingedMember::finding)
        .filter(Objects::nonNull)
        .toList();
    if (!found.equals(findings)) {
      found.stream()
          .filter(finding -> !findings.contains(finding))
          .forEach(finding -> LOG.warn("{} {}", finding.problem(), finding.advice()));
      sender.refuse(members.entrySet().stream()
          .filter(member -> member.getValue().isRefused())
          .map(Map.Entry::getKey)
          .collect(Collectors.toUnmodifiableSet()));
      findings = found;
    }
  }

  public void close(Duration limit) {
    worker.close(limit);
  }
}
