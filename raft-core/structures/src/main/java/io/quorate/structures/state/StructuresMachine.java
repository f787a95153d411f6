// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftUsage;
import io.quorate.TimedStateMachine;
import io.quorate.UnavailableException;
import io.quorate.WatchKeys;
import io.quorate.client.BuiltInMachine;
import io.quorate.client.HeldLock;
import io.quorate.client.LockDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state machine of all structures. It returns each refusal as a result, and never throws. */
public final class StructuresMachine
    implements TimedStateMachine<Command, Result>, BuiltInMachine, LockDirectory<Command, Result> {
  /** The latest version of the group. {@link Leases} and {@link Maps} have its rules. */
  public static final int VERSION = 3;

  private final @Nullable Limits ownLimits;
  private final LeaseObserver observer;
  private final HeapCheck heap = new HeapCheck();
  private State state;

  private volatile Usage usage;

  /** The time of the last command, from which a question counts the leases of version 1. */
  private long lastTime;

  /** Creates an empty state. The provider of a module's service must have this constructor. */
  public StructuresMachine() {
    this(null);
  }

  /** Creates an empty state whose leases nobody measures; see the last constructor. */
  public StructuresMachine(@Nullable Limits ownLimits) {
    this(ownLimits, new LeaseObserver() {});
  }

  /**
   * Creates an empty state.
   *
   * @param ownLimits the only limits that can be proposed on this server, so that remote clients
   *     cannot choose others. They have no effect before they are in the log.
   */
  public StructuresMachine(@Nullable Limits ownLimits, LeaseObserver observer) {
    this.ownLimits = ownLimits;
    this.observer = observer;
    this.state = new State(Limits.DEFAULT, 0, 0, observer);
    this.usage = Usage.of(state);
  }

  @Override
  public int version() {
    return VERSION;
  }

  @Override
  public int baseVersion() {
    return 3; // A later version must be the operator's choice, because it ends the way back.
  }

  @Override
  public void onStart(RaftConfig config) {
    observer.onStart(config.maxClockDrift());
  }

  @Override
  public long heldLocks() {
    return usage.heldLocks();
  }

  @Override
  public Map<String, RaftUsage.Limit> limits() {
    return usage.bySetting();
  }

  /** Checks what the constructors of the commands cannot know. */
  @Override
  public void validate(Command command) {
    if (command instanceof Command.SetLimits set && !set.limits().equals(ownLimits)) {
      throw new IllegalArgumentException("only the settings of a server can change the limits");
    }
  }

  @Override
  public Result apply(Entry<Command> entry) {
    Command command = entry.command();
    long now = entry.time().toEpochMilli();
    if (command.version() > entry.version()) {
      return new Result(Result.Status.OLD_VERSION, entry.version(), null);
    }
    state.version = Math.max(state.version, entry.version());
    heap.check(command instanceof Command.SetLimits set ? set.limits() : state.limits());
    state.sequence.followTerm(entry.term(), now);
    if (command instanceof Command.Fenced write
        && write.fence() != Command.NO_FENCE
        && !state.locks.isHeld(write.fence())) {
      return new Result(Result.Status.STALE_FENCE, write.fence(), null);
    }
    lastTime = now;
    int endedBefore = state.owners.endedClaims();
    Result result = run(command, now);
    if (state.owners.endedClaims() > endedBefore || command instanceof Command.Expire) {
      state.maps.removeOrphans(now);
      planOrphans();
    }
    usage = Usage.of(state);
    return result;
  }

  /** Lets the servers propose an {@link Command.Expire} after a pause, if orphans remain. */
  private void planOrphans() {
    observer.onEnded(Owners.NEXT_STEP);
    if (state.owners.endedClaims() > 0) {
      observer.onRenewed(Owners.NEXT_STEP, 0, Maps.EXPIRY_PAUSE_MILLIS);
    }
  }

  private Result run(Command command, long now) {
    if (command instanceof Command.Add add) {
      return state.counters.add(add, state.limits());
    } else if (command instanceof Command.Assign assign) {
      return state.counters.assign(assign, state.limits());
    } else if (command instanceof Command.MapWrite write) {
      return state.maps.write(write, Command.NO_FENCE, now, state.limits());
    } else if (command instanceof Command.Acquire acquire) {
      return state.locks.acquire(acquire, now, state.limits(), state.version);
    } else if (command instanceof Command.Release release) {
      return state.locks.release(release.id(), now);
    } else if (command instanceof Command.Cancel cancel) {
      return state.locks.cancel(cancel, now, state.limits());
    } else if (command instanceof Command.Renew renew) {
      return state.locks.renew(renew, now, state.version);
    } else if (command instanceof Command.Expire expire) {
      return state.locks.leases.expire(expire, now);
    } else if (command instanceof Command.Detach detach) {
      return state.locks.leases.detach(detach);
    } else if (command instanceof Command.RenewHandle renew) {
      return state.locks.leases.renewHandle(renew);
    } else if (command instanceof Command.ReleaseHandle release) {
      return state.locks.leases.releaseHandle(release, now);
    } else if (command instanceof Command.RenewHandles renew) {
      return state.locks.leases.renewHandles(renew);
    } else if (command instanceof Command.RevokeHandle revoke) {
      return state.locks.leases.revokeHandle(revoke, now);
    } else if (command instanceof Command.Owned owned) {
      return state.locks.isHeld(owned.ownerFence())
          ? state.maps.write(owned.write(), owned.ownerFence(), now, state.limits())
          : new Result(Result.Status.STALE_FENCE, owned.ownerFence(), null);
    }
    state.changeLimits(((Command.SetLimits) command).limits());
    return Result.YES;
  }

  /** Reads the state. */
  public Result answer(Question question) {
    if (question instanceof Question.Lookup lookup) {
      return state.maps.lookup(lookup.key());
    } else if (question instanceof Question.ClaimState claim) {
      return Result.of(state.locks.stateOf(claim.id()));
    } else if (question instanceof Question.Holder holder) {
      return state.locks.holderOf(holder.lock());
    } else if (question instanceof Question.QueueLength queue) {
      return Result.of(state.locks.waitersOf(queue.lock()));
    } else if (question instanceof Question.CounterValue value) {
      return Result.of(state.counters.value(value.counter()));
    } else if (question instanceof Question.Contains contains) {
      return state.maps.lookup(contains.key()).isYes() ? Result.YES : Result.NO;
    } else if (question instanceof Question.Size size) {
      return Result.of(state.maps.keysOf(size.map()).size());
    } else if (question instanceof Question.Entries entries) {
      return state.maps.entries(entries);
    } else if (question instanceof Question.Changes changes) {
      return state.maps.changes(changes);
    } else if (question instanceof Question.AllEntries all) {
      return state.maps.allEntries(all);
    } else if (question instanceof Question.HolderDetails details) {
      return Result.ofHolders(state.locks.describe(details.lock(), lastTime));
    } else if (question instanceof Question.Holders page) {
      return Result.ofHolders(holders(page.ofElections(), page.after(), page.limit()));
    } else if (question instanceof Question.EndedTokens tokens) {
      return Result.ofNumbers(
          tokens.fences().stream().filter(fence -> !state.locks.isHeld(fence)).toList());
    } else if (question instanceof Question.MapNames page) {
      return pageOf(state.maps.names, page.after(), page.limit());
    }
    Question.Keys page = (Question.Keys) question;
    return pageOf(state.maps.keysOf(page.map()), page.after(), page.limit());
  }

  private static Result pageOf(NavigableSet<String> all, String after, int limit) {
    // A stream would count the whole tail first.
    List<String> keys = new ArrayList<>();
    for (String key : all.tailSet(after, false)) {
      if (keys.size() == limit) {
        break;
      }
      keys.add(key);
    }
    return Result.ofTexts(keys);
  }

  @Override
  public List<HeldLock> holders(boolean ofElections, String after, int limit) {
    List<HeldLock> page = new ArrayList<>();
    Iterator<String> names =
        state.locks.names(ofElections).tailSet(after, false).iterator();
    while (names.hasNext() && page.size() < limit) {
      page.addAll(state.locks.describe(new LockName(ofElections, names.next()), lastTime));
    }
    return page;
  }

  @Override
  public Command releaseOf(String lock, long fence) {
    return new Command.RevokeHandle(lock, fence);
  }

  @Override
  public boolean hasReleased(Result result) {
    if (result.status() == Result.Status.OLD_VERSION) {
      throw new UnavailableException(Result.RAISE_FIRST);
    }
    return result.isYes();
  }

  /**
   * Returns the answer if it differs from the one that the watch knows. For some questions, it also
   * tells {@link WatchKeys} what the watch waits for, so each change of their answers must call
   * {@code WatchKeys.changed}.
   */
  public Optional<Result> answerIfChanged(Question.Watch watch) {
    Question question = watch.question();
    if (question instanceof Question.Lookup lookup) {
      WatchKeys.waitFor(Maps.slotOf(lookup.key()));
    } else if (question instanceof Question.ClaimState claim) {
      WatchKeys.waitFor(claim.id());
    } else if (question instanceof Question.Holder holder) {
      WatchKeys.waitFor(holder.lock());
    } else if (question instanceof Question.Changes changes
        && state.maps.journal.keepsWaiting(changes)
        && watch.known() == changes.cursor()) {
      return Optional.empty();
    }
    Result answer = answer(question);
    return answer.number() == watch.known() ? Optional.empty() : Optional.of(answer);
  }

  @Override
  public @Nullable Instant nextDeadline() {
    long deadline = Math.min(state.locks.nextDeadline(), state.maps.nextDeadline());
    return deadline == Long.MAX_VALUE ? null : Instant.ofEpochMilli(deadline);
  }

  @Override
  public void onTime(Instant now) {
    state.locks.expire(now.toEpochMilli());
    state.maps.expire(now.toEpochMilli(), state.version);
    usage = Usage.of(state);
  }

  @Override
  public long digest() {
    long digest = state.digest();
    return digest == NO_DIGEST ? 1 : digest;
  }

  @Override
  public Capture snapshot() {
    return state.capture();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    observer.onCleared();
    // The heap need not hold both states. A failure stops the server, so nobody sees this one.
    state = new State(Limits.DEFAULT, 0, 0, observer);
    state = State.read(in, observer, heap);
    usage = Usage.of(state);
    planOrphans();
    lastTime = state.sequence.last() / 1000;
  }
}
