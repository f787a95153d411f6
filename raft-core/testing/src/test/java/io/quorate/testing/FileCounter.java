// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static java.util.Objects.requireNonNull;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StateDirectory;
import io.quorate.StatePosition;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** A sum in a database whose checkpoints link to one large table. */
final class FileCounter implements DurableStateMachine<Long, Long> {
  static final int TABLE_BYTES = 100_000;

  private final Path root;
  private final StateDirectory files;
  private StatePosition position = StatePosition.NONE;
  long value;
  int captures;
  int restores;
  boolean wrapsCaptures;
  int checkpointsAtClose = -1;

  FileCounter(Path root) throws IOException {
    this.root = root;
    this.files = StateDirectory.open(root);
    compact((byte) 0);
    load();
  }

  Path table() {
    return files.current().resolve("table");
  }

  /** Replaces the table by a new file. */
  void compact(byte filling) throws IOException {
    byte[] content = new byte[TABLE_BYTES];
    Arrays.fill(content, filling);
    Files.deleteIfExists(table());
    Files.write(table(), content);
  }

  List<File> checkpoints() {
    return List.of(
        requireNonNull(root.toFile().listFiles((parent, name) -> name.startsWith("scratch-"))));
  }

  private void load() throws IOException {
    if (Files.exists(files.current().resolve("sum"))) {
      List<String> lines = Files.readAllLines(files.current().resolve("sum"));
      value = Long.parseLong(lines.get(0));
      position = StatePosition.fromBytes(HexFormat.of().parseHex(lines.get(1)));
    }
  }

  private void store(Path directory) throws IOException {
    Files.deleteIfExists(directory.resolve("sum"));
    Files.writeString(
        directory.resolve("sum"), value + "\n" + HexFormat.of().formatHex(position.toBytes()));
  }

  @Override
  public Long apply(Entry<Long> entry) {
    value += entry.command();
    return value;
  }

  @Override
  public StatePosition position() {
    return position;
  }

  @Override
  public void endBatch(StatePosition last) {
    position = last;
  }

  /** Writes the sum only now, so that each crash loses all batches since the last call. */
  @Override
  public void sync() throws IOException {
    store(files.current());
  }

  @Override
  public Capture snapshot(StatePosition at) {
    captures++;
    Capture capture = files.capture(target -> {
      store(Files.createDirectory(target));
      Files.createLink(target.resolve("table"), table());
    });
    return !wrapsCaptures
        ? capture
        : out -> {
          try (capture) {
            capture.writeTo(out);
          }
        };
  }

  @Override
  public void restore(InputStream in, StatePosition at) throws IOException {
    restores++;
    files.restore(in, () -> {});
    load();
  }

  @Override
  public void onClosed() throws IOException {
    checkpointsAtClose = checkpoints().size();
    files.close();
  }
}
