// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

@SuppressWarnings("try") // A lock is only held.
class StorageDirectoryTest {
  @TempDir
  Path temporary;

  @Test
  @DisplayName("only one storage can lock a directory, whichever path it uses")
  void locksOnce() throws IOException {
    Path detour = temporary.resolve("../" + temporary.getFileName());
    StorageDirectory first = StorageDirectory.lock(temporary);
    for (Path path : List.of(temporary, detour)) {
      assertThatThrownBy(() -> StorageDirectory.lock(path))
          .isInstanceOf(IOException.class)
          .hasMessage(path + " is in use by another storage of this process");
    }
    first.close();
    StorageDirectory.lock(detour).close();
  }

  @Test
  @Tag("slow")
  @DisplayName(
      "the lock outlasts a second copy of the library, and the reading or deletion of its file")
  void keepsTheLock() throws Exception {
    URL classes = StorageDirectory.class.getProtectionDomain().getCodeSource().getLocation();
    URL logging = Logger.class.getProtectionDomain().getCodeSource().getLocation();
    try (var _ = StorageDirectory.lock(temporary);
        URLClassLoader other = new URLClassLoader(new URL[] {classes, logging}, null)) {
      Method lock = other.loadClass(StorageDirectory.class.getName()).getMethod("lock", Path.class);
      assertThatThrownBy(() -> lock.invoke(null, temporary))
          .cause()
          .hasMessageContaining("is in use by another storage of this process");
      Path copy = Files.createDirectory(temporary.resolve("copy"));
      Files.copy(temporary.resolve("lock"), copy.resolve("lock"));
      Path closed = Files.createDirectory(temporary.resolve("closed"));
      StorageDirectory.lock(closed).close();
      Path cleaned = Files.createDirectory(temporary.resolve("cleaned"));

      try (var _ = StorageDirectory.lock(cleaned)) {
        Files.delete(cleaned.resolve("lock"));
        String refused = "is in use by another process (id "
            + ProcessHandle.current().pid() + "): stop that process first";
        assertThat(lockInAnotherProcess(temporary, copy, closed, cleaned))
            .containsExactly(refused, "locked", "locked", hasAttributes() ? refused : "locked");
      }
    }
    // That process has ended without closing anything.
    assertThat(temporary.resolve("copy/lock")).isNotEmptyFile();
    StorageDirectory.lock(temporary.resolve("copy")).close();
  }

  private boolean hasAttributes() {
    try {
      Files.setAttribute(temporary, "user:probe", new byte[1]);
      return true;
    } catch (IOException | UnsupportedOperationException _) {
      return false;
    }
  }

  private static List<String> lockInAnotherProcess(Path... directories) throws Exception {
    ProcessBuilder other = Jvm.quick().running(OtherProcess.class, (Object[]) directories);
    return ChildProcess.run(other.redirectError(Redirect.DISCARD), ChildProcess.NO_LIMIT)
        .lines()
        .toList();
  }

  static final class OtherProcess {
    public static void main(String[] directories) {
      for (String directory : directories) {
        try {
          StorageDirectory.lock(Path.of(directory));
          System.out.println("locked");
        } catch (IOException e) {
          System.out.println(String.valueOf(e.getMessage()).replace(directory + " ", ""));
        }
      }
    }

    private OtherProcess() {}
  }

  @Test
  @DisplayName("an interrupted thread can lock and unlock, and a second close frees nothing")
  void survivesInterrupts() throws IOException {
    Thread.currentThread().interrupt();
    StorageDirectory first;
    try {
      first = StorageDirectory.lock(temporary);
      first.close();
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(temporary.resolve("lock")).isEmptyFile();

    try (var _ = StorageDirectory.lock(temporary)) {
      first.close();
      assertThatThrownBy(() -> StorageDirectory.lock(temporary))
          .hasMessageContaining("another storage");
    }
  }

  @Test
  @DisplayName("a new directory and its new parents survive a power failure")
  void syncsTheParentsOfANewDirectory() throws IOException {
    Path directory = temporary.resolve("new/parent/log");
    List<Path> synced = new ArrayList<>();
    StorageDirectory.create(directory, synced::add);
    assertThat(directory).isDirectory();
    assertThat(synced)
        .containsExactly(temporary, temporary.resolve("new"), temporary.resolve("new/parent"));
  }

  @Test
  @DisplayName("the claim ends with the lock, also in a copy of the system properties")
  void replacedProperties() throws IOException {
    Properties original = System.getProperties();
    try {
      try (var _ = StorageDirectory.lock(temporary)) {
        System.setProperties((Properties) original.clone());
      }
      StorageDirectory.lock(temporary).close();
    } finally {
      System.setProperties(original);
    }
  }

  @Test
  @DisplayName("a claim that a parent process has passed on means nothing")
  void inheritedClaim() throws IOException {
    String name = claimOfALock();
    System.setProperty(name, String.valueOf(ProcessHandle.current().pid() + 1));
    StorageDirectory.lock(temporary).close();
    assertThat(System.getProperty(name)).isNull();
  }

  @Test
  @DisplayName("the claim does not look like a setting")
  void claimIsNoSetting() throws IOException {
    assertThat(claimOfALock()).doesNotStartWithIgnoringCase("quorate");
  }

  private String claimOfALock() throws IOException {
    String file = temporary.toRealPath().resolve("lock").toString();
    try (var _ = StorageDirectory.lock(temporary)) {
      return System.getProperties().stringPropertyNames().stream()
          .filter(name -> name.endsWith(file))
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  @DisplayName("a lock file that cannot be truncated names no holder after the close")
  void failedTruncation() throws Exception {
    Path path = temporary.toRealPath().resolve("lock");
    DirectoryLock lock = DirectoryLock.acquire(temporary, DirectoryLock.Access.WRITE);
    Field file = DirectoryLock.class.getDeclaredField("file");
    file.setAccessible(true);
    ((RandomAccessFile) file.get(lock)).close();
    file.set(lock, new RandomAccessFile(path.toFile(), "rw") {
      @Override
      public void setLength(long length) throws IOException {
        throw new IOException("No space left on device");
      }
    });

    lock.close();
    assertThat(LockHolder.running(Files.readString(path), path)).isEmpty();
  }
}
