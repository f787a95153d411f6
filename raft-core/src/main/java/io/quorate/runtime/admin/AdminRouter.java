// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import io.quorate.MembershipChangeException;
import io.quorate.NotLeaderException;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.TransferFailedException;
import io.quorate.core.api.ChangeOutcome;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminRequest.ChangeMembers;
import io.quorate.message.types.AdminRequest.Operation;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AdminResponse.Changed;
import io.quorate.message.types.AdminResponse.Declined;
import io.quorate.message.types.AdminResponse.UnderWay;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.MembershipChange.Form;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.rules.RulesSwitch;
import io.quorate.spi.Transport;
import io.quorate.text.SafeLogger;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Membership changes and transfers of the leadership that users request from this server. This
 * class gives each one to the leader, which can be this server.
 *
 * <p>If the leader changes before the outcome of a membership change is known, the next leader gets
 * the change again. That is safe, because a change describes the wanted members.
 */
public final class AdminRouter {
  private static final SafeLogger LOG = SafeLogger.limited(AdminRouter.class);

  private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Longest time for which the result of a change waits until this server knows of its commit. */
  private static final long COMMIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A request without an outcome. */
  private static final class Open {
    private final PendingRequest<?> request;
    private final Operation operation;

    /** Leader that has got the request, or null if none has. */
    private @Nullable NodeId leader;

    /** Term of this leader. */
    private long term;

    /** Number of leaders that have got the request. */
    private int attempts;

    /** Time at which the last sign of a leader that has the request arrived. */
    private long heardAt;

    private String progress = "";

    Open(PendingRequest<?> request, Operation operation, long now) {
      this.request = request;
      this.operation = operation;
      this.heardAt = now;
    }

    @Nullable
    ClusterConfiguration result() {
      return request instanceof PendingReconfiguration change ? change.result : null;
    }
  }

  private final CoreHandle coreHandle;
  private final MessageSender sender;
  private final Transport transport;
  private final CallbackExecutor callbacks;
  private final ForwardedAdminRequests forwarded;

  /** Time without a leader after which a request fails, in nanoseconds. */
  private final long leaderTimeoutNanos;

  private final TreeMap<Long, Open> open = new TreeMap<>();
  private long lastNumber;
  private long dueAt = Long.MAX_VALUE;

  /**
   * Creates an object without requests.
   *
   * @param firstNumber random number, so that a leader never takes a request for one of an earlier
   *     process of this server
   */
  public AdminRouter(
      NodeContext node,
      Transport transport,
      CallbackExecutor callbacks,
      RulesSwitch rules,
      long firstNumber) {
    this.coreHandle = node.core();
    this.sender = node.sender();
    this.transport = transport;
    this.callbacks = callbacks;
    this.forwarded = new ForwardedAdminRequests(node.core(), node.sender(), transport, rules);
    this.lastNumber = firstNumber;
    this.leaderTimeoutNanos = node.config().requestTimeout().toNanos();
  }

  public void add(PendingReconfiguration request, long now) {
    add(new Open(request, new ChangeMembers(request.change()), now), now);
  }

  public void add(PendingTransfer request, long now) {
    add(new Open(request, new TransferLeadership(request.target()), now), now);
  }

  private void add(Open added, long now) {
    lastNumber++;
    open.put(lastNumber, added);
    dueAt = now;
  }

  private void send(long number, Open each, CoreStatus status, NodeId leader) {
    boolean insists = each.request instanceof PendingReconfiguration change && !change.isChecked();
    sender.send(List.of(new AdminRequest(
        status.log(), status.self(), leader, status.term(), number, insists, each.operation)));
  }

  /** Returns the input for the core if this server leads and has not got the request before. */
  public @Nullable Input take(AdminRequest message) {
    return forwarded.take(message);
  }

  /** Returns the time at which {@link #beforeFlush} has work, or Long.MAX_VALUE. */
  public long deadline() {
    return dueAt;
  }

  /**
   * Gives the open requests to the leader, and repeats the messages about them.
   *
   * @param core receives the inputs if this server leads
   */
  public void beforeFlush(long now, Consumer<Input> core) {
    if (!open.isEmpty()) {
      open.values().removeIf(each -> succeedIfKnown(each, now));
    }
    if (now - dueAt < 0) {
      return;
    }
    open.values().removeIf(each -> each.request.isOver());
    if (!open.isEmpty()) {
      CoreStatus status = coreHandle.status();
      for (long number : List.copyOf(open.keySet())) {
        Open each = open.get(number);
        RaftException failure = each == null ? null : advance(number, each, status, now, core);
        if (failure != null) {
          end(number, failure);
        }
      }
    }
    dueAt = open.isEmpty() ? Long.MAX_VALUE : now + REPEAT_NANOS;
  }

