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
    int failures = 0;
    for (int i = 0; i < batch.size(); i++) {
      LoggedCommand logged = batch.get(i);
      if (logged.reachesApply()) {
        pulse.beatAt(logged.index());
        Bytes again = recoded(logged.bytes());
        if (again == null) {
          failures++;
        } else if (!again.equals(logged.bytes())) {
          changed.add(new Recoded(i, again));
        }
      }
    }
    out.writeInt(failures);
    out.writeInt(changed.size());
    for (Recoded each : changed) {
      each.writeTo(out);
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
      read(logged.bytes(), foreign.bytes(), out);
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
