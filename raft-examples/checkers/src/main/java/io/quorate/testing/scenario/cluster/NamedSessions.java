// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import io.quorate.session.SessionOpening;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The sessions as the clients of a cluster know them. The id of a session is the index of the entry
 * that opens it. It is known as soon as a leader has appended that entry, even if the session never
 * opens.
 */
public final class NamedSessions {
  /** Session id that never exists, because no entry has this index. */
  private static final long NEVER_OPENED = Long.MAX_VALUE;

  private final Map<String, TrackedProposal> openings = new LinkedHashMap<>();

  NamedSessions() {}

  /** Names a new session and returns the proposal that opens it. */
  public TrackedProposal open(String session) {
    TrackedProposal opening = new TrackedProposal(
        "session " + session,
        EntryKind.OPEN_SESSION,
        new SessionOpening(0, SessionLimits.CLIENTS).toBytes());
    openings.put(session, opening);
    return opening;
  }

  /** Returns the proposal of a command in a session. The session does not have to be open. */
  public TrackedProposal command(String session, long sequence, long lowest, String text) {
    TrackedProposal plain = new TrackedProposal(text);
    try {
      SessionCommand command =
          new SessionCommand(new SessionId(id(session), 0), sequence, lowest, plain.command());
      return new TrackedProposal(text, EntryKind.SESSION_COMMAND, command.toBytes());
    } catch (IllegalArgumentException e) {
      throw new ScenarioFailure("the session does not accept this number: " + e.getMessage(), e);
    }
  }

  private long id(String session) {
    TrackedProposal opening = openings.get(session);
    if (opening == null || opening.id().equals(EntryId.NONE)) {
      return NEVER_OPENED;
    }
    for (TrackedProposal other : openings.values()) {
      // A later leader has appended another entry at this index, so the entry of this session is
      // lost.
      if (other.id().index() == opening.id().index()
          && other.id().term() > opening.id().term()) {
        return NEVER_OPENED;
      }
    }
    return opening.id().index();
  }
}
