// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.client.UrgentCommands;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Input;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The memory of one group: its own limits, and its part of the {@link ServerMemory}. Any thread may
 * reserve bytes, and ask for their number. Only the loop of the group calls the other methods.
 */
public final class NodeMemory implements NodeObserver {
  /** Time without a new or an applied entry after which a group gives up its share for entries. */
  static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Maximum number of bytes of received chunks that wait, and so of sent ones in flight. */
  static final long MAX_CHUNK_BYTES = 8 << 20;

  /** Memory for the requests of this application. */
  public final ByteBudget requests;

  /** Remote clients have a budget of their own, so that they never block this application. */
  public final ByteBudget requestsOfClients;

  /** Memory for received entries and commands that wait for the loop. */
  public final ByteBudget messages;

  // The reserves of urgent commands that find no room in the three budgets above.
  public final ByteBudget urgentRequests = new ByteBudget(UrgentCommands.RESERVE_BYTES);
  public final ByteBudget urgentRequestsOfClients = new ByteBudget(UrgentCommands.RESERVE_BYTES);
  public final ByteBudget urgentMessages = new ByteBudget(UrgentCommands.RESERVE_BYTES);

  /** Memory for received parts of snapshots. */
  public final ByteBudget chunks;

  /** Memory for sent parts of snapshots that have no answer yet. */
  public final ByteBudget sentChunks;

  /** Rate at which these parts may leave, together with those of the other groups. */
  public final SnapshotTraffic snapshotTraffic;

  /** Entries that the log has not written yet. */
  public final UnwrittenBytes unwritten = new UnwrittenBytes();

  private final @Nullable ServerMemory server;
  private final CoreHandle coreHandle;
  private final long maxUnwritten;
  private final boolean isWitness;

  /** Number of unwritten bytes that the server has been told. */
  private long reportedUnwritten;

  private long lastApplied;

  /** The group has appended, loaded or applied an entry since the last check. */
  private boolean hasWorked;

  /** Time of the next check whether the group is idle, or Long.MAX_VALUE if it is. */
  private long checkAt = Long.MAX_VALUE;

  private boolean hasEnded;

  /**
   * Creates the memory of an idle group.
   *
   * @param server memory of the server, or null if the server is only there for this group
   */
  public NodeMemory(NodeContext node, @Nullable ServerMemory server, boolean isWitness) {

    RaftConfig config = node.config();
    this.server = server;
    this.coreHandle = node.core();
    this.maxUnwritten = config.maxPendingBytes();
    this.isWitness = isWitness;
    requests = new ByteBudget(config.maxPendingBytes(), server == null ? null : server.requests);
    requestsOfClients =
        new ByteBudget(config.maxPendingBytes(), server == null ? null : server.requestsOfClients);
    messages =
        new ByteBudget(4 * config.maxInflightBytes(), server == null ? null : server.messages);
    chunks = new ByteBudget(MAX_CHUNK_BYTES, server == null ? null : server.chunks);
    sentChunks = new ByteBudget(MAX_CHUNK_BYTES, server == null ? null : server.sentChunks);
    snapshotTraffic = server == null ? new SnapshotTraffic() : server.snapshotTraffic;
    if (server != null) {
      node.core().tell(new Input.MemoryLimit(0));
    }
  }

  /**
   * Reserves the bytes of a command in one of the two budgets for requests. Returns null, or the
   * failure of the command if there is no room.
   */
  public @Nullable OverloadedException reserveCommand(ByteBudget budget, long bytes) {
    // A majority of followers can commit without this server's disk. If the disk hangs, the
    // unwritten entries pile up although their proposals end.
    long waiting = unwritten.get();
    if (waiting > maxUnwritten) {
      return new OverloadedException(waiting, maxUnwritten);
    }
    if (isLogBehind()) {
      return new OverloadedException("the entries that wait for the disk of this server fill their"
          + " part of RaftServer.Builder.memoryBytes");
    }
    return budget.take(bytes) ? null : budget.refusal(bytes);
  }

  /**
   * Reserves the bytes of an urgent command that {@link #reserveCommand} has refused. Returns false
   * if this reserve has no room either.
   */
  public boolean reserveUrgent(ByteBudget reserve, long bytes) {
    return (!isLogFull() || unwritten.overdraw(bytes)) && reserve.take(bytes);
  }

  /**
   * Reserves the bytes of a message with entries or commands. Returns false if there is no room.
   */
  public boolean reserveMessage(long bytes) {
    return !isLogBehind() && messages.take(bytes);
  }

  /** Returns the size of all commands and reads that have no outcome yet. */
  public long pendingBytes() {
    return requests.taken()
        + requestsOfClients.taken()
        + urgentRequests.taken()
        + urgentRequestsOfClients.taken();
  }

  /** Returns whether written entries may go on counting as unwritten, far from any limit. */
  public boolean canReportsWait() {
    return unwritten.get() <= maxUnwritten / 4 && (server == null || server.canReportsWait());
  }

  /** Returns whether so many entries wait for this server's disk that it takes no commands. */
  public boolean isLogFull() {
    return unwritten.get() > maxUnwritten || isLogBehind();
  }

  private boolean isLogBehind() {
    return server != null && server.isLogBehind();
  }

  /**
   * Notes that the group reads its log. If entries wait to be applied, the group needs its share at
   * once. Without a share, each read brings one entry and waits behind the reads of all groups, and
   * two such reads look like a very slow state machine.
   */
  public void onLoad() {
    hasWorked = hasWorked || isApplying();
  }

  /**
   * Tells the server what the last batch of the loop has changed. Returns the time of the next
   * call, even without a batch.
   *
   * @param applied index of the last applied entry
   */
  public long afterBatch(long applied, long now) {
    if (server == null || hasEnded) {
      return Long.MAX_VALUE;
    }
    long waiting = unwritten.get();
    reportUnwritten(server, waiting);
    hasWorked |= waiting > 0 || applied != lastApplied;
    lastApplied = applied;
    boolean isIdle = checkAt == Long.MAX_VALUE;
    if (isIdle ? !hasWorked : now - checkAt < 0) {
      return checkAt;
    }
    if (hasWorked || isApplying()) {
      server.entries.add(coreHandle);
      checkAt = now + IDLE_NANOS;
    } else {
      server.entries.remove(coreHandle);
      checkAt = Long.MAX_VALUE;
    }
    hasWorked = false;
    return checkAt;
  }

  private void reportUnwritten(ServerMemory to, long waiting) {
    if (waiting != reportedUnwritten) {
      to.addUnwritten(waiting - reportedUnwritten);
      reportedUnwritten = waiting;
    }
  }

  /** Returns whether a slow state machine may still hold entries of the group's share. */
  private boolean isApplying() {
    CoreStatus status = coreHandle.status();
    return !isWitness && status.lastApplied() < status.commitIndex();
  }

  @Override
  public void on(NodeEvent event) {
    if (event instanceof NodeEvent.Failed) {
      end();
    }
  }

  /** Gives everything back to the server, because the group has stopped or its loop has ended. */
  public void end() {
    hasEnded = true;
    if (server != null) {
      reportUnwritten(server, 0);
      List.of(requests, requestsOfClients, messages, chunks, sentChunks).forEach(ByteBudget::leave);
      server.entries.remove(coreHandle);
    }
  }
}
