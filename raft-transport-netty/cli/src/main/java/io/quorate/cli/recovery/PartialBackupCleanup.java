// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The cleanup of an unfinished backup file, for a signal that ends the program. */
public final class PartialBackupCleanup implements AutoCloseable {
  private final Thread hook;

  private PartialBackupCleanup(Thread hook) {
    this.hook = hook;
  }

  /** Deletes the drafts of this file if the program ends before {@link #close}. */
  static PartialBackupCleanup deleteAtExit(Path file) {
    Thread hook = new Thread(() -> delete(file), "quorate-drafts");
    Runtime.getRuntime().addShutdownHook(hook);
    return new PartialBackupCleanup(hook);
  }

  /** Deletes the drafts of this file. The pattern must match the names of {@code BackupWriter}. */
  public static void delete(Path file) {
    Pattern name = Pattern.compile(Pattern.quote(file.getFileName() + ".") + "[0-9]+\\.part");
    try (DirectoryStream<Path> drafts = Files.newDirectoryStream(
        file.toAbsolutePath().resolveSibling("."),
        each -> name.matcher(String.valueOf(each.getFileName())).matches())) {
      for (Path draft : drafts) {
        Files.deleteIfExists(draft);
      }
    } catch (IOException _) {
      // A draft that stays only takes space.
    }
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The program is ending, and the hook runs.
    }
  }
}
