// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.Query;
import io.quorate.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The list of all applied commands. The result of a command is its position, so a lost or repeated
 * command shows.
 */
final class Ledger implements StateMachine<String, Long> {
  static final Query<Void, String> CONTENT = Query.of("content", Codec.utf8());

  /** A command on which {@link #apply} throws. */
  static final String BAD = "bad";

  private final List<String> commands = new ArrayList<>();
  private int restored;

  @Override
  public Long apply(Entry<String> entry) {
    if (entry.command().equals(BAD)) {
      throw new IllegalArgumentException("a bad command");
    }
    commands.add(entry.command());
    return commands.size() - 1L;
  }

  /** Returns the commands, with spaces between them. */
  String content() {
    return String.join(" ", commands);
  }

  /** Returns the number of commands in the snapshot that was restored last. */
  int restored() {
    return restored;
  }

  @Override
  public Capture snapshot() {
    String content = content();
    return out -> out.write(content.getBytes(UTF_8));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    String content = new String(in.readAllBytes(), UTF_8);
    commands.clear();
    commands.addAll(content.isEmpty() ? List.of() : List.of(content.split(" ")));
    restored = commands.size();
  }
}
