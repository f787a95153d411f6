// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.trace;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records the actions of one server. It derives them from the inputs and effects of the core, and
 * from the difference between the core's last status and its new one.
 */
final class ServerRecorder {
  /**
   * A write that may not be on the disk yet.
   *
   * @param status status of the core when it requested the write
   * @param promises messages that wait for the write
   */
  private record Write(long sequence, CoreStatus status, List<Message> promises) {}

  private final NodeId id;

  /** Lines of the whole run, which the recorders of all servers share. */
  private final List<TlaRecord> lines;

  private final Deque<Write> unfinishedWrites = new ArrayDeque<>();

  /** Lines and messages that are recorded only once, because a repetition changes nothing. */
  private final Set<String> recordedOnce = new HashSet<>();

  private @Nullable CoreStatus lastStatus;
  private boolean starting;

  // Role and term according to the lines so far. In the middle of a step, the core is ahead of
  // them.
  private RaftRole role = RaftRole.FOLLOWER;
  private long term;

  ServerRecorder(NodeId id, List<TlaRecord> lines) {
    this.id = id;
    this.lines = lines;
  }

  /** Announces a start of the server. */
  void onStart() {
    starting = true;
  }

  /** Records what the server did with an input. */
  void onStep(Input input, CoreStatus now) {
    CoreStatus before = lastStatus;
    if (starting) {
      // The first input only tells the time, before any timeout can elapse. It changes nothing.
      starting = false;
      if (before != null) {
        recordCrash(now);
      }
      recordStatus(now);
      return;
    }
    if (before == null || before.role() == RaftRole.STOPPED) {
      return;
    }
    if (input instanceof Input.Persisted persisted) {
      finishWritesUpTo(persisted.sequence());
    } else if (input instanceof Input.Received received) {
      recordMessage(received.message(), before, now);
    }
    if (now.role() == RaftRole.STOPPED) {
      lastStatus = now;
      return;
    }
    boolean transfer =
        input instanceof Input.Received received && received.message() instanceof TimeoutNow;
    recordCandidacy(now, transfer);
    if (now.role() == RaftRole.LEADER) {
      recordNewEntries(before, now);
    } else {
      recordStepDown(now);
    }
    recordStatus(now);
  }

  private void recordMessage(Message message, CoreStatus before, CoreStatus now) {
    if (message instanceof AppendEntries && message.term() >= before.term()) {
      boolean changed = !isSame(before, now);
      TlaRecord line = line("entries").with("message", SpecRecords.message(message));
      if (recordedOnce.add(line.fields()) || changed) {
        lines.add(line);
      }
      role = RaftRole.FOLLOWER;
      term = message.term();
    } else if (message instanceof PreVote) {
      lines.add(line("pre-vote").with("message", SpecRecords.message(message)));
    } else if (message instanceof RequestVote
        && now.term() == message.term()
        && message.from().equals(now.votedFor())
        && !(before.term() == now.term() && message.from().equals(before.votedFor()))) {
      lines.add(line("vote").with("message", SpecRecords.message(message)));
      term = message.term();
      role = RaftRole.FOLLOWER;
    }
  }

  /**
   * Records that the server learned a new term, asked for pre-votes or became a candidate. All of
   * this can happen in one step.
   *
   * @param transfer whether a leader transfers its leadership, so that there is no pre-vote
   */
  private void recordCandidacy(CoreStatus now, boolean transfer) {
    boolean campaigned = now.term() == term + 1
        && id.equals(now.votedFor())
        && (now.role() == RaftRole.CANDIDATE || now.role() == RaftRole.LEADER);
    if (!campaigned && now.term() > term) {
      lines.add(line("term").with("term", now.term()));
      role = RaftRole.FOLLOWER;
    }
    boolean askedForPreVotes = campaigned ? !transfer : now.role() == RaftRole.PRE_CANDIDATE;
    if (askedForPreVotes && role != RaftRole.PRE_CANDIDATE) {
      lines.add(line("ask"));
      role = RaftRole.PRE_CANDIDATE;
    }
    if (campaigned) {
      lines.add(line("campaign"));
      role = RaftRole.CANDIDATE;
    }
    term = now.term();
  }

  /** Records the entries that a leader appended. The first entry of a new leader is its no-op. */
  private void recordNewEntries(CoreStatus before, CoreStatus now) {
    long next = before.last().index() + 1;
    if (role != RaftRole.LEADER) {
      lines.add(line("lead"));
      role = RaftRole.LEADER;
      next++;
    }
    for (long index = next; index <= now.last().index(); index++) {
      lines.add(
          index == now.configurationIndex() ? changeTo(now.configuration()) : line("propose"));
    }
  }

