// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.client.Preview10Texts;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.core.api.DigestVerdicts;
import io.quorate.core.api.HealthFacts;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.runtime.network.ServerContacts;
import io.quorate.runtime.network.ServerContacts.Contact;
import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.FindingKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The findings of a leader about the other members. It reports at most one for each member, and
 * nothing that the member reports itself, such as a full disk.
 */
final class MemberFindings {
  /** Time after which a member counts as stuck if it lacks entries and receives none. */
  private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Difference between two clocks from which it is reported. */
  private static final long MAX_CLOCK_MILLIS = TimeUnit.SECONDS.toMillis(10);

  /**
   * A member that receives nothing.
   *
   * @param progressAt time at which it last received something
   * @param since time at which this server noticed that
   */
  private record Stuck(long progressAt, long since) {}

  private final long maxSilenceNanos;
  private final ServerContacts contacts;
  private final Function<NodeId, @Nullable Unreachable> whyUnreachable;

  /** Members that received nothing at the last call. */
  private Map<NodeId, Stuck> stuck = new HashMap<>();

  /**
   * Creates the findings of a node that has just started.
   *
   * @param maxSilenceNanos time in nanoseconds after which a silent member is a problem
   * @param contacts heartbeats of the other servers; empty if this server is for one node
   * @param whyUnreachable returns why this server has no connection to another one, or null
   */
  MemberFindings(
      long maxSilenceNanos,
      ServerContacts contacts,
      Function<NodeId, @Nullable Unreachable> whyUnreachable) {
    this.maxSilenceNanos = maxSilenceNanos;
    this.contacts = contacts;
    this.whyUnreachable = whyUnreachable;
  }

  /** Returns the findings at this time. The list is empty if this server does not lead. */
  synchronized List<Finding> find(
      CoreStatus status, HealthFacts healthFacts, DigestVerdicts verdicts, long now) {
    ClusterConfiguration configuration = status.configuration();
    Map<NodeId, FollowerStatus> members = new TreeMap<>();
    Set<NodeId> failed = new TreeSet<>();
    for (FollowerStatus follower : status.progress()) {
      // A former member only hears of its removal. Then it may be stopped.
      if (configuration.isMember(follower.id())) {
        members.put(follower.id(), follower);
        if (follower.lostDisk() || silence(follower, now) >= maxSilenceNanos) {
          failed.add(follower.id());
        }
      }
    }
    String risk = maySpareOne(configuration, failed)
        ? ""
        : " No further server may fail"
            + (isOnlyOneWithData(configuration, members.values())
                ? ": only " + status.self() + " has all data."
                : ".");
    Map<NodeId, Stuck> stuckNow = new HashMap<>();
    List<Finding> findings = new ArrayList<>();
    for (FollowerStatus member : members.values()) {
      Finding finding = find(member, status, risk, now);
      if (finding == null) {
        finding = DivergenceFindings.ofFollower(status.self(), member, verdicts);
      }
      if (finding == null) {
        long progressAt = healthFacts.progressAt().getOrDefault(member.id(), 0L);
        finding = findStuck(member, status, progressAt, stuckNow, now);
      }
      if (finding != null) {
        findings.add(finding);
      }
    }
    stuck = stuckNow;
    findings.addAll(wrongClocks(status, members, failed, healthFacts));
    return findings;
  }

  private @Nullable Finding find(FollowerStatus member, CoreStatus status, String risk, long now) {
    NodeId id = member.id();
    long silence = silence(member, now);
    if (silence >= maxSilenceNanos) {
      Unreachable why = whyUnreachable.apply(id);
      return new Finding(
          FindingKind.NO_ANSWER.id(),
          id,
          id + " has not answered for " + FindingTexts.time(silence)
              + (why == null ? "." : " (" + why + Preview10Texts.AFTER_LINK_REASON),
          adviceFor(why == null ? Cause.OTHER : why.cause()) + risk);
    }
    boolean isReturning = LocalFindings.isReturning(id, status.configuration());
    if (member.lostDisk() || isReturning) {
      return new Finding(
          FindingKind.DISK_LOST.id(),
          id,
          id + (isReturning ? " began with an empty disk" : " has lost its disk")
              + ", and has no vote.",
          (isReturning
                  ? "It gets its vote when it has received the log: wait."
                  : "If it was not started with seeds, remove it from the cluster and add it again.")
              + risk);
    }
    return null;
  }

  private static String adviceFor(Cause cause) {
    return switch (cause) {
      case PORT_CLOSED -> Preview10Texts.START_SERVER;
      case BROKEN_LINK -> "Check the network to it.";
      default -> Preview10Texts.CHECK_SERVER;
    };
  }

