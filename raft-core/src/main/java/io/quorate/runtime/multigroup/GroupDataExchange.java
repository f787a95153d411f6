// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.message.ExtensionMessage;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.feature.MemberPings;
import io.quorate.runtime.multigroup.GroupDataMessage.State;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.storage.SharedLog;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

  /** Returns whether this class handles the message. */
  public static boolean handles(ExtensionMessage message) {
    return message.kind() == GroupDataMessage.QUESTION || message.kind() == GroupDataMessage.ANSWER;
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
      Map<GroupId, State> own = new TreeMap<>();
      groups.forEach(group -> own.put(group, State.WAITING));
      post(new Task(own.size(), () -> send(seed, GroupDataMessage.QUESTION, own)));
    }
  }

  /** Takes a question or an answer. */
  public void receive(ExtensionMessage message) {
    GroupDataMessage content;
    try {
      content = GroupDataMessage.of(message);
    } catch (IllegalArgumentException e) {
      LOG.warn("{}: dropped {}: {}", self, message, String.valueOf(e.getMessage()));
      return;
    }
    if (message.kind() == GroupDataMessage.ANSWER) {
      waiting.onAnswer(message.from(), content);
    } else if (!content.groups().isEmpty()) {
      Set<GroupId> groups = content.groups().keySet();
      post(new Task(groups.size(), () -> answer(message.from(), groups)));
    }
  }

  private void answer(NodeId to, Set<GroupId> groups) {
    Map<GroupId, State> states = new TreeMap<>();
    groups.forEach(group -> states.put(group, stateOf(group)));
    if (!log.refCount().isClosing()) {
      send(to, GroupDataMessage.ANSWER, states);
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

  private void send(NodeId to, int kind, Map<GroupId, State> groups) {
    sender.send(List.of(new GroupDataMessage(groups).toMessage(self, to, kind)));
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