  private TlaRecord changeTo(ClusterConfiguration configuration) {
    return line("change").with("conf", SpecRecords.configuration(configuration));
  }

  private void recordStepDown(CoreStatus now) {
    if (roleIn(now) == RaftRole.FOLLOWER && role != RaftRole.FOLLOWER) {
      lines.add(line("step-down"));
      role = RaftRole.FOLLOWER;
    }
  }

  /** Records what the server did during a flush. */
  void onFlush(List<Effect> effects, CoreStatus now) {
    CoreStatus before = lastStatus;
    if (before == null || before.role() == RaftRole.STOPPED || now.role() == RaftRole.STOPPED) {
      lastStatus = now;
      return;
    }
    if (before.role() == RaftRole.LEADER) {
      recordCommits(before, now);
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send send) {
        recordSent(send.messages());
      }
    }
    recordStepDown(now);
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist persist) {
        lines.add(line("flush"));
        unfinishedWrites.add(new Write(persist.sequence(), now, persist.thenSend()));
      }
    }
    recordStatus(now);
  }

  /**
   * Records the commits of a leader. A commit can complete a membership change. The leader then
   * appends the next configuration, and may commit further entries in the same flush.
   */
  private void recordCommits(CoreStatus before, CoreStatus now) {
    long commit = now.commitIndex();
    if (now.last().index() > before.last().index()) {
      if (commit > before.commitIndex()) {
        lines.add(line("commit-some").with("index", commit));
      }
      lines.add(changeTo(now.configuration()));
    }
    if (commit > before.commitIndex()) {
      lines.add(line("commit").with("index", commit));
    }
  }

  private void recordSent(List<Message> messages) {
    List<TlaRecord> records = new ArrayList<>();
    for (Message message : messages) {
      if (message instanceof TimeoutNow) {
        lines.add(line("hand-over").with("to", message.to().value()));
      } else {
        TlaRecord record = SpecRecords.message(message);
        if (recordedOnce.add("sent " + record.fields()) && !records.contains(record)) {
          records.add(record);
        }
      }
    }
    if (!records.isEmpty()) {
      lines.add(line("sent").withSet("messages", records));
    }
  }

  /**
   * Records that the write for which this message waited is on the disk, with all earlier writes.
   * Returns all messages that waited for them.
   */
  @SuppressWarnings("ReferenceEquality")
  List<Message> finishWritesBefore(Message message) {
    for (Write write : unfinishedWrites) {
      if (write.promises.stream().anyMatch(promise -> promise == message)
          || write.promises.contains(message)) {
        return finishWritesUpTo(write.sequence);
      }
    }
    return List.of();
  }

  private List<Message> finishWritesUpTo(long sequence) {
    List<Message> released = new ArrayList<>();
    while (!unfinishedWrites.isEmpty() && unfinishedWrites.getFirst().sequence <= sequence) {
      Write write = unfinishedWrites.removeFirst();
      lines.add(line("land"));
      recordSent(write.promises);
      released.addAll(write.promises);
    }
    return released;
  }

  /**
   * Records a crash. The status after the restart shows which of the unfinished writes had reached
   * the disk.
   */
  private void recordCrash(CoreStatus now) {
    long durable = 0;
    for (Write write : unfinishedWrites) {
      if (write.status.term() == now.term()
          && Objects.equals(write.status.votedFor(), now.votedFor())
          && write.status.last().equals(now.last())) {
        durable = write.sequence;
      }
    }
    finishWritesUpTo(durable);
    unfinishedWrites.clear();
    recordedOnce.clear();
    lines.add(line("crash").with("hint", now.commitIndex()));
    role = RaftRole.FOLLOWER;
  }

  /** Records the status if it has changed, so that TLC compares it with the specification. */
  private void recordStatus(CoreStatus now) {
    CoreStatus before = lastStatus;
    if (before == null || !isSame(before, now) || before.durableIndex() != now.durableIndex()) {
      lines.add(
          new TlaRecord(line("is").fields() + ", " + SpecRecords.status(now).fields()));
    }
    lastStatus = now;
    role = roleIn(now);
    term = now.term();
  }

  /** Returns the role in the specification, where learners are followers. */
  private static RaftRole roleIn(CoreStatus status) {
    return status.role() == RaftRole.LEARNER ? RaftRole.FOLLOWER : status.role();
  }

  private static boolean isSame(CoreStatus one, CoreStatus other) {
    return roleIn(one) == roleIn(other)
        && one.term() == other.term()
        && Objects.equals(one.votedFor(), other.votedFor())
        && one.last().equals(other.last())
        && one.commitIndex() == other.commitIndex()
        && one.configurationIndex() == other.configurationIndex();
  }

  private TlaRecord line(String event) {
    return TlaRecord.of("event", event).with("node", id.value());
  }
}
