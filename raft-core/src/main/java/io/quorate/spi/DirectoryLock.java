// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import io.quorate.spi.disk.DirectoryInUseException;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The lock of a directory. It has three parts, because a process loses a POSIX lock when it closes
 * any descriptor of the file:
 *
 * <ol>
 *   <li>A system property refuses a second storage of this JVM before it opens the file. Unlike a
 *       static field, the property is the same for all class loaders.
 *   <li>The system's lock refuses other processes.
 *   <li>The {@link LockHolder} refuses them after other code of this process has read the file. It
 *       also stands in an extended attribute of the directory, in case somebody deletes the file.
 * </ol>
 */
final class DirectoryLock implements AutoCloseable {
  private static final SafeLogger LOG = SafeLogger.of(DirectoryLock.class);

  /**
   * All releases must use this name. It is no package name, so that shading leaves it alone, and it
   * lacks the prefix of the settings.
   */
  private static final String PROPERTY = "lockedByQuorate:";

  /** The value of the property. It tells a claim from one that a parent process has passed on. */
  private static final String CLAIM = String.valueOf(ProcessHandle.current().pid());

  private static final String ATTRIBUTE = "user:quorate.lock";

  private static final int MAX_LINE_BYTES = 4096;

  /** The purpose of a lock. */
  enum Access {
    /** A storage, which names itself in the file. */
    WRITE,
    /** A tool that changes no file, and keeps other tools out. */
    INSPECT,
    /** A tool without the right to write. */
    READ
  }

  private final Properties claims = System.getProperties();
  private final Path directory;
  private final Path realDirectory;
  private final Path path;
  private final Access access;

  /** Unlike a channel, this file stays open if a thread is interrupted. */
  private @Nullable RandomAccessFile file;

  private String ownAttribute = "";
  private boolean hasWritten;
  private boolean closed;

  private DirectoryLock(Path directory, Access access) throws IOException {
    this.directory = directory;
    this.realDirectory = directory.toRealPath();
    this.path = realDirectory.resolve(StorageDirectory.LOCK_FILE);
    this.access = access;
  }

  static DirectoryLock acquire(Path directory, Access access) throws IOException {
    DirectoryLock lock = new DirectoryLock(directory, access);
    if (CLAIM.equals(lock.claims.put(PROPERTY + lock.path, CLAIM))) {
      throw new DirectoryInUseException(
          directory + " is in use by another storage of this process");
    }
    try {
      lock.lockFile();
      return lock;
    } catch (IOException | RuntimeException | Error e) {
      try (lock) {
        throw e;
      }
    }
  }

  private void lockFile() throws IOException {
    boolean isShared = access == Access.READ;
    refuseIfAnother(attribute(), realDirectory);
    if (isShared && (Files.notExists(path) || Files.isDirectory(path))) {
      return; // No storage runs here, since every storage has the file.
    }
    // Only the exceptions of a channel tell why a file cannot be opened.
    if (isShared) {
      FileChannel.open(path, StandardOpenOption.READ).close();
    } else {
      FileChannel.open(
              path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)
          .close();
    }
    RandomAccessFile opened = new RandomAccessFile(path.toFile(), isShared ? "r" : "rw");
    file = opened;
    boolean isLocked = tryLock(opened, isShared);
    refuseIfAnother(isLocked ? lineIn(opened) : lineInLocked(opened), path);
    if (!isLocked) {
      throw inUse(""); // A tool, an older release, or a process of another container.
    }
    if (access == Access.WRITE) {
      nameHolder(opened);
      ownAttribute = ownLine(realDirectory);
      setAttribute(ownAttribute);
    }
  }

  private IOException inUse(String holder) {
    return new DirectoryInUseException(
        directory + " is in use by another process" + holder + ": stop that process first");
  }

  private boolean tryLock(RandomAccessFile opened, boolean isShared) throws IOException {
    try {
      return opened.getChannel().tryLock(0, Long.MAX_VALUE, isShared) != null;
    } catch (OverlappingFileLockException e) {
      throw new IOException(directory + " is locked by other code in this process", e);
    } catch (IOException e) {
      throw new IOException(
          "cannot lock " + path + ": " + e.getMessage()
              + ". Choose a directory on a local file system with file locks",
          e);
    }
  }

  private static String lineIn(RandomAccessFile opened) throws IOException {
    byte[] line = new byte[(int) Math.min(opened.length(), MAX_LINE_BYTES)];
    opened.readFully(line);
    return new String(line, StandardCharsets.UTF_8);
  }

  private static String lineInLocked(RandomAccessFile opened) {
    try {
      return lineIn(opened);
    } catch (IOException _) {
      return ""; // The holder is rewriting the file, or the system's lock forbids reading.
    }
  }

  private void refuseIfAnother(String line, Path place) throws IOException {
    OptionalLong holder = LockHolder.running(line, place);
    if (holder.isPresent() && holder.getAsLong() != ProcessHandle.current().pid()) {
      throw inUse(" (id " + holder.getAsLong() + ")");
    }
  }

  private static String ownLine(Path place) throws IOException {
    return LockHolder.lineOf(ProcessHandle.current().pid(), place).orElse("");
  }

  /** Returns the line in the directory's attribute, or an empty one if there is none. */
  private String attribute() {
    try {
      return Files.getAttribute(realDirectory, ATTRIBUTE) instanceof byte[] line
          ? new String(line, StandardCharsets.UTF_8)
          : "";
    } catch (IOException | UnsupportedOperationException | IllegalArgumentException _) {
      return "";
    }
  }

  private void setAttribute(String line) {
    try {
      Files.setAttribute(realDirectory, ATTRIBUTE, line.getBytes(StandardCharsets.UTF_8));
    } catch (IOException | UnsupportedOperationException e) {
      LOG.debug("cannot set an extended attribute of {}", realDirectory, e);
    }
  }

  private void nameHolder(RandomAccessFile opened) {
    try {
      String line = ownLine(path);
      opened.setLength(0);
      hasWritten = true;
      opened.write(line.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // A server must start on a full disk, and the system's lock protects it.
      LOG.debug("cannot write the process id into {}", path, e);
    }
  }

  private void eraseHolder(RandomAccessFile opened) {
    try {
      opened.setLength(0);
    } catch (IOException cannotTruncate) {
      try {
        opened.seek(0);
        opened.write(' '); // A line without a process id at its start names no holder.
      } catch (IOException e) {
        LOG.warn(
            "cannot clear {}. Delete it, or other processes are refused until this one ends",
            path,
            e);
      }
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // A copy of the properties equals its original.
  public synchronized void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    try (RandomAccessFile opened = file) {
      // The path may lead to another directory by now.
      if (!ownAttribute.isEmpty() && ownAttribute.equals(attribute())) {
        setAttribute("none");
      }
      if (opened != null && hasWritten) {
        eraseHolder(opened);
      }
    } finally {
      claims.remove(PROPERTY + path);
      // The application may have replaced the properties by a copy.
      Properties current = System.getProperties();
      if (current != claims) {
        current.remove(PROPERTY + path);
      }
    }
  }
}
