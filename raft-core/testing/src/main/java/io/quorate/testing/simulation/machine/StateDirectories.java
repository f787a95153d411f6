// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.StateMachine.Capture;
import io.quorate.testing.files.CrashingFiles;
import io.quorate.testing.files.FileTrees;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The real files of all state machines in a run. Their snapshots stay here too, and the simulated
 * servers pass on only a number. The bytes of a checkpoint differ from run to run, and are too many
 * for the small chunks and disks of the simulation.
 */
public final class StateDirectories {
  private final Path root;
  private final SplittableRandom random;
  private final List<CrashingFiles> all = new ArrayList<>();
  private int snapshots;

  public StateDirectories(long seed) {
    this.random = new SplittableRandom(seed);
    try {
      this.root = Files.createTempDirectory("quorate-simulation-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  CrashingFiles create() {
    all.add(new CrashingFiles(root.resolve("state-" + all.size()), random.split()));
    return all.get(all.size() - 1);
  }

  /** Writes a capture to a file, and its number to the stream. */
  void write(Capture capture, OutputStream out) throws IOException {
    int number = snapshots++;
    try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(snapshot(number)))) {
      capture.writeTo(file);
    }
    new DataOutputStream(out).writeInt(number);
  }

  /** Opens the snapshot whose number is in the stream, after the stream has verified itself. */
  InputStream open(InputStream in) throws IOException {
    int number = new DataInputStream(in).readInt();
    in.transferTo(OutputStream.nullOutputStream());
    return new BufferedInputStream(Files.newInputStream(snapshot(number)));
  }

  private Path snapshot(int number) {
    return root.resolve("snapshot-" + number);
  }

  /** Closes all state machines, and deletes their files. */
  public void close() {
    try {
      all.forEach(CrashingFiles::close);
    } finally {
      FileTrees.delete(root);
    }
  }
}
