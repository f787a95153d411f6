// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.spi.StorageDirectory;
import io.quorate.spi.disk.DirectorySearch;
import java.io.IOException;
import java.nio.file.DirectoryStream;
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

/**
 * A directory that only this user can read. It exists from its first use until it is closed. It
 * lies in the system's temporary directory, or in the data directory if that cannot be written.
 */
final class TemporaryDirectory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TemporaryDirectory.class);

  private static final String PREFIX_AMONG_DATA = ".quorate-temporary-";

  /** It has no thread before its first task. */
  private final ScheduledExecutorService keeper =
      Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "quorate-temporary-files");
        thread.setDaemon(true);
        return thread;
      });

  private @Nullable Path path;
  private boolean hasWarned;

  /** Creates the directory in the system's temporary directory, and returns whether that works. */
  synchronized boolean tryToCreate() {
    try {
      var _ = path();
      return true;
    } catch (IOException e) {
      LOG.debug("The temporary directory of the system cannot be written", e);
      return false;
    }
  }

  /** Creates the directory in a data directory, and that as a server would. */
  synchronized void createIn(Path data) throws IOException {
    DirectorySearch.requireDirectoryOrNothing(data);
    StorageDirectory.create(data);
    path = Files.createTempDirectory(data.toAbsolutePath(), PREFIX_AMONG_DATA);
  }

  /**
   * Removes the directories that crashed processes have left in a data directory. A server of this
   * process must have locked it, because another process could otherwise still need its own.
   */
  synchronized void removeOthersIn(Path data) {
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(data.toAbsolutePath(), PREFIX_AMONG_DATA + "*")) {
      for (Path one : all) {
        if (!one.equals(path)) {
          FileSystemUtils.deleteRecursively(one);
        }
      }
    } catch (IOException e) {
      LOG.warn("Old temporary files in {} cannot be removed: {}", data, e.toString());
    }
  }

  /** Returns the directory, and creates it if the system has removed it. */
  synchronized Path path() throws IOException {
    if (keeper.isShutdown()) {
      throw new IOException("the application is closed");
    }
    if (path == null) {
      path = Files.createTempDirectory(Path.of(System.getProperty("java.io.tmpdir")), "quorate-");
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
    var _ = keeper.scheduleWithFixedDelay(() -> restore(file, writer), 1, 1, TimeUnit.SECONDS);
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
