// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Entry;
import io.quorate.StateMachine;
import java.io.IOException;
import java.io.InputStream;

/** The state machine with which each release has written its groups and its backup. */
final class Journal implements StateMachine<String, Long> {
  private String text = "";

  /** Appends a line with all facts of the entry. The empty command fails. */
  @Override
  public Long apply(Entry<String> entry) {
    if (entry.command().isEmpty()) {
      throw new IllegalArgumentException("an empty command");
    }
    text += entry.index() + " " + entry.term() + " " + entry.time() + " " + entry.command() + "\n";
    return entry.index();
  }

  String text() {
    return text;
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
