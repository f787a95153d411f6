// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.Proposal;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/** A proposal and its outcome for the client. */
public final class TrackedProposal implements Proposal {
  /** Outcome of a proposal. */
  public enum Outcome {
    /** The client has no answer yet. */
    PENDING,
    /** The command was applied. */
    COMMITTED,
    /**
     * The command was not applied and never will be. A duplicate in a session may have been applied
     * before.
     */
    REJECTED,
    /** The state machine could not apply the command. It counts as failed on all nodes. */
    FAILED,
    /** The command may or may not be applied. */
    UNKNOWN,
    /** The session had applied the command before. */
    DUPLICATE
  }

  private final String text;
  private final EntryKind kind;
  private final Bytes payload;
  private final @Nullable NodeId sender;
  private Outcome outcome = Outcome.PENDING;
  private EntryId id = EntryId.NONE;

  public TrackedProposal(String text) {
    this(text, null);
  }

  /** Creates a proposal that another member has sent to the leader. */
  public TrackedProposal(String text, @Nullable NodeId sender) {
    this(text, EntryKind.COMMAND, Bytes.utf8(text), sender);
  }

  /** Creates a proposal for an entry of the given kind. */
  TrackedProposal(String text, EntryKind kind, Bytes payload) {
    this(text, kind, payload, null);
  }

  private TrackedProposal(String text, EntryKind kind, Bytes payload, @Nullable NodeId sender) {
    this.text = text;
    this.kind = kind;
    this.payload = payload;
    this.sender = sender;
  }

  @Override
  public Bytes command() {
    return payload;
  }

  @Override
  public EntryKind kind() {
    return kind;
  }

  @Override
  public @Nullable NodeId sender() {
    return sender;
  }

  /** Returns the command as text. */
  public String text() {
    return text;
  }

  public Outcome outcome() {
    return outcome;
  }

  /** Returns the entry of this proposal in the leader's log, or {@code NONE} if there is none. */
  EntryId id() {
    return id;
  }

  void appendedAt(EntryId where) {
    id = where;
  }

  void end(Outcome told) {
    outcome = told;
  }
}
