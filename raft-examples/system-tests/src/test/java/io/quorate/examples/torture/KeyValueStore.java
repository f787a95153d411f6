// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.Query;
import io.quorate.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A map from keys to registers and lists. A command is a line: {@code write KEY VALUE}, {@code cas
 * KEY EXPECTED VALUE}, {@code append KEY VALUE} or {@code throw}. The store ignores additional
 * words, so a command can have any size.
 */
final class KeyValueStore implements StateMachine<String, String> {
  /** Value of a key that was never written. */
  static final String NOTHING = "-";

  /** Question of remote clients for the value of a key. */
  static final Query<String, String> GET = new Query<>("get", Codec.utf8(), Codec.utf8());

  private final Map<String, String> values = new TreeMap<>();
  /** A hash of all commands so far, with their indexes and results. */
  private long hash;

  @Override
  public String apply(Entry<String> entry) {
    String[] words = entry.command().split(" ", -1);
    String result = Boolean.toString(execute(words));
    hash = 31 * (31 * hash + entry.index()) + entry.command().hashCode() + result.hashCode();
    return result;
  }

  private boolean execute(String[] words) {
    switch (words[0]) {
      case "write" -> values.put(words[1], words[2]);
      case "append" -> values.merge(words[1], words[2], (list, next) -> list + "," + next);
      case "cas" -> {
        if (!get(words[1]).equals(words[2])) {
          return false;
        }
        values.put(words[1], words[3]);
      }
      default -> throw new IllegalArgumentException("no server can apply this command");
    }
    return true;
  }

  /** Returns the value of a register, or the values of a list with commas between them. */
  String get(String key) {
    return values.getOrDefault(key, NOTHING);
  }

  /** Returns a text that is equal on all servers that have applied the same commands. */
  String fingerprint() {
    return values.size() + "/" + Integer.toHexString(values.hashCode()) + "/"
        + Long.toHexString(hash);
  }

  @Override
  public long digest() {
    return hash;
  }

  @Override
  public @Nullable Capture snapshot() {
    Map<String, String> captured = new TreeMap<>(values);
    long capturedHash = hash;
    return out -> write(captured, capturedHash, out);
  }

  private static void write(Map<String, String> values, long hash, OutputStream out)
      throws IOException {
    try (DataOutputStream data = new DataOutputStream(out)) {
      data.writeLong(hash);
      data.writeInt(values.size());
      for (Map.Entry<String, String> value : values.entrySet()) {
        data.writeUTF(value.getKey());
        data.writeUTF(value.getValue());
      }
    }
  }

  @Override
  public void restore(InputStream in) throws IOException {
    try (DataInputStream data = new DataInputStream(in)) {
      values.clear();
      hash = data.readLong();
      for (int left = data.readInt(); left > 0; left--) {
        values.put(data.readUTF(), data.readUTF());
      }
    }
  }
}
