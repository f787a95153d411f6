// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.rehearsal.driver.Recoded.Reading;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Encodes logged commands again, and reads those that the other release has encoded again. */
record Recoder(Codec<Object> codec, Pulse pulse) {
  /** Answers {@link Request#RECODE}. */
  void recode(List<LoggedCommand> batch, DataOutput out) throws IOException {
    List<Recoded> changed = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      LoggedCommand logged = batch.get(i);
      if (logged.reachesApply()) {
        pulse.beatAt(logged.index());
        Recoded again = recode(i, logged.bytes());
        if (again != null) {
          changed.add(again);
        }
      }
    }
    out.writeInt(changed.size());
    for (Recoded each : changed) {
      each.writeTo(out);
    }
  }

  /**
   * Returns null if the bytes stay, or cannot be decoded, which the outcome of the command shows.
   */
  private @Nullable Recoded recode(int position, Bytes logged) {
    Object command;
    try {
      command = codec.decode(logged);
    } catch (Throwable e) {
      return null;
    }
    try {
      Bytes again = codec.encode(command);
      return again.equals(logged) ? null : new Recoded(position, again, "");
    } catch (Throwable e) {
      return new Recoded(position, Bytes.EMPTY, Driver.describe(e));
    }
  }

  private @Nullable Bytes recoded(Bytes bytes) {
    try {
      return codec.encode(codec.decode(bytes));
    } catch (Throwable e) {
      return null;
    }
  }

  /** Answers {@link Request#READ}. */
  void read(List<LoggedCommand> batch, DataInput in, DataOutput out) throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      Recoded foreign = Recoded.read(in);
      LoggedCommand logged = batch.get(foreign.position());
      pulse.beatAt(logged.index());
      if (foreign.failure().isEmpty()) {
        read(logged.bytes(), foreign.bytes(), out);
      } else {
        // Both releases may only read a command that a still older one has written.
        boolean isObsolete = recoded(logged.bytes()) == null;
        write(isObsolete ? Reading.SAME : Reading.UNWRITABLE, foreign.failure(), out);
      }
    }
  }

  private void read(Bytes logged, Bytes foreign, DataOutput out) throws IOException {
    String expected;
    try {
      expected = new ValueText().of(codec.decode(logged));
    } catch (Throwable e) {
      // The comparison of the outcomes reports this command.
      write(Reading.SAME, "", out);
      return;
    }
    String actual;
    try {
      actual = new ValueText().of(codec.decode(foreign));
    } catch (Throwable e) {
      write(Reading.UNREADABLE, Driver.describe(e), out);
      return;
    }
    // Equal commands can have different texts, and an older release may have written the log.
    Bytes own = recoded(logged);
    if (!actual.equals(expected) && (own == null || !Objects.equals(own, recoded(foreign)))) {
      write(Reading.OTHER_COMMAND, Driver.shorten(actual), out);
    } else {
      write(Objects.equals(logged, own) ? Reading.OTHER_BYTES : Reading.SAME, "", out);
    }
  }

  private static void write(Reading reading, String detail, DataOutput out) throws IOException {
    out.writeUTF(reading.name());
    out.writeUTF(detail);
  }
}
