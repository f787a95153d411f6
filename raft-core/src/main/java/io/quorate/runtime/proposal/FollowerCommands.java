// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.client.UrgentCommands;
import io.quorate.core.api.Backlog;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.ForwardingMessage.Overloaded;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ProposeResponse.Result;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.NodeId;
import io.quorate.runtime.backpressure.UnwrittenBytes;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.request.FollowerRejections;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Commands that followers have forwarded to this server. A leader appends or refuses them, and
 * never forwards them again.
 *
 * <p>A leader handles each message once, although the network may repeat it. That also holds after
 * the end of its term. Otherwise it could append one attempt and refuse the other, and the sender
 * would believe the refusal.
 *
 * <p>A chained message is refused unless the one before was appended, so that no command overtakes
 * one that was lost or refused.
 */
public final class FollowerCommands {
  /** One command of a message. */
  public record Command(Propose message, int position) implements Proposal {
    @Override
    public Bytes command() {
      return message.commands().get(position);
    }

    @Override
    public EntryKind kind() {
      return message.kind();
    }

    @Override
    public NodeId sender() {
      return message.from();
    }
  }

  /** A process that sends commands. */
  private record Origin(NodeId server, int process) {}

  /** The numbers of the last messages of a process. */
  private static final class Numbers {
    long term;
    long handled;

    /** Also counts a message that the core gets in this batch, because it takes all or none. */
    long appended;
  }

  /** Number of processes from which those of earlier terms are forgotten. */
  static final int MANY_ORIGINS = 64;

  private final CoreHandle coreHandle;
  private final MessageSender sender;
  private final UnwrittenBytes unwritten;
  private final long maxUnwritten;
  private final UrgentCommands urgent;

  /** The processes whose messages this server has handled as the leader. */
  private final Map<Origin, Numbers> origins = new HashMap<>();

  /**
   * Term before which an unknown process may be a forgotten one, or one whose messages this server
   * has handled before a restart or with another disk.
   */
  private long completeFromTerm = Long.MAX_VALUE;

  /**
   * Creates an object that has seen no messages.
   *
   * @param maxUnwritten number of bytes that this leader has not written yet, at which it takes no
   *     further commands but urgent ones
   */
  FollowerCommands(
      CoreHandle coreHandle,
      MessageSender sender,
      UnwrittenBytes unwritten,
      long maxUnwritten,
      UrgentCommands urgent) {
    this.coreHandle = coreHandle;
    this.sender = sender;
    this.unwritten = unwritten;
    this.maxUnwritten = maxUnwritten;
    this.urgent = urgent;
  }

  /** Returns the commands for the core. If the core must not get them, answers the sender. */
  public List<Command> take(Propose message) {
    long number = message.request();
    Numbers last = origins.get(originOf(message));
    if (number <= (last == null ? 0 : last.handled)) {
      return List.of(); // The sender repeats the commands with another number if it must.
    }
    CoreStatus status = coreHandle.status();
    if (!status.isLeaderFor(message)) {
      if (last == null && message.term() < completeFromTerm) {
        return List.of(); // A refusal could deny commands that are in the log.
      }
      answer(message, Result.REFUSED);
      return List.of();
    }
    if (last == null) {
      forgetBefore(status.term());
      last = new Numbers();
      origins.put(originOf(message), last);
    }
    last.term = status.term();
    last.handled = number;
    if (!status.configuration().isMember(message.from())) {
      refuseNonMember(message, status);
      return List.of();
    }
    if (unwritten.get() > maxUnwritten
        && !(urgent.isUrgentMessage(message) && unwritten.overdraw(message.weight()))) {
      refuseOverloaded(message, "too many requests wait for the leader");
      return List.of();
    }
    // The sender's callers would wait for this leader. One that lags hands over instead.
    Backlog backlog = coreHandle.backlog();
    if (backlog != null && !backlog.isLagging() && !urgent.isUrgentMessage(message)) {
      refuseOverloaded(message, FollowerRejections.describe(status.self(), backlog));
      return List.of();
    }
    if (message.chained() && last.appended < number - 1) {
      answer(message, Result.REFUSED);
      return List.of();
    }
    last.appended = number;
    List<Command> commands = new ArrayList<>(message.commands().size());
    for (int position = 0; position < message.commands().size(); position++) {
      commands.add(new Command(message, position));
    }
    return Collections.unmodifiableList(commands);
  }

  /** Notes a term in which this process leads. */
  public void onLeading(long term) {
    completeFromTerm = Math.min(completeFromTerm, term);
  }

  private void forgetBefore(long term) {
    if (origins.size() >= MANY_ORIGINS && term != completeFromTerm) {
      origins.values().removeIf(numbers -> numbers.term < term);
      completeFromTerm = term;
    }
  }

  private static Origin originOf(Propose message) {
    return new Origin(message.from(), message.process());
  }

  /** Tells the sender that its commands are in the log. Called for each command of a message. */
  void onAppended(Command command) {
    if (command.position == 0) {
      answer(command.message, Result.APPENDED);
    }
  }

  /** Tells the sender that its commands are not in the log. Called for each command. */
  void onRefused(Command command, Refusal reason) {
    if (command.position > 0) {
      return;
    }
    Numbers last = origins.get(originOf(command.message));
    if (last != null) {
      last.appended = 0;
    }
    if (reason == Refusal.DISK_FULL) {
      refuseOverloaded(command.message, FollowerRejections.describeFullDisks(coreHandle.status()));
    } else {
      answer(command.message, Result.REFUSED);
    }
  }

  /** Refuses a server that the cluster has removed, and tells it so once that is committed. */
  private void refuseNonMember(Propose message, CoreStatus status) {
    long removedAt = status.configurationIndex();
    if (removedAt <= status.commitIndex()) {
      long diskId = coreHandle.view().diskId();
      sender.send(List.of(new Removed(
          message.log(), message.to(), message.from(), message.term(), diskId, removedAt)));
    }
    answer(message, Result.REFUSED);
  }

  private void refuseOverloaded(Propose message, String reason) {
    sender.send(List.of(
        new Overloaded(message.log(), message.to(), message.from(), message.term(), reason)));
    answer(message, Result.OVERLOADED);
  }

  private void answer(Propose message, Result result) {
    sender.send(List.of(new ProposeResponse(
        message.log(), message.to(), message.from(), message.term(), message.request(), result)));
  }
}
