// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.model.Bytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * An entry as the state machine sees it, with its time in milliseconds since 1970.
 *
 * @param reachesApply false for any other entry, whose time can only fire timers
 */
public record LoggedCommand(Place place, long time, Bytes bytes, boolean reachesApply) {

  /** Creates a command that reaches {@code apply}. */
  public LoggedCommand(Place place, long time, Bytes bytes) {
    this(place, time, bytes, true);
  }

  /** Returns an entry that does not reach {@code apply}. */
  public static LoggedCommand timeOnly(Place place, long time) {
    return new LoggedCommand(place, time, Bytes.EMPTY, false);
  }

  public long index() {
    return place.index();
  }

  public void writeTo(DataOutput out) throws IOException {
    place.writeTo(out);
    out.writeLong(time);
    out.writeInt(bytes.size());
    out.write(bytes.toByteArray());
    out.writeBoolean(reachesApply);
  }

  static LoggedCommand read(DataInput in) throws IOException {
    Place place = Place.read(in);
    long time = in.readLong();
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return new LoggedCommand(place, time, Bytes.wrap(bytes), in.readBoolean());
  }
}
