// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import io.quorate.message.ExtensionMessage;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogLimit;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Feature}s of the members of this server's groups. Asks each member once a second,
 * however many groups they have in common, and answers their questions.
 *
 * <p>A member can come back with an older release, or be replaced by a server with another storage.
 * An older release does not say so, but only stops answering. So no answer is stored or passed on.
 * It counts for three seconds after its <em>question</em>, and ends earlier if the transport
 * reports that the process has ended. A member without a valid answer has no features.
 */
public final class MemberFeatures implements Workers.Handler<MemberFeatures.Task> {
  private static final SafeLogger LOG = SafeLogger.limited(MemberFeatures.class);

  static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
  static final long VALID_NANOS = 3 * INTERVAL_NANOS;

  /** A task for this worker. */
  public sealed interface Task permits Members, Heard, Ended {}

  /** A group has these members now. It has none if this server does not run it any more. */
  public record Members(GroupId group, Collection<NodeId> members) implements Task {}

  /** A question or an answer has arrived. */
  record Heard(NodeId from, boolean isQuestion, FeatureMessage content) implements Task {}

  /** The process of a server has ended. */
  public record Ended(NodeId server) implements Task {}

  /**
   * The features of a member.
   *
   * @param since time of the answered question. Answers to earlier questions do not count.
   * @param last features in the last answer, also if the process has ended since; or null
   */
  private record Claim(
      long since, Set<Feature> features, @Nullable Set<Feature> last) {}

  private final NodeId self;
  private final Set<Feature> own;
  private final Workers workers;
  private final MessageSender sender;
  private final Workers.@Nullable Worker<Task> worker;
  private final LogLimit unreadable = new LogLimit();
  private final Map<GroupId, Collection<NodeId>> groups = new HashMap<>();

  /** Claims of all other members. Any thread may read the map, but only the worker changes it. */
  private final Map<NodeId, Claim> claims = new ConcurrentHashMap<>();

  /** Servers to ask, or null if the members of a group have changed since the last question. */
  private @Nullable Set<NodeId> asked = Set.of();

  private long nextQuestion;

  /** Creates an object that knows no members. Without own features, it neither asks nor answers. */
  public MemberFeatures(NodeId self, Set<Feature> own, Workers workers, MessageSender sender) {
    this.self = self;
    this.own = own;
    this.workers = workers;
    this.sender = sender;
    this.worker = own.isEmpty() ? null : workers.worker("heartbeats");
  }

  public void start(Workers.FailureHandler<Task> onFailure) {
    if (worker != null) {
      worker.start(this, onFailure);
    }
  }

  /** Returns whether a server is known to have a feature now. Safe for use by any thread. */
  public boolean supports(NodeId server, Feature feature) {
    if (server.equals(self)) {
      return own.contains(feature);
    }
    Claim claim = claims.get(server);
    return claim != null
        && claim.features.contains(feature)
        && workers.nanoTime() - claim.since < VALID_NANOS;
  }

  /**
   * Returns whether another member had a feature when it last answered. Safety must not depend on
   * that. Safe for use by any thread.
   *
   * @param assumed the result for a member that has never answered
   */
  public boolean hasLastSupported(NodeId member, Feature feature, boolean assumed) {
    Claim claim = claims.get(member);
    return (claim == null || claim.last == null) ? assumed : claim.last.contains(feature);
  }

  /** Returns whether the receiver handles a message of a core. Safe for use by any thread. */
  public boolean isUnderstood(ExtensionMessage message) {
    Feature needed = Feature.handling(message);
    // Waits matter most on a link that is too slow for a valid answer.
    return needed == Feature.WAITS
        ? hasLastSupported(message.to(), needed, false)
        : needed != null && supports(message.to(), needed);
  }

  /** Queues a task. Safe for use by any thread. */
  public void post(Task task) {
    if (worker != null) {
      worker.post(task);
    }
  }

  /** Queues a question or an answer, and ignores other kinds. Safe for use by any thread. */
  public void receive(ExtensionMessage message) {
    boolean isQuestion = message.kind() == FeatureMessage.QUESTION;
    if (isQuestion || message.kind() == FeatureMessage.ANSWER) {
      try {
        post(new Heard(message.from(), isQuestion, FeatureMessage.of(message)));
      } catch (IllegalArgumentException e) {
        String why = String.valueOf(e.getMessage());
        unreadable.log(end -> LOG.warn("{}: dropped {}: {}{}", self, message, why, end));
      }
    }
  }

  @Override
  public long handle(List<Task> tasks) {
    long now = workers.nanoTime();
    for (Task task : tasks) {
      if (task instanceof Members members && members.members.isEmpty()) {
        groups.remove(members.group);
        asked = null;
      } else if (task instanceof Members members) {
        groups.put(members.group, members.members);
        asked = null;
      } else if (task instanceof Heard heard && heard.isQuestion) {
        send(heard.from, FeatureMessage.ANSWER, heard.content.askedAt());
      } else if (task instanceof Heard heard) {
        onAnswer(heard.from, heard.content, now);
      } else if (task instanceof Ended ended) {
        claims.computeIfPresent(ended.server, (same, old) -> new Claim(now, Set.of(), old.last));
      } else {
        throw new IllegalStateException("unhandled task: " + task);
      }
    }
    if (now - nextQuestion >= 0) {
      nextQuestion = now + INTERVAL_NANOS;
      askMembers(now);
    }
    return asked != null && asked.isEmpty() ? Long.MAX_VALUE : nextQuestion;
  }

  private void onAnswer(NodeId member, FeatureMessage answer, long now) {
    Claim last = claims.get(member);
    if (last == null || answer.askedAt() < last.since || answer.askedAt() > now) {
      return;
    }
    claims.put(member, new Claim(answer.askedAt(), answer.features(), answer.features()));
    if (!answer.features().equals(last.features) && !answer.features().containsAll(own)) {
      LOG.info(
          "{}: {} supports only {} of {}, because of its release or its storage",
          self,
          member,
          answer.features(),
          own);
    }
  }

  private void askMembers(long now) {
    if (asked == null) {
      asked = new TreeSet<>();
      groups.values().forEach(asked::addAll);
      asked.remove(self);
      claims.keySet().retainAll(asked);
    }
    for (NodeId member : asked) {
      claims.putIfAbsent(member, new Claim(now, Set.of(), null));
      send(member, FeatureMessage.QUESTION, now);
    }
  }

  private void send(NodeId to, int kind, long askedAt) {
    sender.send(List.of(new FeatureMessage(askedAt, own).toMessage(self, to, kind)));
  }

  public void close(Duration limit) {
    if (worker != null) {
      worker.close(limit);
    }
  }
}
