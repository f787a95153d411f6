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
 */
public record Variant(String name, Bytes sample) {
  /** Returns whether this variant has that name, or lies inside the variant with it. */
  public boolean isPartOf(String outer) {
    return (name + ".").startsWith(outer + ".");
  }

  void writeTo(DataOutput out) throws IOException {
    out.writeUTF(name);
    LoggedCommand.writeBytes(sample, out);
  }

  public static Variant read(DataInput in) throws IOException {
    return new Variant(in.readUTF(), LoggedCommand.readBytes(in));
  }
}
