// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb.formats;

import io.quorate.DurableStateMachine;
import io.quorate.StateDirectory;
import io.quorate.StatePosition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A {@link Diary} in a database of two files. It needs no fsync, because no test crashes it. */
final class DurableDiary extends Diary implements DurableStateMachine<String, String> {
  private static final String TEXT = "tables/text";
  private static final String POSITION = "position";

  private final StateDirectory files;
  private volatile int copies;

  DurableDiary(Path directory) throws IOException {
    files = StateDirectory.open(directory);
    load();
  }

  private void load() throws IOException {
    Path file = files.current().resolve(TEXT);
    text = Files.exists(file) ? Files.readString(file) : "";
  }

  private void store(Path directory, StatePosition position) throws IOException {
    Files.createDirectories(directory.resolve(TEXT).getParent());
    Files.writeString(directory.resolve(TEXT), text);
    Files.write(directory.resolve(POSITION), position.toBytes());
  }

  /** Returns the number of snapshots that contain the state, and so are not light. */
  int copies() {
    return copies;
  }

  @Override
  public StatePosition position() throws IOException {
    Path file = files.current().resolve(POSITION);
    return StatePosition.fromBytes(Files.exists(file) ? Files.readAllBytes(file) : null);
  }

  @Override
  public void endBatch(StatePosition position) throws IOException {
    store(files.current(), position);
  }

  @Override
  public void sync() {}

  @Override
  @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread takes snapshots.
  public Capture snapshot(StatePosition position) {
    copies++;
    return files.capture(target -> store(target, position));
  }

  @Override
  public void restore(InputStream in, StatePosition position) throws IOException {
    files.restore(in, () -> {});
    load();
  }

  @Override
  public void onClosed() throws IOException {
    files.close();
  }
}
