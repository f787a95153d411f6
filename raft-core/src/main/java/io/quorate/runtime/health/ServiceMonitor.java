// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Input;
import io.quorate.core.api.WaitFacts;
import io.quorate.core.api.WaitLimits;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.ExtensionMessage;
import io.quorate.message.WaitMessage;
import io.quorate.model.NodeId;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.request.PendingRequest;
import java.util.function.Consumer;
import java.util.function.Predicate;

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
  record Verdict(long forCommit, long forEntries, long ofRequests, boolean isOut) {
    static final Verdict SERVING = new Verdict(0, 0, 0, false);
  }

  private final NodeId self;
  private final RaftCore core;
  private final WaitFacts waits;
  private final WaitLimits limits;
  private final SharedWaits shared;
  private final RequestSample commands;
  private final RequestSample reads;

  /** Wait of the requests as the core knows it. */
  private long ofRequests;

  private boolean isOut;

  /** Last time at which this node was out and its work waited. */
  private long failedAt = NEVER;

  /** Time for which this node stays out after that. Without requests, a sick node looks healthy. */
  private long hold;

  private volatile Verdict verdict = Verdict.SERVING;

  public ServiceMonitor(NodeId self, RaftCore core, WaitLimits limits, SharedWaits shared) {
    this.self = self;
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

  /** Notes whether a message of any term says that the work of its sender waits. */
  public void onMessage(ExtensionMessage message, long now) {
    WaitMessage.Type type = WaitMessage.typeOf(message);
    if (type != null && type != WaitMessage.Type.SERVING && type != WaitMessage.Type.OFFER) {
      shared.onWaiting(message.from(), now);
    }
  }

  /** Tells the core how long requests wait, unless they are prompt and have been so before. */
  public void beforeTasks(long now, Consumer<Input> toCore) {
    long wait = Math.max(commands.measure(now), reads.measure(now));
    wait = wait < limits.prompt() ? 0 : wait;
    if (wait != ofRequests) {
      ofRequests = wait;
      toCore.accept(
          new Input.RequestsWaiting(wait, commands.hasTimedOut(now) || reads.hasTimedOut(now)));
    }
  }

  /** Renews the verdict. Returns the time of the next call, or Long.MAX_VALUE. */
  public long tick(long now) {
    if (waits.groupSlowAt() == now && core.leader() != null) {
      shared.onGroupSlow(now);
    }
    long forCommit = from(limits.failing(), waits.forCommit());
    long forEntries = from(limits.late(), waits.forEntries());
    long failing = from(limits.failing(), ofRequests);
    if (isOut) {
      failedAt = Math.max(waits.forEntries(), ofRequests) >= limits.slow() ? now : failedAt;
      isOut = now - failedAt <= hold && !isShared(now);
    } else if (forEntries + failing > 0 && doOthersServe(now) && !isShared(now)) {
      long longer = Math.min(Math.max(limits.late(), 2 * hold), MAX_HOLD * limits.timeout());
      hold = now - failedAt < MEMORY * limits.timeout() ? longer : 0;
      failedAt = now;
      isOut = true;
    }
    if (isOut || forCommit + failing > 0) {
      verdict = new Verdict(forCommit, forEntries, failing, isOut);
    } else if (!verdict.equals(Verdict.SERVING)) {
      verdict = Verdict.SERVING;
    }
    boolean isActive = isOut || commands.isActive() || reads.isActive();
    return isActive ? now + limits.prompt() / 2 + 1 : Long.MAX_VALUE;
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
    long since = now - limits.late();
    return core.leader() != null
        && (waits.otherServedAt() > now - limits.slow()
            || (waits.groupSlowAt() < since
                && (waits.committedAt() > since || shared.groupSlowAt() < since)));
  }

  /** Returns whether the work of the leader waits too, or that of a voter that a quorum needs. */
  private boolean isShared(long now) {
    Predicate<NodeId> serves =
        server -> !server.equals(self) && now - shared.waitingAt(server) >= limits.late();
    NodeId leader = core.leader();
    return (leader != null && !serves.test(leader))
        || !Quorum.isReached(core.configurationAt(core.lastIndex()), serves);
  }

  /** Returns the last verdict. Safe for use by any thread. */
  Verdict verdict() {
    return verdict;
  }
}
