// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.model.Bytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A kind of command, a field in it, or an enum constant in such a field.
 *
 * @param name such as {@code Submit}, {@code Submit.mode} or {@code Submit.mode.FAST}
 * @param sample a command that uses it, or no bytes if none could be made up
 * @param earlySample the same without the other parts that have the mark {@code @Since}, which an
 *     earlier version may therefore accept
 */
public record Variant(String name, Bytes sample, Bytes earlySample) {
  void writeTo(DataOutput out) throws IOException {
    out.writeUTF(name);
    LoggedCommand.writeBytes(sample, out);
    LoggedCommand.writeBytes(earlySample, out);
  }

  public static Variant read(DataInput in) throws IOException {
    return new Variant(in.readUTF(), LoggedCommand.readBytes(in), LoggedCommand.readBytes(in));
  }
}
