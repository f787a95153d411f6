// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.model.Bytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A place in the log, and the version of the commands there.
 *
 * @param secret that of the current rules, or no bytes under those of preview 9
 */
public record Place(long index, long term, int version, Bytes secret) {
  /** Returns the place of an invented entry that follows. */
  public Place next() {
    return new Place(index + 1, Math.max(1, term), version, secret);
  }

  public Place withSecret(Bytes other) {
    return new Place(index, term, version, other);
  }

  public Place withVersion(int other) {
    return new Place(index, term, other, secret);
  }

  public void writeTo(DataOutput out) throws IOException {
    out.writeLong(index);
    out.writeLong(term);
    out.writeInt(version);
    LoggedCommand.writeBytes(secret, out);
  }

  static Place read(DataInput in) throws IOException {
    return new Place(in.readLong(), in.readLong(), in.readInt(), LoggedCommand.readBytes(in));
  }
}
