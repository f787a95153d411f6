// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Input;
import io.quorate.core.api.WaitFacts;
import io.quorate.core.api.WaitLimits;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.Message;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.CoreMessage.Replaced;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.network.BusyLinks;
import io.quorate.runtime.network.ServerContacts;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.request.AnswerWait;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.request.RecentShare;
import io.quorate.runtime.request.TimeoutCounter;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Judges by the waits of its work whether a node serves, and whether the others do. It refuses no
 * request, because a caller in this process has no other server, and may have time to wait. Only
 * the loop uses an object, except for {@link #verdict}.
 *
 * <p>Design: {@code docs/design/core-and-runtime.md}.
 */
public final class ServiceMonitor {
  /** Longest time for which a node stays out after a relapse, in request timeouts. */
  private static final int MAX_HOLD = 4;

  /** Number of request timeouts after which a new problem is no relapse. */
  private static final int MEMORY = 30;

  /**
   * The waits that are too long, in nanoseconds. Any other one is 0.
   *
   * @param isOut whether callers should use the other servers
   */
  record Assessment(long forCommit, long forEntries, long ofRequests, boolean isOut) {
    static final Assessment SERVING = new Assessment(0, 0, 0, false);
  }

  private final NodeId self;
  private final RaftCore core;
  private final WaitFacts waits;
  private final WaitLimits limits;
  private final SharedWaits shared;
  private final BusyLinks links;
  private final ServerContacts contacts;
  private final RequestSample commands;
  private final RequestSample reads;
  private final TimeoutCounter timeouts;
  private final List<AnswerWait> answers;

  // The last report to the core.
  private long ofRequests;
  private boolean areFailing;
  private @Nullable NodeId degradedLeader;

  /** Time since which the work of failing requests has been slow, or Long.MAX_VALUE. */
  private long slowSince = Long.MAX_VALUE;

  // The term of the leader whose answers are awaited, and when it began.
  private long term;
  private long termAt = NEVER;

  /** A challenge has arrived, for which the core needs news about the leader. */
  private boolean wasChallenged;

  // The end of the log, and the time at which it last grew on a follower.
  private long lastIndex;
  private long receivedAt = NEVER;

  /** Term in which this node last learned of a commit. */
  private long committedTerm;

  /** Last time at which a voter that serves had entries that this node lacks. */
  private long overtakenAt = NEVER;

  /** Term in which the group served after replacing this node. Earlier complaints are outdated. */
  private long servingTerm;

  /** Time at which the next tick is due. */
  private long dueAt = Long.MAX_VALUE;

  private boolean isOut;

  /** Last time at which this node was out and its work waited. */
  private long failedAt = NEVER;

  /** Time for which this node stays out after that. Without requests, a sick node looks healthy. */
  private long hold;

  private volatile Assessment verdict = Assessment.SERVING;

  public ServiceMonitor(
      NodeContext node,
      RaftCore core,
      WaitLimits limits,
      SharedWaits shared,
      ServerContacts contacts,
      TimeoutCounter timeouts,
      List<AnswerWait> answers) {
    this.timeouts = timeouts;
    this.answers = answers;
    this.self = node.self();
    this.links = node.sender().busyLinks();
    this.contacts = contacts;
    this.core = core;
    this.waits = core.waits();
    this.limits = limits;
    this.shared = shared;
    this.commands = new RequestSample(limits);
    this.reads = new RequestSample(limits);
  }

  public void onCommand(PendingRequest<?> command) {
    commands.offer(command);
  }

  public void onRead(PendingRead<?> read) {
    if (read.promisesNewest()) {
      reads.offer(read);
    }
  }

  /** Notes whether a message says that the work of its sender waits. */
  public void onMessage(Message message, long now) {
    if (message instanceof Replaced) {
      servingTerm = message.term();
    } else if (message instanceof Wait wait) {
      wasChallenged |= wait.signal() == Wait.Signal.CHALLENGE;
      if (wait.signal().senderWaits() && wait.term() >= Math.min(servingTerm, core.term())) {
        shared.onWaiting(wait.from(), now);
      } else if (wait.signal() == Wait.Signal.SERVING && wait.lastIndex() > core.lastIndex()) {
        overtakenAt = now;
      }
    }
  }

  /** Tells the core how long requests wait, unless they are prompt and have been so before. */
  public void beforeTasks(long now, Consumer<Input> toCore) {
    long sampled = Math.max(commands.measure(now), reads.measure(now));
    long abandoned = ofAbandonedWork(now);
    long wait = from(limits.prompt(), Math.max(sampled, abandoned));
    boolean fail =
        isOut || abandoned >= limits.prompt() || (sampled >= limits.failing() && hasTimedOut(now));
    NodeId leader = core.leader();
    NodeId degraded = leader != null && isDegraded(leader, now) ? leader : null;
    if (wait != ofRequests
        || fail != areFailing
        || wasChallenged
        || !Objects.equals(degraded, degradedLeader)) {
      areFailing = fail;
      wasChallenged = false;
      ofRequests = wait;
      degradedLeader = degraded;
      ServerContacts.Contact contact = leader == null ? null : contacts.of(leader);
      toCore.accept(new Input.RequestsWaiting(
          wait, fail, contact == null ? NEVER : contact.heardAt(), degraded));
    }
  }

  /** Adopts the verdict of another group, at a rate that avoids thousands of elections at once. */
  private boolean isDegraded(NodeId leader, long now) {
    return shared.wasReplaced(leader, now - 2 * limits.timeout())
        && contacts.mayBeLate(leader)
        && (wasChallenged || leader.equals(degradedLeader) || shared.admitsQuestion(now));
  }

  private boolean hasTimedOut(long now) {
    return now - timeouts.timedOutAt() < limits.timeout();
  }

  /**
   * Returns how long callers that have lately timed out would have to wait. So a short timeout
   * neither hides a long wait, nor turns a short one into a fault.
   */
  private long ofAbandonedWork(long now) {
    if (term != core.term()) {
      term = core.term();
      termAt = now;
      answers.forEach(AnswerWait::onNewTerm);
    }
    if (!hasTimedOut(now)) {
      answers.forEach(AnswerWait::reset);
      return 0;
    }
    long wait = waits.ofSlowestStep();
    // Nobody repeats a lost message whose callers are gone. So its wait goes on only with further
    // timeouts, or while the leader's server is late with its other answers too.
    NodeId leader = core.leader();
    long unproven = leader != null && contacts.mayBeLate(leader) ? 0 : now - timeouts.timedOutAt();
    for (AnswerWait answer : answers) {
      wait = Math.max(wait, answer.measure(now, limits.timeout()) - unproven);
    }
    return wait;
  }

  /** Renews the verdict. Returns the time of the next call, or Long.MAX_VALUE. */
  public long tick(long now) {
    NodeId replaced = waits.leaderReplacedAt(now);
    if (replaced != null) {
      shared.onReplaced(replaced, now);
    }
    // A step takes two batches, so it is slow once a batch is not prompt. Half of that is planned.
    boolean isLoopLate = now - dueAt >= limits.prompt() / 2;
    // A late loop may not have seen yet that the other servers wait too.
    if ((waits.groupSlowAt() == now && core.leader() != null) || isLoopLate) {
      shared.onGroupSlow(now);
    }
    boolean isSlow = (areFailing || isLoopLate) && ofRequests >= limits.slow();
    long inVain = Math.max(commands.failingFor(isSlow, now), reads.failingFor(isSlow, now));
    // A read on a healthy but distant follower can take three round trips, so a peak proves
    // nothing. Nor does the dip after an election, which restarts the wait for answers, or that of
    // a slow step whenever it ends a batch. The others' answers at the peak count for that long.
    long dipAt = waits.ofSlowestStep() >= limits.prompt() ? Math.max(termAt, slowSince) : termAt;
    if (isSlow) {
      slowSince = Math.min(slowSince, now);
    } else if (now - dipAt >= limits.late()) {
      slowSince = Long.MAX_VALUE;
    }
    boolean staysSlow = isLoopLate || now - slowSince >= limits.prompt();
    long failing = from(limits.failing(), Math.max(ofRequests, staysSlow ? inVain : 0));
    // Slow commits are no problem while they go on and the callers have time.
    boolean harms = now - movedAt(now) >= limits.failing() || failing > 0;
    long forCommit = harms ? from(limits.failing(), waits.forCommit()) : 0;
    // No quorum limits how many learners fall behind, and they may serve only stale reads.
    long behind = core.role() == RaftRole.LEARNER ? 0 : waits.forEntries();
    long forEntries = from(limits.late(), behind);
    if (isOut) {
      failedAt = Math.max(behind, ofRequests) >= limits.slow() ? now : failedAt;
      isOut = now - failedAt <= hold && !isShared(now);
    } else if (forEntries + failing > 0 && doOthersServe(now) && !isShared(now)) {
      long longer = Math.min(Math.max(limits.late(), 2 * hold), MAX_HOLD * limits.timeout());
      hold = now - failedAt < MEMORY * limits.timeout() ? longer : 0;
      failedAt = now;
      isOut = true;
    }
    if (isOut || forCommit + failing > 0) {
      verdict = new Assessment(forCommit, forEntries, failing, isOut);
    } else if (!verdict.equals(Assessment.SERVING)) {
      verdict = Assessment.SERVING;
    }
    boolean isActive = isOut || ofRequests > 0 || commands.isActive() || reads.isActive();
    dueAt = isActive ? now + limits.prompt() / 2 + 1 : Long.MAX_VALUE;
    return dueAt;
  }

  /**
   * Returns the time of the last progress. The news of a commit waits behind further entries, but
   * those of a leader that has committed nothing are no progress.
   */
  private long movedAt(long now) {
    committedTerm = waits.committedAt() == now ? core.term() : committedTerm;
    if (core.lastIndex() > lastIndex && !core.isLeader() && core.term() == committedTerm) {
      receivedAt = now;
    }
    lastIndex = core.lastIndex();
    return Math.max(waits.committedAt(), receivedAt);
  }

  private static long from(long limit, long wait) {
    return wait >= limit ? wait : 0;
  }

  /**
   * Returns whether a voter has said that it serves, or the leader's messages show that. A sick
   * link may let no question or answer pass. Heartbeats without commits show little, because they
   * may have waited behind the entries of another group.
   */
  private boolean doOthersServe(long now) {
    NodeId leader = core.leader();
    if (leader == null) {
      return false;
    }
    long since = now - limits.late();
    if (links.isBusy(leader, limits.late())
        && now - Math.max(overtakenAt, waits.committedAt()) >= limits.slow()) {
      return false; // Voters without work say that they serve, but their links may be as thin.
    }
    boolean isLinkFree = shared.groupSlowAt() < since;
    return waits.otherServedAt() > now - limits.slow()
        || (waits.groupSlowAt() < since && (waits.committedAt() > since || isLinkFree));
  }

  /** Returns whether the work of the leader waits too, or that of a voter that a quorum needs. */
  private boolean isShared(long now) {
    Predicate<NodeId> serves =
        server -> !server.equals(self) && !shared.mayWait(server, now - limits.late());
    NodeId leader = core.leader();
    return (leader != null && !serves.test(leader))
        || !Quorum.isReached(core.configurationAt(core.lastIndex()), serves);
  }

  /** Returns the share of the requests that time out. Safe for use by any thread. */
  RecentShare timeouts() {
    return timeouts.share();
  }

  /** Returns the last verdict. Safe for use by any thread. */
  Assessment verdict() {
    return verdict;
  }
}
