// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.office;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.Query;
import io.quorate.StateDirectory;
import io.quorate.StatePosition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The list of all applied commands, in a database of one file. The result of a command is its
 * position. The file needs no fsync, because the test only kills processes.
 */
final class Invoices implements DurableStateMachine<String, Long> {
  static final Query<Void, String> CONTENT = Query.of("content", Codec.utf8());

  /** The first line is the position, and each further line is a command. */
  private static final String FILE = "invoices";

  private final StateDirectory files;
  private final List<String> commands = new ArrayList<>();
  private StatePosition position = StatePosition.NONE;
  private int restored;

  Invoices(Path directory) throws IOException {
    files = StateDirectory.open(directory);
    load();
  }

  private void load() throws IOException {
    Path file = files.current().resolve(FILE);
    if (Files.exists(file)) {
      List<String> lines = Files.readAllLines(file);
      position = StatePosition.fromBytes(HexFormat.of().parseHex(lines.get(0)));
      commands.clear();
      commands.addAll(lines.subList(1, lines.size()));
    }
  }

  private void store(Path directory) throws IOException {
    List<String> lines = new ArrayList<>(commands);
    lines.add(0, HexFormat.of().formatHex(position.toBytes()));
    Path draft = Files.write(Files.createDirectories(directory).resolve("draft"), lines);
    Files.move(draft, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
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
  public Long apply(Entry<String> entry) {
    commands.add(entry.command());
    return commands.size() - 1L;
  }

  @Override
  public long digest() {
    return (1L << 40) + commands.hashCode();
  }

  @Override
  public StatePosition position() {
    return position;
  }

  @Override
  public void endBatch(StatePosition end) throws IOException {
    position = end;
    store(files.current());
  }

  @Override
  public void sync() {}

  @Override
  public Capture snapshot(StatePosition at) {
    return files.capture(this::store);
  }

  @Override
  public void restore(InputStream in, StatePosition at) throws IOException {
    files.restore(in, () -> {});
    load();
    restored = commands.size();
  }

  @Override
  public void onClosed() throws IOException {
    files.close();
  }
}
