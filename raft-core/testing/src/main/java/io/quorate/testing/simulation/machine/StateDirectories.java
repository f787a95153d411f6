// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.StateMachine.Capture;
import io.quorate.runtime.storage.SeekableCapture;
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
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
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
    return all.getLast();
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

  /** Reads a kept capture again, and compares it with the snapshot whose number ends a content. */
  void requireUnchanged(SeekableCapture capture, byte[] content) throws IOException {
    int number = ByteBuffer.wrap(content).getInt(content.length - Integer.BYTES);
    try (InputStream file = Files.newInputStream(snapshot(number))) {
      long offset = 0;
      for (byte[] part = file.readNBytes(4096); part.length > 0; part = file.readNBytes(4096)) {
        ByteBuffer again = ByteBuffer.allocate(part.length);
        capture.read(offset, again);
        if (!Arrays.equals(part, again.array())) {
          throw new IOException("a file has changed, but the files of a checkpoint must not");
        }
        offset += part.length;
      }
    }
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
