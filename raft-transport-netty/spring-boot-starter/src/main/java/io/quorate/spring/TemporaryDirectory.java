// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** A directory that only this user can read. It exists from its first use until it is closed. */
final class TemporaryDirectory implements AutoCloseable {
  private @Nullable Path path;

  synchronized Path path() throws IOException {
    if (path == null) {
      path = Files.createTempDirectory("quorate-");
    }
    return path;
  }

  @Override
  public synchronized void close() throws IOException {
    FileSystemUtils.deleteRecursively(path);
  }
}
