// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Entry;
import io.quorate.TimedStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A state machine with timers and digests, which appends a line for each command and each timer.
 * The releases have written their files with it, so its behaviour must stay.
 */
class Diary implements TimedStateMachine<String, String> {
  /** A command after which a timer is due, unless another command comes within 100 ms. */
  static final String ALARM = "alarm";

  static final String RANG = "rang";

  /** A command that fails. */
  static final String BLOT = "blot";

  /** Each line has a time and a word, and perhaps an index and a term between them. */
  String text = "";

  @Override
  public String apply(Entry<String> entry) {
    if (entry.command().equals(BLOT)) {
      throw new IllegalArgumentException("a blot");
    }
    text += entry.time() + " " + entry.index() + " " + entry.term() + " " + entry.command() + "\n";
    return entry.command() + " is entry " + entry.index();
  }

  @Override
  public @Nullable Instant nextDeadline() {
    if (!text.endsWith(" " + ALARM + "\n")) {
      return null;
    }
    String line = text.substring(text.lastIndexOf('\n', text.length() - 2) + 1);
    return Instant.parse(line.substring(0, line.indexOf(' '))).plusMillis(100);
  }

  @Override
  public void onTime(Instant now) {
    text += now + " " + RANG + "\n";
  }

  @Override
  public long digest() {
    return (1L << 40) + text.hashCode();
  }

  @Override
  public Capture snapshot() {
    String captured = text;
    return out -> out.write(captured.getBytes(UTF_8));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    text = new String(in.readAllBytes(), UTF_8);
  }
}
