// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.model.Bytes;
import io.quorate.model.internal.CommandOutcome;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * An entry as the state machine sees it, with its time in milliseconds since 1970.
 *
 * @param bytes the command, or the deflated state with which the current rules begin here
 * @param reachesApply false for any other entry, whose time can only fire timers
 * @param hasKey whether it was proposed with an idempotency key
 * @param timerCalls how many calls of timers may precede it, which a failed timer limits
 */
public record LoggedCommand(
    Place place, long time, Bytes bytes, boolean reachesApply, boolean hasKey, int timerCalls) {

  /** Creates an entry whose timers have not failed. */
  public LoggedCommand(Place place, long time, Bytes bytes, boolean reachesApply, boolean hasKey) {
    this(place, time, bytes, reachesApply, hasKey, CommandOutcome.ALL_CALLS);
  }

  /** Creates a command without a key that reaches {@code apply}. */
  public LoggedCommand(Place place, long time, Bytes bytes) {
    this(place, time, bytes, true, false);
  }

  /** Returns an entry that does not reach {@code apply}. */
  public static LoggedCommand timeOnly(Place place, long time) {
    return new LoggedCommand(place, time, Bytes.EMPTY, false, false);
  }

  /** Returns the same entry after at most so many calls of timers. */
  public LoggedCommand withTimerCalls(int calls) {
    return new LoggedCommand(place, time, bytes, reachesApply, hasKey, calls);
  }

  public long index() {
    return place.index();
  }

  public void writeTo(DataOutput out) throws IOException {
    place.writeTo(out);
    out.writeLong(time);
    writeBytes(bytes, out);
    out.writeBoolean(reachesApply);
    out.writeBoolean(hasKey);
    out.writeInt(timerCalls);
  }

  static LoggedCommand read(DataInput in) throws IOException {
    return new LoggedCommand(
        Place.read(in),
        in.readLong(),
        readBytes(in),
        in.readBoolean(),
        in.readBoolean(),
        in.readInt());
  }

  public static void writeBytes(Bytes bytes, DataOutput out) throws IOException {
    out.writeInt(bytes.size());
    out.write(bytes.toByteArray());
  }

  static Bytes readBytes(DataInput in) throws IOException {
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return Bytes.wrap(bytes);
  }
}
