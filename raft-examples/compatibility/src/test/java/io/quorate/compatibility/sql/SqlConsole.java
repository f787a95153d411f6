// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.model.Bytes;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Calls a {@link SqlDatabase} as a node does, and answers each line of its input with one line.
 *
 * <pre>
 *   INDEX TIME COMMAND    applies a command, and prints the digest and the outcome
 *   commit                ends the batch, and prints the digest and the tables
 *   restart, restore      also opens the database again, or restores a snapshot of it
 *   new                   begins with an empty database
 *   new-of-preview-9      does so under the rules of preview 9
 * </pre>
 */
public final class SqlConsole {
  private static final Bytes SECRET = Bytes.utf8("0123456789abcdef".repeat(2));

  private final Path directory;
  private Bytes secret = SECRET;
  private SqlDatabase db;
  private long index;

  private SqlConsole(Path directory) throws IOException {
    this.directory = directory;
    db = new SqlDatabase(directory, secret);
  }

  /** Takes the directory of the database. */
  public static void main(String[] args) throws Exception {
    SqlConsole console = new SqlConsole(Path.of(args[0]));
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String answer = Character.isDigit(line.charAt(0)) ? console.apply(line) : console.end(line);
      System.out.println(console.db.digest() + " " + answer.replace('\n', ' '));
    }
    console.db.onClosed();
  }

  private String apply(String line) {
    String[] words = line.split(" ", 3);
    index = Long.parseLong(words[0]);
    try {
      return db.apply(new Entry<>(index, 1, Instant.parse(words[1]), words[2], 1));
    } catch (RuntimeException e) {
      if (db.isFaultOfServer(e)) {
        throw e;
      }
      System.err.println(index + " has failed: " + e); // Its text is for people, and may change.
      return "failed";
    }
  }

  private String end(String how) throws Exception {
    db.endBatch(StatePosition.ofIndex(index));
    switch (how) {
      case "commit" -> {}
      case "restart" -> {
        db.onClosed();
        db = new SqlDatabase(directory, secret);
      }
      case "restore" -> {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        try (StateMachine.Capture capture = db.snapshot(db.position())) {
          capture.writeTo(snapshot);
        }
        db.restore(new ByteArrayInputStream(snapshot.toByteArray()), db.position());
      }
      case "new", "new-of-preview-9" -> {
        secret = how.equals("new") ? SECRET : Bytes.EMPTY;
        db.onClosed();
        try (Stream<Path> files = Files.walk(directory)) {
          for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(file);
          }
        }
        db = new SqlDatabase(directory, secret);
        index = 0;
      }
      default -> throw new IllegalArgumentException(how);
    }
    return "has " + db.tables();
  }
}
