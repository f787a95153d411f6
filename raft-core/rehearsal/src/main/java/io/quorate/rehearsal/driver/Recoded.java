// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.model.Bytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A command of the batch that a release has decoded, and has encoded to other bytes or not at all.
 *
 * @param position its position in the batch
 * @param failure the exception of the encoding, or an empty text
 */
public record Recoded(int position, Bytes bytes, String failure) {
  /** What another release makes of the bytes. */
  public enum Reading {
    SAME,
    /** There are no bytes, although this release can encode the command. */
    UNWRITABLE,
    UNREADABLE,
    OTHER_COMMAND,
    /** The same command, which this release would encode exactly as the log has it. */
    OTHER_BYTES
  }

  public void writeTo(DataOutput out) throws IOException {
    out.writeInt(position);
    LoggedCommand.writeBytes(bytes, out);
    out.writeUTF(failure);
  }

  public static Recoded read(DataInput in) throws IOException {
    return new Recoded(in.readInt(), LoggedCommand.readBytes(in), in.readUTF());
  }
}
