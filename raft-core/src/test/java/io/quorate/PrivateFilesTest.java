// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.spi.disk.PrivateFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Data in directories that every user can read, as in a mounted volume. */
@DisabledOnOs(OS.WINDOWS)
class PrivateFilesTest {
  private static final NodeId SELF = NodeId.of("n1");

  @TempDir
  private Path volume;

  private static final class Echo implements StateMachine<String, String> {
    @Override
    public String apply(Entry<String> entry) {
      return entry.command();
    }

    @Override
    public Capture snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  private RaftNode<String, String> start() throws IOException {
    return RaftNode.builder(new Echo(), Codec.utf8())
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(volume)
        .config(Steady.ALONE)
        .seeds(Map.of(SELF, "n1"))
        .start();
  }

  private List<Path> dataFiles() throws IOException {
    try (Stream<Path> all = Files.walk(volume)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> !volume.equals(file.getParent()) && !file.endsWith("lock"))
          .toList();
    }
  }

  private static String modeOf(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private static Path share(Path path) throws IOException {
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  @Test
  void newAndExistingFilesArePrivateAndThoseOfOthersStay() throws IOException {
    share(Files.createDirectory(volume.resolve("log")));
    share(Files.createDirectory(volume.resolve("snapshots")));
    try (RaftNode<String, String> node = start()) {
      Await.until(() -> node.health().ready());
      node.propose("pin").join();
      node.snapshot().join();
    }
    assertThat(dataFiles()).anyMatch(file -> file.toString().endsWith(".snapshot"));
    for (Path file : dataFiles()) {
      assertThat(modeOf(file)).as("%s", file).isEqualTo("rw-------");
      share(file);
    }

    Path foreign = share(Files.createFile(volume.resolve("snapshots/notes.txt")));
    start().close();
    for (Path file : dataFiles()) {
      assertThat(modeOf(file)).as("%s", file).endsWith(file.equals(foreign) ? "r-xr-x" : "------");
    }
  }

  @Test
  void aDatabaseIsPrivateAlsoAfterARestore() throws IOException {
    share(Files.createDirectory(share(volume).resolve("current")));
    try (StateDirectory files = StateDirectory.open(volume)) {
      assertThat(modeOf(files.current())).isEqualTo("rwx------");
      ByteArrayOutputStream packed = new ByteArrayOutputStream();
      try (var capture = files.capture(target -> share(Files.createDirectory(target)))) {
        capture.writeTo(packed);
        try (Stream<Path> all = Files.list(volume)) {
          for (Path directory : all.filter(Files::isDirectory).toList()) {
            assertThat(modeOf(directory)).isEqualTo("rwx------");
          }
        }
      }
      files.restore(new ByteArrayInputStream(packed.toByteArray()), () -> {});
      assertThat(modeOf(files.current())).isEqualTo("rwx------");
    }
  }

  @Test
  void aFileSystemWithoutModesWorks() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(volume.resolve("files.zip"), Map.of("create", true))) {
      Path file = zip.getPath("data");
      PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
          .close();
      PrivateFiles.restrict(file);
      assertThat(file).exists();
    }
  }
}
