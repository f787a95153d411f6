// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import io.quorate.core.api.ChangeOutcome;
import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.TransferRequest;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminRequest.Announce;
import io.quorate.message.types.AdminRequest.ChangeMembers;
import io.quorate.message.types.AdminRequest.FinishUpgrade;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AdminResponse.Changed;
import io.quorate.message.types.AdminResponse.Declined;
import io.quorate.message.types.AdminResponse.Outcome;
import io.quorate.message.types.AdminResponse.UnderWay;
import io.quorate.model.Announcement;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.rules.RulesSwitch;
import io.quorate.spi.Transport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Membership changes and transfers that other servers request from this leader. Their senders
 * repeat them, so this class remembers them, and starts each one only once.
 *
 * <p>It remembers only the requests of the present term. Messages of earlier terms have no effect,
 * and an earlier process of this server cannot have led this term.
 */
final class ForwardedAdminRequests {
  /** Maximum number of requests that a leader remembers. */
  static final int MAX_REMEMBERED = 1_000;

  /** A request that the core of this leader has got, and the last answer to its sender. */
  private static class Known {
    private final AdminRequest message;
    private Outcome outcome = new UnderWay("");

    Known(AdminRequest message) {
      this.message = message;
    }

    /** Returns the same text in every run, so that the traces of two runs can be compared. */
    @Override
    public String toString() {
      return message.toString();
    }
  }

  private static final class Change extends Known implements ChangeRequest {
    private final MembershipChange change;
    private final boolean isChecked;

    Change(AdminRequest message, MembershipChange change) {
      super(message);
      this.change = change;
      this.isChecked = !message.insists();
    }

    @Override
    public boolean isChecked() {
      return isChecked;
    }

    @Override
    public MembershipChange change() {
      return change;
    }
  }

  private static final class Transfer extends Known implements TransferRequest {
    private final @Nullable NodeId target;

    Transfer(AdminRequest message, @Nullable NodeId target) {
      super(message);
      this.target = target;
    }

    @Override
    public @Nullable NodeId target() {
      return target;
    }

    @Override
    public boolean isPlanned() {
      return true;
    }
  }

  private final CoreHandle coreHandle;
  private final MessageSender sender;
  private final Transport transport;
  private final RulesSwitch rules;

  /** Requests by their numbers, the oldest one first. */
  private final Map<Long, Known> known = new LinkedHashMap<>();

  /** Term of these requests. */
  private long term;

  ForwardedAdminRequests(
      CoreHandle coreHandle, MessageSender sender, Transport transport, RulesSwitch rules) {
    this.rules = rules;
    this.coreHandle = coreHandle;
    this.sender = sender;
    this.transport = transport;
  }

  /**
   * Returns the input for the core, or null if the core must not get the request. If this server
   * does not lead, it does not answer. The sender asks the next leader by itself.
   */
  @Nullable
  Input take(AdminRequest message) {
    CoreStatus status = coreHandle.status();
    if (!status.isLeaderFor(message)) {
      return null;
    }
    if (status.term() != term) {
      known.clear();
      term = status.term();
    }
    Known same = known.get(message.request());
    if (same != null) {
      answer(same, same.outcome);
      return null;
    }
    if (!status.configuration().isMember(message.from())) {
      return null;
    }
    if (message.operation() instanceof Announce announce) {
      return announced(message.from(), announce.announcement());
    }
    if (!makeRoom()) {
      return null;
    }
    if (message.operation() instanceof ChangeMembers asked) {
      Change change = new Change(message, asked.change());
      known.put(message.request(), change);
      String problem = NewAddressCheck.problem(change.change, status.configuration(), transport);
      if (problem != null) {
        answer(change, new Declined(problem));
        return null;
      }
      return new Input.Change(change);
    } else if (message.operation() instanceof TransferLeadership asked) {
      Transfer transfer = new Transfer(message, asked.target());
      known.put(message.request(), transfer);
      return new Input.Transfer(transfer);
    } else if (message.operation() instanceof FinishUpgrade) {
      answer(new Known(message), outcomeOfUpgrade(status));
      return null;
    } else {
      throw new IllegalStateException("unhandled operation: " + message);
    }
  }

  /** Returns the answer for a member of preview 10, which asks until it has an outcome. */
  private Outcome outcomeOfUpgrade(CoreStatus status) {
    String refusal = rules.refusal();
    if (refusal != null) {
      return new Declined(refusal);
    }
    return rules.hasOldRules() || status.configuration().member(status.self()).isWitness()
        ? new UnderWay("")
        : new Changed(status.configuration());
  }

  /** Returns the input for the core, or null if the others could not use the address. */
  private @Nullable Input announced(NodeId member, Announcement announcement) {
    try {
      if (!announcement.address().isEmpty()) {
        transport.checkAddress(member, announcement.address());
      }
      return new Input.Announced(member, announcement);
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /** Forgets the oldest request that has ended. Returns false if there is none and no room. */
  private boolean makeRoom() {
    if (known.size() < MAX_REMEMBERED) {
      return true;
    }
    for (Map.Entry<Long, Known> entry : known.entrySet()) {
      if (!(entry.getValue().outcome instanceof UnderWay)) {
        known.remove(entry.getKey());
        return true;
      }
    }
    return false;
  }

  /**
   * Tells the sender of a change about its progress. Returns false if no other server has sent it.
   */
  boolean progressed(Effect.ChangeProgressed progressed) {
    if (progressed.request() instanceof Change change) {
      answer(change, new UnderWay(progressed.what()));
      return true;
    }
    return false;
  }

  /** Tells the sender of a change its outcome. Returns false if no other server has sent it. */
  boolean ended(Effect.ChangeEnded ended) {
    if (!(ended.request() instanceof Change change)) {
      return false;
    }
    ChangeOutcome outcome = ended.outcome();
    if (outcome instanceof ChangeOutcome.Done done) {
      answer(change, new Changed(done.configuration()));
    } else if (outcome instanceof ChangeOutcome.Refused refused) {
      answer(change, new Declined(refused.reason()));
    } else if (outcome instanceof ChangeOutcome.GivenUp givenUp) {
      answer(change, new Declined(givenUp.reason()));
    }
    // Otherwise this server leads no longer, and the sender asks the next leader.
    return true;
  }

  /**
   * Tells the sender of a transfer about a failure. Returns false if no other server has sent it.
   */
  boolean ended(Effect.TransferEnded ended) {
    if (!(ended.request() instanceof Transfer transfer)) {
      return false;
    }
    if (ended.failure() != null) {
      answer(transfer, new Declined(ended.failure()));
    }
    // Otherwise the sender will hear the new leader.
    return true;
  }

  private void answer(Known request, Outcome outcome) {
    request.outcome = outcome;
    AdminRequest message = request.message;
    sender.send(List.of(new AdminResponse(
        message.log(), message.to(), message.from(), message.term(), message.request(), outcome)));
  }
}
