// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A small file system in memory that can be filled. Only root can create one. On a runner of
 * GitHub, which is not root, the commands use {@code sudo}.
 */
public final class SmallDisk implements AutoCloseable {
  private static final long DEFAULT_BYTES = 200 << 20;

  private final Path directory;

  private SmallDisk(Path directory) {
    this.directory = directory;
  }

  /**
   * Mounts the file system on this new directory. The result is empty without the right to mount.
   */
  static Optional<SmallDisk> mount(Path directory) throws IOException, InterruptedException {
    return mount(directory, DEFAULT_BYTES);
  }

  /** Mounts a file system of this size. The result is empty without the right to mount. */
  public static Optional<SmallDisk> mount(Path directory, long bytes)
      throws IOException, InterruptedException {
    Files.createDirectories(directory);
    int result =
        run("mount", "-t", "tmpfs", "-o", "mode=1777,size=" + bytes, "tmpfs", directory.toString());
    return result == 0 ? Optional.of(new SmallDisk(directory)) : Optional.empty();
  }

  /** A test must not use the {@code sudo} of a developer who has just typed the password. */
  static List<String> asRoot(Map<String, String> environment, String user, String... command) {
    return "true".equals(environment.get("GITHUB_ACTIONS")) && !user.equals("root")
        ? Stream.concat(Stream.of("sudo", "-n"), Stream.of(command)).toList()
        : List.of(command);
  }

  private static int run(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(asRoot(System.getenv(), System.getProperty("user.name"), command))
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  /** Writes a file until the disk is full. */
  void fill() throws IOException {
    fillLeaving(0);
  }

  /** Lets that file grow until less than this number of bytes is free, or nothing. */
  public void fillLeaving(long bytes) throws IOException {
    byte[] block = new byte[4_096];
    try (OutputStream out =
        Files.newOutputStream(filler(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (directory.toFile().getUsableSpace() >= bytes) {
        out.write(block);
      }
    } catch (IOException e) {
      // A server deletes files as soon as its disk is full, so there may be space again by now.
      boolean wasFull = String.valueOf(e.getMessage()).contains("No space left");
      if (!wasFull && directory.toFile().getUsableSpace() > block.length) {
        throw e;
      }
    }
  }

  /** Deletes the file of {@link #fill}. */
  public void free() throws IOException {
    Files.deleteIfExists(filler());
  }

  private Path filler() {
    return directory.resolve("filler");
  }

  @Override
  public void close() throws IOException {
    try {
      if (run("umount", directory.toString()) != 0) {
        throw new IOException("cannot unmount " + directory);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