  /** Takes the next step of a request. Returns the reason if the request fails. */
  private @Nullable RaftException advance(
      long number, Open each, CoreStatus status, long now, Consumer<Input> core) {
    if (each.result() != null) {
      return null;
    }
    NodeId leader = status.leader();
    if (status.removed()) {
      return removed(number, each, status);
    }
    if (leader == null) {
      // A server that is no member waits too, because somebody may just be adding it.
      return now - each.heardAt < leaderTimeoutNanos
          ? null
          : failure(each, noLeader(), "there is no leader");
    }
    if (each.request instanceof PendingTransfer transfer && hasEnded(transfer, each, status)) {
      if (each.attempts == 0) {
        // A leader whose state is marked as diverged must learn that an operator has named it.
        if (leader.equals(status.self())) {
          return giveToCore(number, each, status, core);
        }
        send(number, each, status, leader);
      }
      open.remove(number);
      callbacks.run(() -> transfer.succeed(leader));
      return null;
    }
    boolean isNew = !leader.equals(each.leader) || status.term() != each.term;
    if (isNew && each.attempts > 0) {
      if (each.request instanceof PendingTransfer transfer) {
        return new TransferFailedException(leader
            + " was elected"
            + (transfer.target() == null ? " again" : " instead of " + transfer.target()));
      } else if (!isRepeatable(each.operation)) {
        return new OutcomeUnknownException("the leader has changed meanwhile");
      }
    }
    if (isNew) {
      each.leader = leader;
      each.term = status.term();
      each.attempts++;
      each.heardAt = now;
    }
    if (leader.equals(status.self())) {
      each.heardAt = now;
      return isNew ? giveToCore(number, each, status, core) : null;
    }
    if (now - each.heardAt >= leaderTimeoutNanos) {
      return failure(each, new NotLeaderException(leader), leader + " does not answer");
    }
    if (each.request instanceof PendingReconfiguration change) {
      change.begin();
    }
    send(number, each, status, leader);
    return null;
  }

  /** The leader's answer can pass its news of the commit, which the caller expects to see here. */
  private boolean succeedIfKnown(Open each, long now) {
    ClusterConfiguration result = each.result();
    if (result == null
        || (now - each.heardAt < COMMIT_NANOS
            && result.isMember(coreHandle.status().self())
            && !result.equals(coreHandle.committedConfiguration().value()))) {
      return false;
    }
    callbacks.run(() -> ((PendingReconfiguration) each.request).succeed(result));
    return true;
  }

  private NotLeaderException noLeader() {
    String outside = coreHandle.whyNoMember();
    return outside == null ? new NotLeaderException(null) : NotLeaderException.ofNonMember(outside);
  }

  /**
   * Ends a request because the cluster has removed this server. The next leader may have completed
   * a removal that this server had begun. It does not answer a server that is no member.
   */
  private @Nullable RaftException removed(long number, Open each, CoreStatus status) {
    boolean isCommitted = status.configurationIndex() <= status.commitIndex()
        && !status.configuration().isMember(status.self());
    if (isCommitted
        && each.request instanceof PendingReconfiguration change
        && change.change().equals(MembershipChange.NONE.remove(status.self()))) {
      open.remove(number);
      callbacks.run(() -> change.succeed(status.configuration()));
      return null;
    }
    return failure(
        each, NotLeaderException.ofRemovedServer(), "the cluster has removed this server");
  }

  /**
   * Returns this exception if no leader has got the request, or if a repetition does no harm.
   * Otherwise the outcome is unknown.
   */
  private static RaftException failure(Open each, NotLeaderException ifNotSent, String why) {
    return each.attempts == 0 || each.request instanceof PendingTransfer
        ? ifNotSent
        : new OutcomeUnknownException(why);
  }

  /** Returns whether the wanted server leads. */
  private static boolean hasEnded(PendingTransfer transfer, Open each, CoreStatus status) {
    NodeId target = transfer.target();
    return target == null
        ? each.attempts > 0 && status.term() > each.term && !isSame(status.leader(), each.leader)
        : target.equals(status.leader());
  }

  private static boolean isSame(@Nullable NodeId one, @Nullable NodeId other) {
    return one != null && one.equals(other);
  }

  /**
   * Returns whether the next leader may get this change too, although it may be complete already.
   */
  private static boolean isRepeatable(Operation operation) {
    if (!(operation instanceof ChangeMembers asked)) {
      return false;
    }
    MembershipChange.Procedure procedure = asked.change().procedure();
    return procedure.form() != Form.LEAVE
        && !procedure.staysJoint()
        && procedure.expected() == null;
  }

