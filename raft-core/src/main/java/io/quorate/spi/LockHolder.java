// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The line in a lock file that names the process which holds the lock. It protects the directory
 * after the system has dropped the lock, which POSIX does as soon as the process closes any
 * descriptor of the file, for example after the application has copied the directory.
 *
 * <p>The line has the process id, the start of the process and the identity of the file. So it
 * means nothing after a crash, after the id has been reused, or in a copy of the file.
 */
final class LockHolder {
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  // Positions in /proc/PID/stat, counted from the field behind the name of the program.
  private static final int FLAGS = 6;
  private static final int START_TICKS = 19;

  /** Linux sets this flag before it closes the files of a process, and a zombie keeps it. */
  private static final long PF_EXITING = 4;

  private LockHolder() {}

  /** Returns the line that a process writes into this file, unless it has ended or is hidden. */
  static Optional<String> lineOf(long pid, Path file) throws IOException {
    Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    String identity = key == null ? file.toString() : key.toString();
    return startOf(pid).map(start -> pid + " " + start + " " + identity + "\n");
  }

  /** Returns the id of the process that has written this text into the file, if it still runs. */
  static OptionalLong running(String text, Path file) throws IOException {
    String first = text.substring(0, Math.max(0, text.indexOf(' ')));
    if (!first.matches("[0-9]{1,10}")) {
      return OptionalLong.empty();
    }
    long pid = Long.parseLong(first);
    return lineOf(pid, file).equals(Optional.of(text))
        ? OptionalLong.of(pid)
        : OptionalLong.empty();
  }

  private static Optional<String> startOf(long pid) {
    if (!Files.exists(BOOT_ID)) {
      return ProcessHandle.of(pid)
          .flatMap(process -> process.info().startInstant())
          .map(String::valueOf);
    }
    // On Linux, the start that the JDK reports changes when the clock is set.
    try {
      String stat = read(Path.of("/proc/" + pid + "/stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
      return fields.length <= START_TICKS || (Long.parseLong(fields[FLAGS]) & PF_EXITING) != 0
          ? Optional.empty()
          : Optional.of(read(BOOT_ID).strip() + "+" + fields[START_TICKS]);
    } catch (IOException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** Reads without a channel, which would fail on an interrupted thread. */
  private static String read(Path file) throws IOException {
    try (InputStream in = new FileInputStream(file.toFile())) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }
}
