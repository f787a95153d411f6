// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.StateMachine.Capture;
import io.quorate.runtime.storage.SeekableCapture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {
  /** The directory "d" with the file "f", which contains "new". */
  private static final byte[] FROZEN = HexFormat.of()
      .parseHex("51525446494c455300000001" + "01000164" + "020003642f6600000000000000036e6577"
          + "005caae914");

  private final Path root;

  StateDirectoryTest(@TempDir Path root) {
    this.root = root;
  }

  private static void writeNew(Path directory) throws IOException {
    Files.writeString(Files.createDirectories(directory.resolve("d")).resolve("f"), "new");
  }

  private StateDirectory withOldState() throws IOException {
    StateDirectory files = StateDirectory.open(root);
    Files.writeString(files.current().resolve("old"), "old");
    return files;
  }

  private List<String> files() throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(Files::isRegularFile)
          .map(path -> root.relativize(path).toString().replace('\\', '/'))
          .filter(name -> !name.startsWith("lock"))
          .toList();
    }
  }

  @Test
  @DisplayName("a checkpoint becomes a frozen stream, is deleted, and replaces the state")
  void roundTrip() throws IOException {
    try (StateDirectory files = withOldState()) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try (Capture capture = files.capture(StateDirectoryTest::writeNew)) {
        capture.writeTo(out);
      }
      assertThat(HexFormat.of().formatHex(out.toByteArray()))
          .isEqualTo(HexFormat.of().formatHex(FROZEN));

      files.restore(
          new ByteArrayInputStream(FROZEN),
          () -> assertThat(files.current().resolve("old")).exists());
      assertThat(files()).containsExactly("current/d/f");
      assertThat(files.current().resolve("d/f")).hasContent("new");
    }
  }

  @Test
  @DisplayName("each part of a capture can be read again, across empty, small and large files")
  void readsAgain() throws IOException {
    byte[] large = new byte[300_000];
    new Random(1).nextBytes(large);
    try (StateDirectory files = withOldState();
        SeekableCapture capture = (SeekableCapture) files.capture(target -> {
          writeNew(target);
          Files.createFile(target.resolve("empty"));
          Files.write(target.resolve("large"), large);
        })) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      capture.writeTo(out);
      byte[] all = out.toByteArray();
      for (int from = 0; from < 80; from++) {
        for (int to : new int[] {from, from + 1, 80, all.length - from}) {
          byte[] part = new byte[to - from];
          capture.read(from, ByteBuffer.wrap(part));
          assertThat(Arrays.mismatch(part, 0, part.length, all, from, to)).isNegative();
        }
      }
      assertThatThrownBy(() -> capture.read(all.length, ByteBuffer.allocate(1)))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  @DisplayName("a stream that is cut, changed or fails at its end leaves the database open")
  void damage() throws IOException {
    try (StateDirectory files = withOldState()) {
      for (int i = 0; i < FROZEN.length; i++) {
        byte[] changed = FROZEN.clone();
        changed[i] ^= 0x41;
        assertRefused(files, new ByteArrayInputStream(changed));
        assertRefused(files, new ByteArrayInputStream(Arrays.copyOf(FROZEN, i)));
      }
      InputStream closed = InputStream.nullInputStream();
      closed.close();
      assertRefused(files, new SequenceInputStream(new ByteArrayInputStream(FROZEN), closed));
    }
  }

  private void assertRefused(StateDirectory files, InputStream in) throws IOException {
    assertThatThrownBy(() -> files.restore(in, () -> {
          throw new AssertionError("closed");
        }))
        .isInstanceOf(IOException.class);
    assertThat(files()).containsExactly("current/old");
  }

  @Test
  @DisplayName("no name leads out of the directory")
  void foreignName() throws IOException {
    byte[] stream = HexFormat.of().parseHex("51525446494c455300000001" + "0200042e2e2f78");
    try (StateDirectory files = withOldState()) {
      assertRefused(files, new ByteArrayInputStream(stream));
    }
  }

  @Test
  @DisplayName("after a crash, the old state stays until the new one is whole")
  void crashWhileUnpacking() throws IOException {
    withOldState().close();
    writeNew(root.resolve("scratch-quorate-1"));
    StateDirectory.open(root).close();
    assertThat(files()).containsExactly("current/old");
  }

  @Test
  @DisplayName("a leftover of a restore never replaces a state, which may have changed since")
  void crashBeforeSwitching() throws IOException {
    withOldState().close();
    writeNew(root.resolve("quorate-restored"));
    StateDirectory.open(root).close();
    assertThat(files()).containsExactly("current/old");
  }

  @Test
  @DisplayName("after a crash, the switch to a whole new state is finished")
  void crashWhileSwitching() throws IOException {
    withOldState().close();
    writeNew(root.resolve("quorate-restored"));
    Files.move(root.resolve("current"), root.resolve("scratch-quorate-2"));
    StateDirectory.open(root).close();
    assertThat(files()).containsExactly("current/d/f");
  }

  @Test
  @DisplayName("the files of the user stay, in a refused directory and beside a state")
  void foreignFiles() throws IOException {
    writeNew(root.resolve("scratch-reports"));
    assertThatThrownBy(() -> StateDirectory.open(root)).hasMessageContaining("scratch-reports");
    Files.createDirectory(root.resolve("current"));
    writeNew(root.resolve("scratch-1"));
    StateDirectory.open(root).close();
    assertThat(files()).containsExactlyInAnyOrder("scratch-reports/d/f", "scratch-1/d/f");
  }

  /** Preview 9 unpacks into scratch-N, renames it, deletes the old state, and renames it again. */
  @Test
  @DisplayName("each step of a restore of preview 9 opens, or is refused with the command")
  void crashOfPreview9() throws IOException {
    withOldState().close();
    writeNew(root.resolve("scratch-1"));
    StateDirectory.open(root).close();
    assertThat(root.resolve("current/old")).exists();

    Files.move(root.resolve("scratch-1"), root.resolve("restored"));
    for (String deleted : List.of("nothing", "current/old", "current")) {
      Files.deleteIfExists(root.resolve(deleted));
      List<String> before = files();
      assertThatThrownBy(() -> StateDirectory.open(root))
          .hasMessageContaining("cd '" + root + "' && rm -rf current && mv restored current");
      assertThat(files()).isEqualTo(before);
    }
    Files.move(root.resolve("restored"), root.resolve("current"));
    StateDirectory.open(root).close();
    assertThat(files()).containsExactly("current/d/f");
  }

  @Test
  @DisplayName("a database beside the place for it is not overlooked")
  void existingDatabase() throws IOException {
    Files.createDirectory(root.resolve("lost+found"));
    Files.writeString(root.resolve("old.db"), "old");
    assertThatThrownBy(() -> StateDirectory.open(root)).hasMessageContaining("contains old.db");
    Files.move(
        root.resolve("old.db"), Files.createDirectory(root.resolve("current")).resolve("db"));
    StateDirectory.open(root).close();
  }

  @Test
  @DisplayName("a failed checkpoint leaves nothing, and a second user is refused")
  void failures() throws IOException {
    try (StateDirectory files = withOldState()) {
      assertThatThrownBy(() -> files.capture(target -> {
            writeNew(target);
            throw new IOException("no space");
          }))
          .hasMessageContaining("no space");
      assertThatThrownBy(() -> files.capture(target -> {})).hasMessageContaining("as a directory");
      assertThatThrownBy(() -> StateDirectory.open(root)).isInstanceOf(IOException.class);
      assertThat(files()).containsExactly("current/old");
    }
  }
}