  private @Nullable RaftException giveToCore(
      long number, Open each, CoreStatus status, Consumer<Input> core) {
    if (each.request instanceof PendingTransfer transfer) {
      open.remove(number);
      core.accept(new Input.Transfer(transfer));
    } else if (each.request instanceof PendingReconfiguration change) {
      String problem = NewAddressCheck.problem(change.change(), status.configuration(), transport);
      if (problem != null) {
        return refused(each, problem);
      }
      change.begin();
      core.accept(new Input.Change(change));
    }
    return null;
  }

  /**
   * Returns the failure for a refused change. If an earlier leader had got the change too, this
   * leader cannot tell what has become of it.
   */
  private static RaftException refused(Open each, String reason) {
    return each.attempts <= 1
        ? new MembershipChangeException(reason)
        : new OutcomeUnknownException(
            "the leader has changed, and the next one has refused the change: " + reason);
  }

  private void end(long number, RaftException failure) {
    Open ended = open.remove(number);
    if (ended != null) {
      callbacks.fail(ended.request, failure);
    }
  }

  /** Handles an answer of the leader. */
  public void onAnswer(AdminResponse answer, long now) {
    Open each = open.get(answer.request());
    if (each == null
        || each.result() != null
        || !answer.from().equals(each.leader)
        || answer.term() != each.term) {
      return;
    }
    each.heardAt = now;
    if (answer.outcome() instanceof Declined declined) {
      end(
          answer.request(),
          each.request instanceof PendingTransfer
              ? new TransferFailedException(declined.reason())
              : refused(each, declined.reason()));
    } else if (each.request instanceof PendingReconfiguration change) {
      if (answer.outcome() instanceof Changed changed) {
        change.result = changed.configuration();
      } else if (answer.outcome() instanceof UnderWay underWay
          && !underWay.progress().equals(each.progress)) {
        each.progress = underWay.progress();
        progressed(change, each.progress);
      }
    }
  }

  public void progressed(Effect.ChangeProgressed progressed) {
    if (!forwarded.progressed(progressed)) {
      progressed((PendingReconfiguration) progressed.request(), progressed.what());
    }
  }

  public void ended(Effect.ChangeEnded ended) {
    if (forwarded.ended(ended)) {
      return;
    }
    PendingReconfiguration change = (PendingReconfiguration) ended.request();
    ChangeOutcome outcome = ended.outcome();
    if (outcome instanceof ChangeOutcome.Done done) {
      open.values().removeIf(each -> each.request == change);
      callbacks.run(() -> change.succeed(done.configuration()));
    } else if (outcome instanceof ChangeOutcome.Refused refused) {
      refuse(change, refused.reason());
    } else if (outcome instanceof ChangeOutcome.GivenUp givenUp) {
      refuse(change, givenUp.reason());
    } else if (outcome instanceof ChangeOutcome.NotLeader) {
      // The core has not begun with the change, so this attempt does not count.
      open.values().stream()
          .filter(each -> each.request == change)
          .forEach(each -> each.attempts--);
    }
    // The next leader will get the change.
  }

  private void refuse(PendingReconfiguration change, String reason) {
    for (long number : List.copyOf(open.keySet())) {
      Open each = open.get(number);
      if (each != null && each.request == change) {
        end(number, refused(each, reason));
      }
    }
  }

  public void ended(Effect.TransferEnded ended) {
    if (ended.request() instanceof AutomaticTransfer automatic) {
      automatic.ended().complete(null);
    } else if (!forwarded.ended(ended)) {
      ended((PendingTransfer) ended.request(), ended);
    }
  }

  private void progressed(PendingReconfiguration request, String what) {
    LOG.info("{}: {}", request.change(), what);
    Consumer<String> progress = request.progress();
    if (progress != null) {
      callbacks.run(() -> progress.accept(what));
    }
  }

  /** Ends a request to force a configuration. The failure is null if there was none. */
  public void ended(PendingForce request, @Nullable String failure) {
    if (failure != null) {
      callbacks.fail(request, new MembershipChangeException(failure));
    } else {
      ClusterConfiguration forced = coreHandle.status().configuration();
      callbacks.run(() -> request.succeed(forced));
    }
  }

  /** Ends a request to decide a failed command. The failure is null if there was none. */
  public void ended(PendingDecision request, @Nullable String failure) {
    CoreStatus status = coreHandle.status();
    if (failure == null) {
      LOG.warn("{}: an operator has decided that {}", status.self(), request);
      callbacks.run(() -> request.succeed(request.index()));
    } else if (status.role() == RaftRole.LEADER) {
      callbacks.fail(request, new IllegalArgumentException(failure));
    } else {
      callbacks.fail(request, new NotLeaderException(status.leader()));
    }
  }

  private void ended(PendingTransfer request, Effect.TransferEnded ended) {
    NodeId leader = ended.leader();
    if (ended.failure() != null || leader == null) {
      callbacks.fail(request, new TransferFailedException(String.valueOf(ended.failure())));
    } else {
      callbacks.run(() -> request.succeed(leader));
    }
  }
}
