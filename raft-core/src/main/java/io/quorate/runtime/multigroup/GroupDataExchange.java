// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.message.ExtensionMessage;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.feature.Feature;
import io.quorate.runtime.feature.MemberFeatures;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.storage.SharedLog;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The questions to other seeds whether they have data of the {@link WaitingGroups}, and the answers
 * to their questions. The server answers in place of the node, because it may not have started the
 * group. Safe for use by any thread.
 */
public final class GroupDataExchange {
  private static final SafeLogger LOG = SafeLogger.limited(GroupDataExchange.class);

  private final NodeId self;
  private final WaitingGroups waiting;
  private final SharedLog log;
  private final MemberFeatures features;
  private final MessageSender sender;
  private final Workers workers;

  /** Servers whose last question waits for the storage. */
  private final Set<NodeId> unanswered = ConcurrentHashMap.newKeySet();

  public GroupDataExchange(
      NodeId self,
      WaitingGroups waiting,
      SharedLog log,
      MemberFeatures features,
      MessageSender sender,
      Workers workers) {
    this.self = self;
    this.waiting = waiting;
    this.log = log;
    this.features = features;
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
    // An earlier release ignores the question, which is all that it needs to do.
    if (features.supports(seed, Feature.EXTENSION_MESSAGES)) {
      send(seed, GroupDataMessage.QUESTION, new GroupDataMessage(groups, List.of()));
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
    } else {
      onQuestion(message.from(), content.empty());
    }
  }

  private void onQuestion(NodeId from, List<GroupId> groups) {
    GroupDataMessage answer = new GroupDataMessage(new ArrayList<>(), new ArrayList<>());
    List<GroupId> stored = new ArrayList<>();
    for (GroupId group : groups) {
      Boolean isFormed = waiting.isFormed(group);
      if (isFormed != null) {
        (isFormed ? answer.formed() : answer.empty()).add(group);
      } else {
        (log.hasLog(group) ? stored : answer.empty()).add(group);
      }
    }
    send(from, GroupDataMessage.ANSWER, answer);
    if (!stored.isEmpty() && unanswered.add(from)) {
      try {
        workers.runAside(() -> answerFromStorage(from, stored));
      } catch (OutOfMemoryError e) {
        unanswered.remove(from); // There is no thread. The question is repeated.
      }
    }
  }

  /** Answers about groups that have a log but no node. The log of a waiting group is empty. */
  private void answerFromStorage(NodeId to, List<GroupId> groups) {
    try {
      GroupDataMessage answer = new GroupDataMessage(new ArrayList<>(), new ArrayList<>());
      for (GroupId group : groups) {
        (log.mayHaveFormed(group) ? answer.formed() : answer.empty()).add(group);
      }
      if (!log.users().isClosing()) {
        send(to, GroupDataMessage.ANSWER, answer);
      }
    } catch (IOException | RuntimeException e) {
      Failures.log(LOG, "the log does not say whether a group has data", e);
    } finally {
      unanswered.remove(to);
    }
  }

  private void send(NodeId to, int kind, GroupDataMessage content) {
    sender.send(List.of(content.toMessage(self, to, kind)));
  }
}
