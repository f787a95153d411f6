// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.core.RaftCore;
import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.ReadRequest;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.invariant.DurablePromises;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.LogImage;
import io.quorate.testing.invariant.Monotonicity;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.scenario.cluster.Disk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A core with its disk and its state machine. Effects are carried out at once and in the same order
 * as in the scenario runner. Only writes can be late.
 */
final class CheckedServer {
  /**
   * A sent message.
   *
   * @param disk disk of the sender at that moment if the message acknowledges entries, otherwise
   *     null
   */
  record Sent(Message message, @Nullable DiskState disk) {}

  /** The state that survives a crash. Both parts must not be modified. */
  record DiskState(HardState hardState, LogImage log) {}

  private record Command(Bytes command) implements Proposal {}

  private record Request(MembershipChange change) implements ChangeRequest {
    @Override
    public NavigableMap<NodeId, Long> knownDisks() {
      TreeMap<NodeId, Long> disks = new TreeMap<>();
      change
          .nodes(MembershipChange.Kind.ADD_VOTER)
          .forEach(node -> disks.put(node, Member.ANY_DISK));
      return disks;
    }
  }

  private final NodeId id;
  private final CoreOptions options;
  private final RaftCore core;
  private final Monotonicity monotonicity = new Monotonicity();
  private final Deque<Effect.Persist> writes = new ArrayDeque<>();
  private final Deque<Input> replies = new ArrayDeque<>();
  private final Deque<LogEntry> applies = new ArrayDeque<>();
  private final List<Sent> sent = new ArrayList<>();
  private final List<Observation> observations = new ArrayList<>();

  /** Log in the core's memory, including entries that are not written yet. */
  private final LogImage memory;

  private final LogImage log;
  private HardState hardState;
  private long clock;

  /**
   * Time of the last write. A core writes its applied index only a heartbeat after that, so the
   * canonical form must tell whether the clock has moved since.
   */
  private long wroteAt;

  private long leads;
  private long committed;
  private long applied;

  /** The index that each confirmed read waits for, by the number of the read. */
  private final NavigableMap<Integer, Long> confirmedReads = new TreeMap<>();

  /**
   * Result of each random draw. It is zero except for the number of a server's first question to
   * the leader, which must differ from the numbers before a restart.
   */
  private long draw;

  /** Creates a server that starts from a disk. */
  CheckedServer(NodeId id, CoreOptions options, DiskState disk) {
    this.id = id;
    this.options = options;
    this.hardState = disk.hardState();
    this.log = disk.log().copy();
    this.memory = disk.log().copy();
    this.core = new RaftCore(
        GroupId.FIRST,
        id,
        options,
        InitialState.of(Disk.recoverLog(hardState, log)),
        () -> draw,
        clock);
    monotonicity.onDisk(id, hardState);
    long previous = 0;
    for (LogEntry entry : log.entries()) {
      observations.add(
          new Observation.Appended(id, new EntryId(previous, log.termAt(previous)), entry));
      previous = entry.index();
    }
    flush();
    settle(false);
  }

  /**
   * Handles any event except a restart.
   *
   * @param late whether the writes that follow wait; they always do if an earlier write waits
   */
  void handle(ServerEvent event, boolean late) {
    boolean held = late || !writes.isEmpty();
    switch (event) {
      case ServerEvent.Receive received -> feed(new Input.Received(received.message()));
      case ServerEvent.Timeout _ -> feed(new Input.ElectionTimeout());
      case ServerEvent.Heartbeat _ -> {
        clock += options.heartbeatInterval();
        feed(new Input.TimePassed());
      }
      case ServerEvent.Propose proposed ->
        feed(new Input.Proposals(List.of(new Command(Bytes.utf8(proposed.command())))));
      case ServerEvent.Read read -> {
        observations.add(new Observation.ReadBegun(read.number()));
        draw = (long) read.number() << 8;
        feed(new Input.Reads(List.of(read)));
        draw = 0;
      }
      case ServerEvent.Change asked -> feed(new Input.Change(new Request(asked.change())));
      case ServerEvent.WriteEnds _ -> {
        completeWrite();
        held = late || !writes.isEmpty();
      }
      case ServerEvent.Restart _ -> {}
    }
    settle(held);
  }

  /** Completes the work that follows from an event, in the same order as the scenario runner. */
  private void settle(boolean held) {
    while (true) {
      if (!replies.isEmpty()) {
        feed(replies.removeFirst());
      } else if (!held && !writes.isEmpty()) {
        completeWrite();
      } else if (!applies.isEmpty()) {
        completeApply();
      } else {
        return;
      }
    }
  }

