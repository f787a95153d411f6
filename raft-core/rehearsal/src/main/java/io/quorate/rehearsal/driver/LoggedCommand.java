// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.model.Bytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * An entry as the state machine sees it, with its time in milliseconds since 1970.
 *
 * @param bytes the command, or the deflated state with which the current rules begin here
 * @param reachesApply false for any other entry, whose time can only fire timers
 * @param hasKey whether it was proposed with an idempotency key
 */
public record LoggedCommand(
    Place place, long time, Bytes bytes, boolean reachesApply, boolean hasKey) {

  /** Creates a command without a key that reaches {@code apply}. */
  public LoggedCommand(Place place, long time, Bytes bytes) {
    this(place, time, bytes, true, false);
  }

  /** Returns an entry that does not reach {@code apply}. */
  public static LoggedCommand timeOnly(Place place, long time) {
    return new LoggedCommand(place, time, Bytes.EMPTY, false, false);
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
  }

  static LoggedCommand read(DataInput in) throws IOException {
    return new LoggedCommand(
        Place.read(in), in.readLong(), readBytes(in), in.readBoolean(), in.readBoolean());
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
