// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.StateMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rehearsal has as much stack for snapshots as a server has. */
@Tag("slow")
class DeepSnapshotRehearsalTest {
  /** A number, which needs so many frames to be restored. */
  static final class Depth implements StateMachine<String, String> {
    private long frames;

    @Override
    public String apply(Entry<String> entry) {
      frames = Long.parseLong(entry.command());
      return "";
    }

    @Override
    public Capture snapshot() {
      byte[] bytes = Long.toString(frames).getBytes(UTF_8);
      return out -> out.write(bytes);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      frames = descend(Long.parseLong(new String(in.readAllBytes(), UTF_8)));
    }

    private static long descend(long left) {
      return left == 0 ? 0 : 1 + descend(left - 1);
    }
  }

  /** Linked blocks, which Java's serialization writes recursively. */
  static final class Chain implements StateMachine<String, String> {
    record Block(Block previous, int number) implements Serializable {}

    private Block last;

    @Override
    public String apply(Entry<String> entry) {
      for (int number = 1; number <= Integer.parseInt(entry.command()); number++) {
        last = new Block(last, number);
      }
      return "";
    }

    @Override
    public Capture snapshot() {
      var bytes = new ByteArrayOutputStream();
      try (var out = new ObjectOutputStream(bytes)) {
        out.writeObject(last);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return bytes::writeTo;
    }

    @Override
    public void restore(InputStream in) throws IOException {
      try {
        last = (Block) new ObjectInputStream(in).readObject();
      } catch (ClassNotFoundException e) {
        throw new IOException(e);
      }
    }
  }

  @TempDir
  private Path data;

  @Test
  void restoresASnapshotThatNeedsMoreFramesThanEightMebibytesHold() throws IOException {
    rehearse(Depth.class, "1500000");
  }

  @Test
  void writesTheSnapshotsThatAServerCanWrite() throws IOException {
    rehearse(Chain.class, "5000");
  }

  private void rehearse(Class<?> machine, String deep) throws IOException {
    Servers.writeLog(data, deep);
    Release release = Release.ofThisJvm()
        .stateMachine(machine.getName())
        .codec("Codec#utf8")
        .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m");

    RehearsalReport report = Rehearsal.of(data).run(release).requireSame();

    assertThat(report.commands()).isEqualTo(1);
    assertThat(report.notes()).noneMatch(note -> note.contains("Snapshots were not tested"));
  }
}
