// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.message.types.ServerMessage.GroupDataRequest;
import io.quorate.message.types.ServerMessage.GroupDataResponse;
import io.quorate.message.types.ServerMessage.GroupDataResponse.State;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.feature.MemberPings;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.storage.SharedLog;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The questions to other seeds whether they have data of the {@link WaitingGroups}, and the answers
 * to their questions. The server answers in place of the node, because it may not have started the
 * group. Safe for use by any thread.
 *
 * <p>A transport may deliver a message with a lock that its {@code send} needs too. So only a
 * worker sends, or asks a core or the storage. It starts with its first task, because most servers
 * have none.
 */
public final class GroupDataExchange {
  private static final SafeLogger LOG = SafeLogger.limited(GroupDataExchange.class);

  /** Number of groups in the queue from which on tasks are dropped. Questions are repeated. */
  private static final int MAX_QUEUED = 100_000;

  private record Task(int groups, Runnable work) {}

  private final NodeId self;
  private final WaitingGroups waiting;
  private final SharedLog log;
  private final MemberPings pings;
  private final MessageSender sender;
  private final Workers workers;

  // Guarded by this object.
  private Workers.@Nullable Worker<Task> worker;
  private long queued;
  private boolean isClosed;

  public GroupDataExchange(
      NodeId self,
      WaitingGroups waiting,
      SharedLog log,
      MemberPings pings,
      MessageSender sender,
      Workers workers) {
    this.self = self;
    this.waiting = waiting;
    this.log = log;
    this.pings = pings;
    this.sender = sender;
    this.workers = workers;
  }

  /** Asks about a group that has just started, if it waits. */
  public void ask(GroupId group) {
    waiting.seedsToAsk(group).forEach(seed -> ask(seed, List.of(group)));
  }

  /** Asks again about all waiting groups, if that is due. */
  public void askAgain() {
    waiting.takeDueQuestions().forEach(this::ask);
  }

  private void ask(NodeId seed, List<GroupId> groups) {
    if (pings.answers(seed)) {
      GroupDataRequest request = new GroupDataRequest(self, seed, groups);
      post(new Task(groups.size(), () -> sender.send(List.of(request))));
    }
  }

  public void onRequest(GroupDataRequest request) {
    if (!request.groups().isEmpty()) {
      post(new Task(request.groups().size(), () -> answer(request)));
    }
  }

  private void answer(GroupDataRequest request) {
    List<GroupDataResponse.Group> states = request.groups().stream()
        .map(group -> new GroupDataResponse.Group(group, stateOf(group)))
        .toList();
    if (!log.refCount().isClosing()) {
      sender.send(List.of(new GroupDataResponse(self, request.from(), states)));
    }
  }

  private State stateOf(GroupId group) {
    State running = waiting.stateOf(group);
    if (running != null) {
      return running;
    }
    try {
      return log.hasLog(group) && log.mayHaveFormed(group) ? State.FORMED : State.MISSING;
    } catch (IOException | RuntimeException e) {
      Failures.log(LOG, "the log does not say whether a group has data", e);
      return State.FORMED;
    }
  }

  private synchronized void post(Task task) {
    if (isClosed || queued >= MAX_QUEUED) {
      return;
    }
    if (worker == null) {
      Workers.Worker<Task> created = workers.worker("clients");
      created.start(this::handle, (failure, tasks) -> handle(tasks));
      worker = created;
    }
    worker.post(task);
    queued += task.groups;
  }

  private long handle(List<Task> tasks) {
    for (Task task : tasks) {
      synchronized (this) {
        queued -= task.groups;
      }
      try {
        task.work.run();
      } catch (Throwable e) {
        Failures.log(LOG, "a message about waiting groups is lost", e);
      }
    }
    return Long.MAX_VALUE;
  }

  /** Ends the worker without waiting for it. It holds the storage open only during a call. */
  public void close() {
    Workers.Worker<Task> started;
    synchronized (this) {
      isClosed = true;
      started = worker;
    }
    if (started != null) {
      started.close(Duration.ZERO);
    }
  }
}
