// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.disk.DirectorySearch.Found;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DirectorySearchTest {
  @TempDir
  private Path directory;

  /** Another process, which prints whether each file is locked. */
  static final class LockProbe {
    private LockProbe() {}

    public static void main(String[] files) throws IOException {
      for (String file : files) {
        try (FileChannel channel = FileChannel.open(Path.of(file), StandardOpenOption.WRITE)) {
          System.out.print(channel.tryLock() == null ? "locked " : "free ");
        }
      }
    }
  }

  @Test
  @Timeout(60)
  void keepsTheLocksOfThisProcess() throws Exception {
    Path database = Files.writeString(directory.resolve("app.db"), "rows of the application");
    Path backup = Files.writeString(directory.resolve("monday"), "QRTBACKP and a header");
    Path store = Files.createDirectory(directory.resolve("store"));
    StorageDirectory ofStore = StorageDirectory.lock(store);
    try (ofStore;
        FileChannel ofDatabase = FileChannel.open(database, StandardOpenOption.WRITE)) {
      ofDatabase.lock();

      assertThat(DirectorySearch.find(directory)).contains(new Found(backup, DiskLayout.BACKUP));
      Files.delete(backup);
      assertThat(DirectorySearch.find(directory)).isEmpty();

      assertThat(probe(database, store.resolve(StorageDirectory.LOCK_FILE)))
          .isEqualTo("locked locked ");
    }
  }

  private static String probe(Path first, Path second) throws Exception {
    ProcessBuilder probe = Jvm.quick().running(LockProbe.class, first, second);
    try (ChildProcess child = ChildProcess.piped(probe, ProcessBuilder.Redirect.INHERIT)) {
      return child.line();
    }
  }

  /** In a container without a locale, this is every name with a letter that is not ASCII. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void entersADirectoryWhoseNameIsNoTextInThisLocale() throws IOException {
    Path odd = Files.createDirectory(Path.of(URI.create(directory.toUri() + "gr%F6%DFe")));
    assertThat(DirectorySearch.find(directory)).isEmpty();

    Files.createFile(odd.resolve("acknowledged.mark"));
    assertThat(DirectorySearch.find(directory)).contains(new Found(odd, DiskLayout.SEGMENT_LOG));
  }
}
