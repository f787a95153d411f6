// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.extension;

import io.quorate.message.ExtensionMessage;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.StateDigest;
import io.quorate.wire.ExtensionKinds;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;

/**
 * The content of an {@link ExtensionMessage} with which a leader and a follower find out whose
 * state is wrong.
 *
 * <pre>
 *   report   ruling  newest digest (16)  restarted (1)  {@link Fields}
 *   verdict  ruling  last index (8)  asks (1)  named (1)  {@link Fields}
 *   ruling   digest (16)  code of the reason (1)
 * </pre>
 */
public sealed interface StateCheck {
  /** {@link ExtensionMessage#kind} of a {@link Report}. */
  int REPORT = ExtensionKinds.DIGEST_REPORT;

  /** {@link ExtensionMessage#kind} of a {@link Verdict}. */
  int VERDICT = ExtensionKinds.DIGEST_VERDICT;

  /** The reason why a server is marked as diverged, so that its state counts as wrong. */
  enum Blame {
    /** The state does not count as wrong. */
    NONE(0),
    /** A majority of the voters with state machines agree on another state. */
    OUTVOTED(1),
    /** No majority agrees, and the state differs from that of a voter that has not restarted. */
    RESTARTED(2);

    private final int code;

    Blame(int code) {
      this.code = code;
    }

    private static Blame of(int code) {
      for (Blame reason : values()) {
        if (reason.code == code) {
          return reason;
        }
      }
      throw new IllegalArgumentException("a server has diverged for the unknown reason " + code);
    }
  }

  /**
   * The last conclusion about the state of a server.
   *
   * @param digest digest of that server on which the conclusion rests. Without a mark, a majority
   *     agrees with it.
   */
  record Ruling(StateDigest digest, Blame blame) {
    /** The ruling about a state that was never compared. */
    public static final Ruling NONE = new Ruling(StateDigest.NONE, Blame.NONE);

    /** Returns whether the server is marked as diverged. */
    public boolean blames() {
      return blame != Blame.NONE;
    }
  }

  /**
   * The facts that a follower knows about its own state.
   *
   * @param ruling last ruling that the follower has accepted, perhaps from an earlier leader
   * @param restarted whether it has restarted or joined since a majority last agreed with it
   */
  record Report(Ruling ruling, StateDigest newest, boolean restarted) implements StateCheck {}

  /**
   * The leader's conclusion about the state of a follower.
   *
   * @param lastIndex index of the last entry in the log of the leader
   * @param asks whether the leader needs a report, because the two states differ
   * @param named whether an operator wants the follower to lead although it is marked as diverged
   */
  record Verdict(Ruling ruling, long lastIndex, boolean asks, boolean named)
      implements StateCheck {}

  /** Returns the ruling about the follower, as the sender knows it. */
  Ruling ruling();

  /** Returns the message with this content. */
  default ExtensionMessage toMessage(LogId log, NodeId from, NodeId to, long term) {
    WireWriter out = put(new WireWriter(), ruling().digest());
    out.putByte(ruling().blame().code);
    if (this instanceof Report report) {
      put(out, report.newest).putBoolean(report.restarted);
    } else if (this instanceof Verdict verdict) {
      out.putLong(verdict.lastIndex).putBoolean(verdict.asks).putBoolean(verdict.named);
    }
    int kind = this instanceof Report ? REPORT : VERDICT;
    return new ExtensionMessage(
        log, from, to, term, kind, Fields.NONE.writeTo(out).toBytes());
  }

  /** Returns whether a message has one of these kinds. */
  static boolean isIn(ExtensionMessage message) {
    return message.kind() == REPORT || message.kind() == VERDICT;
  }

  /**
   * Returns the content of a message of one of these kinds.
   *
   * @throws IllegalArgumentException if it is invalid, or needs a later release
   */
  static StateCheck of(ExtensionMessage message) {
    String subject = "the comparison of states";
    WireReader in = new WireReader(message.content(), subject);
    Ruling ruling = new Ruling(digest(in), Blame.of(in.getByte()));
    StateCheck content = message.kind() == REPORT
        ? new Report(ruling, digest(in), in.getBoolean())
        : new Verdict(ruling, in.getLong(), in.getBoolean(), in.getBoolean());
    Fields.read(in).requireKnown(subject);
    in.end();
    return content;
  }

  private static WireWriter put(WireWriter out, StateDigest digest) {
    return out.putLong(digest.index()).putLong(digest.value());
  }

  private static StateDigest digest(WireReader in) {
    return new StateDigest(in.getLong(), in.getLong());
  }
}
