// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/** A directory that only this user can read. It exists from its first use until it is closed. */
final class TemporaryDirectory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TemporaryDirectory.class);

  /** It has no thread before its first task. */
  private final ScheduledExecutorService keeper =
      Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "quorate-temporary-files");
        thread.setDaemon(true);
        return thread;
      });

  private @Nullable Path path;
  private boolean hasWarned;

  /** Returns the directory, and creates it if the system has removed it. */
  synchronized Path path() throws IOException {
    if (keeper.isShutdown()) {
      throw new IOException("the application is closed");
    }
    if (path == null) {
      path = Files.createTempDirectory("quorate-");
    } else if (Files.notExists(path)) {
      Files.createDirectories(path);
      if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
      }
    }
    return path;
  }

  /** Writes a file again whenever it is missing, because systems remove old temporary files. */
  void keep(Path file, Runnable writer) {
    var unused = keeper.scheduleWithFixedDelay(() -> restore(file, writer), 1, 1, TimeUnit.SECONDS);
  }

  private void restore(Path file, Runnable writer) {
    try {
      if (Files.notExists(file)) {
        writer.run();
      }
      hasWarned = false;
    } catch (RuntimeException e) {
      if (!hasWarned && !keeper.isShutdown()) {
        LOG.warn("{} was removed, and cannot be written again", file, e);
      }
      hasWarned = true;
    }
  }

  @Override
  public synchronized void close() throws IOException {
    keeper.shutdown();
    FileSystemUtils.deleteRecursively(path);
  }
}
