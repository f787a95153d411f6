// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * The effect of a command.
 *
 * @param result hash of the result, or 0 if the command has failed
 * @param events hash of the events, or 0 if the release has none
 * @param digest digest of the state after the command, or 0 if none was asked for
 * @param hasRunTimer whether {@code onTime} was called before the command
 * @param strictFailure hash of the failure of a strict check, or 0 if there was none
 */
public record Outcome(
    Kind kind, long result, long events, long digest, boolean hasRunTimer, long strictFailure) {
  /** The ways in which a command ends. */
  public enum Kind {
    APPLIED,
    /** Applied, but the hash covers only a part of the result. */
    OPAQUE,
    /** Refused after a change, which the state machine has taken back. */
    TAKEN_BACK,
    /** The codec or the state machine has thrown an exception. */
    FAILED,
    /** Ended with an {@code Error} or a fault of the server, which stops a server. */
    BROKEN
  }

  Outcome(Kind kind, long result) {
    this(kind, result, 0, 0, false, 0);
  }

  public boolean hasFailed() {
    return kind == Kind.FAILED || kind == Kind.BROKEN;
  }

  /**
   * Returns whether both commands have failed in the same way, or have the same result. Their
   * events count if both releases have some.
   */
  public boolean agreesWith(Outcome other) {
    return hasFailed()
        ? kind == other.kind
        : !other.hasFailed()
            && result == other.result
            && (events == other.events || events == 0 || other.events == 0);
  }

  void writeTo(DataOutput out) throws IOException {
    out.writeUTF(kind.name());
    out.writeLong(result);
    out.writeLong(events);
    out.writeLong(digest);
    out.writeBoolean(hasRunTimer);
    out.writeLong(strictFailure);
  }

  public static Outcome read(DataInput in) throws IOException {
    return new Outcome(
        Kind.valueOf(in.readUTF()),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readBoolean(),
        in.readLong());
  }
}