  /**
   * Returns a finding if a member lacks entries and receives none. If entries are on their way, the
   * member may have a slow disk, and reports that itself.
   */
  private @Nullable Finding findStuck(
      FollowerStatus member,
      CoreStatus status,
      long progressAt,
      Map<NodeId, Stuck> stuckNow,
      long now) {
    long missing = status.last().index() - member.matchIndex();
    boolean receives = !member.state().equals(Progress.SENDS_SNAPSHOT)
        && member.nextIndex() > member.matchIndex() + 1;
    if (missing <= 0 || member.diskFull() || receives) {
      return null;
    }
    Stuck before = stuck.get(member.id());
    Stuck present =
        before != null && before.progressAt == progressAt ? before : new Stuck(progressAt, now);
    stuckNow.put(member.id(), present);
    return now - present.since < STUCK_NANOS
        ? null
        : new Finding(
            FindingKind.BEHIND.id(),
            member.id(),
            member.id() + " is " + FindingTexts.number(missing)
                + " entries behind and receives none.",
            "Look for warnings about " + member.id() + " in the log of " + status.self()
                + ", and check that both have a snapshot store.");
  }

  /** Returns the time in nanoseconds for which a member has not answered, or 0 if it runs. */
  private long silence(FollowerStatus member, long now) {
    // The members of a silent group answer nothing, but their servers send heartbeats.
    boolean quiescent = member.heardAt() == Long.MAX_VALUE;
    long silence = quiescent ? 0 : Math.max(0, now - member.heardAt());
    Contact contact = contacts.of(member.id());
    if (contact == null || now - contact.heardAt() < maxSilenceNanos) {
      return silence;
    }
    // The last answer in the group may be much older than the failure of the server.
    long silenceOfServer = now - contact.heardAt();
    return quiescent ? silenceOfServer : Math.min(silence, silenceOfServer);
  }

  /** Returns whether all others may lack a part of the data. That is so after a restored backup. */
  private static boolean isOnlyOneWithData(
      ClusterConfiguration configuration, Collection<FollowerStatus> others) {
    return others.stream()
        .allMatch(
            other -> other.lostDisk() || LocalFindings.isReturning(other.id(), configuration));
  }

  /** Returns whether the cluster would still work if one more server failed. */
  private static boolean maySpareOne(ClusterConfiguration configuration, Set<NodeId> failed) {
    return configuration.voters().stream()
        .filter(voter -> !failed.contains(voter))
        .allMatch(next -> Quorum.isReached(
            configuration, voter -> !failed.contains(voter) && !voter.equals(next)));
  }

  /**
   * Returns a finding if the time of the entries is ahead of every clock that this leader knows. A
   * clock that is still ahead has its own finding.
   *
   * @param aheadMillis time by which the newest entry is ahead of the clock of this leader
   */
  @Nullable
  Finding timeAhead(CoreStatus status, HealthFacts healthFacts, long aheadMillis) {
    long ahead = aheadMillis;
    for (FollowerStatus member : status.progress()) {
      Long clock = clockAhead(member.id(), healthFacts);
      if (clock != null) {
        ahead = Math.min(ahead, aheadMillis - clock);
      }
    }
    return ahead < MAX_CLOCK_MILLIS
        ? null
        : new Finding(
            FindingKind.TIME_AHEAD.id(),
            status.self(),
            "The time of the entries is " + FindingTexts.time(TimeUnit.MILLISECONDS.toNanos(ahead))
                + " ahead of the clocks. It stands still until they catch up, so nothing expires.",
            "If the clocks are slow, correct them. If they were ahead before, wait: the time of"
                + " entries never goes back.");
  }

  /** Returns by how many milliseconds the clock of a member is ahead, or null if it is unknown. */
  private @Nullable Long clockAhead(NodeId member, HealthFacts healthFacts) {
    Contact contact = contacts.of(member);
    // A conditional expression would fail if the clock is unknown.
    if (contact != null && (contact.clockAhead() >= 0 || !contacts.mayBeLate(member))) {
      return contact.clockAhead();
    }
    return healthFacts.clocks().get(member);
  }

  /** Returns a finding for each clock that differs from the middle one of all running members. */
  private List<Finding> wrongClocks(
      CoreStatus status,
      Map<NodeId, FollowerStatus> members,
      Set<NodeId> failed,
      HealthFacts healthFacts) {
    Map<NodeId, Long> ahead = new TreeMap<>();
    ahead.put(status.self(), 0L);
    for (NodeId member : members.keySet()) {
      Long difference = clockAhead(member, healthFacts);
      if (difference != null && !failed.contains(member)) {
        ahead.put(member, difference);
      }
    }
    long middle = ahead.values().stream()
        .sorted()
        .skip((ahead.size() - 1) / 2)
        .findFirst()
        .orElse(0L);
    List<Finding> findings = new ArrayList<>();
    ahead.forEach((server, millis) -> {
      long difference = Math.abs(millis - middle);
      if (difference >= MAX_CLOCK_MILLIS) {
        String time = FindingTexts.time(TimeUnit.MILLISECONDS.toNanos(difference));
        findings.add(new Finding(
            FindingKind.CLOCK.id(),
            server,
            ahead.size() == 2
                ? "The clocks of " + FindingTexts.names(List.copyOf(ahead.keySet())) + " differ by "
                    + time + "."
                : "The clock of " + server + " is " + time
                    + (millis > middle ? " ahead of" : " behind") + " the others.",
            "Check that the machines synchronize their clocks, for example with NTP."));
      }
    });
    return findings;
  }
}