  private void completeWrite() {
    Effect.Persist persist = writes.removeFirst();
    if (persist.hardState() != null) {
      hardState = persist.hardState();
    }
    log.write(persist.base(), persist.truncateFrom(), persist.entries());
    monotonicity.onDisk(id, hardState);
    send(persist.thenSend());
    feed(new Input.Persisted(persist.sequence()));
  }

  private void completeApply() {
    for (LogEntry entry : List.copyOf(applies)) {
      observations.add(new Observation.Applied(id, entry));
      applied = entry.index();
    }
    applies.clear();
    feed(new Input.Applied(applied));
  }

  private void answerReads() {
    confirmedReads.forEach((read, index) -> {
      if (index <= applied) {
        observations.add(new Observation.ReadAnswered(read, applied));
      }
    });
    confirmedReads.values().removeIf(index -> index <= applied);
  }

  private void feed(Input input) {
    try {
      core.step(clock, input);
      flush();
    } catch (InvariantViolation e) {
      throw e;
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      throw new InvariantViolation(
          Property.NO_UNEXPECTED_STOP, id + " threw " + e + " on " + input);
    }
  }

  private void flush() {
    core.flush(clock).forEach(this::perform);
    observe();
    answerReads();
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Send send -> send(send.messages());
      case Effect.Persist persist -> {
        writes.addLast(persist);
        wroteAt = clock;
        memory.write(persist.base(), persist.truncateFrom(), persist.entries());
        for (LogEntry entry : persist.entries()) {
          long before = entry.index() - 1;
          observations.add(
              new Observation.Appended(id, new EntryId(before, memory.termAt(before)), entry));
        }
      }
      case Effect.Apply apply -> applies.addAll(apply.entries());
      case Effect.ReadsReady ready -> {
        for (ReadRequest read : ready.reads()) {
          confirmedReads.put(((ServerEvent.Read) read).number(), ready.index());
        }
      }
      case Effect.LoadEntries load ->
        replies.addLast(new Input.EntriesLoaded(
            load.request(), log.entries().subList((int) load.from() - 1, (int) load.through())));
      case Effect.SendSnapshot _, Effect.Restore _ ->
        throw new IllegalStateException(
            "the model has no snapshots, but the core returned " + effect);
      default -> {}
    }
  }

  private void send(List<Message> messages) {
    for (Message message : messages) {
      new DurablePromises(hardState, log, null).check(message);
      boolean acknowledges = message instanceof AppendEntriesResponse response
          && response.result() instanceof AppendEntriesResponse.Accepted;
      sent.add(new Sent(message, acknowledges ? disk() : null));
    }
  }

  private void observe() {
    CoreStatus status = core.status();
    if (status.role() == RaftRole.STOPPED) {
      throw new InvariantViolation(
          Property.NO_UNEXPECTED_STOP, id + " stopped: " + status.stopReason());
    }
    if (!status.last().equals(memory.last())) {
      throw new InvariantViolation(
          Property.INDEX_ORDER,
          id + " has a log up to " + status.last() + " but asked to write one up to "
              + memory.last());
    }
    monotonicity.inMemory(id, status.term(), status.votedFor(), status.commitIndex());
    if (status.role() == RaftRole.LEADER && leads != status.term()) {
      leads = status.term();
      observations.add(new Observation.Elected(id, status.term(), List.copyOf(memory.entries())));
    }
    while (committed < status.commitIndex()) {
      committed++;
      observations.add(new Observation.Committed(
          id, new EntryId(committed, memory.termAt(committed)), status.term()));
    }
  }

  /** Returns a copy of the disk. */
  DiskState disk() {
    return new DiskState(hardState, log.copy());
  }

  /** Returns a copy of the log in memory. */
  LogImage memory() {
    return memory.copy();
  }

  CoreStatus status() {
    return core.status();
  }

  /** Returns the number of waiting writes. */
  int writes() {
    return writes.size();
  }

  /** Removes and returns the sent messages. */
  List<Sent> takeSent() {
    List<Sent> taken = List.copyOf(sent);
    sent.clear();
    return taken;
  }

  /** Removes and returns the observations. */
  List<Observation> takeObservations() {
    List<Observation> taken = List.copyOf(observations);
    observations.clear();
    return taken;
  }

  /**
   * Returns the canonical form of everything that determines the server's behaviour, and of its
   * disk.
   */
  byte[] canonicalForm() {
    return CanonicalForm.of(core, hardState, log, writes, wroteAt == clock, confirmedReads);
  }
}
