// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script {@code quorate}, which must behave alike with and without a class archive. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class ScriptIT {
  @TempDir
  private Path directory;

  /** Runs a command, checks its output, and returns whether its classes came from an archive. */
  private boolean run(String cache) throws Exception {
    Path log = directory.resolve("classes.log");
    ProcessBuilder command = new ProcessBuilder("target/quorate", "status", "--help");
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("QUORATE_CACHE", cache);
    command.environment().put("QUORATE_OPTS", "-Xmx128m -Xlog:class+load:file=" + log);
    assertThat(ChildProcess.run(command, Await.LIMIT).strip())
        .startsWith("Usage: quorate status")
        .endsWith("argument.");
    return Files.readString(log).contains(Quorate.class.getName() + " source: shared objects file");
  }

  private List<Path> find(String name) {
    // Files.walk would fail on a file that the builder of the archive has just renamed.
    try (Stream<Path> folders = Files.list(directory.resolve("the cache"))) {
      return folders.map(folder -> folder.resolve(name)).filter(Files::exists).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void laterStartsUseAnArchiveUnlessItIsDamagedOrOthersCanReplaceIt() throws Exception {
    Path cache = directory.resolve("the cache");
    assertThat(run(cache.toString())).isFalse();
    run(cache.toString());
    Await.until(() -> find("building").isEmpty());
    assertThat(run(cache.toString())).isTrue();
    assertThat(run("")).isFalse();

    Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(run(cache.toString())).isFalse();
    Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwx------"));

    Path archive = find("archive.jsa").get(0);
    byte[] bytes = Files.readAllBytes(archive);
    Arrays.fill(bytes, bytes.length / 4, bytes.length / 2, (byte) 1);
    Files.delete(archive);
    Files.write(archive, bytes);
    assertThat(run(cache.toString())).isFalse();
  }

  @Test
  void deletesOnlyItsOwnOldFolders() throws Exception {
    Path cache = Files.createDirectory(directory.resolve("the cache"));
    Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwx------"));
    for (int i = 0; i < 7; i++) {
      Files.createFile(Files.createDirectory(cache.resolve("classes-fall-" + i)).resolve("notes"));
      Files.createFile(Files.createDirectory(cache.resolve("classes-map-" + i)).resolve("source"));
    }
    run(cache.toString());
    assertThat(find("notes")).hasSize(7);
    assertThat(find("source")).hasSize(5);
  }

  @Test
  void worksIfTheCacheCannotBeCreated() throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    assertThat(run(file.resolve("cache").toString())).isFalse();
  }
}
