// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.Entry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** A state machine that tests fill directly. A subclass names the type of the state. */
abstract class Machine<S> extends JsonStateMachine<S, Long, Long> {
  Machine(S empty) {
    super(empty);
  }

  Machine(S empty, JsonSharing sharing) {
    super(empty, sharing);
  }

  @Override
  public Long apply(Entry<Long> entry) {
    return 0L;
  }

  @Override
  public long digest() {
    return digestOfState();
  }

  byte[] save() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (Capture capture = snapshot()) {
      capture.writeTo(out);
    }
    return out.toByteArray();
  }

  /** Takes a snapshot, and returns its warnings. */
  List<String> warningsOfSnapshot() {
    return Log.warningsOf(JsonStateMachine.class, () -> {
      try {
        save();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  void load(byte[] snapshot) throws IOException {
    restore(new ByteArrayInputStream(snapshot));
  }
}
