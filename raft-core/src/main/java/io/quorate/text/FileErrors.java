// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives the errors of the JDK's files a path, a reason and advice. The most common ones consist of
 * a path alone, and others of the system's text alone. That text may be translated, so this class
 * never interprets it.
 */
public final class FileErrors {
  private static final String CHECK_VOLUME =
      ". Check the path, and that its volume is mounted, writable and not full";

  private FileErrors() {}

  /** An operation on files. */
  @FunctionalInterface
  public interface Operation<T> {
    T run() throws IOException;
  }

  /**
   * Runs an operation of a storage, and explains the errors that come from the file system. The
   * storage's own exceptions, such as those about damage, stay as they are.
   */
  public static <T> T explaining(Path path, Operation<T> operation) throws IOException {
    try {
      return operation.run();
    } catch (FileSystemException | ClosedByInterruptException e) {
      throw explain(path, e);
    }
  }

  /**
   * Explains an exception of the JDK. The result is an instance of its class, so that callers can
   * catch it.
   *
   * @param path file or directory that was in use, for exceptions that name none
   */
  @SuppressWarnings("ReferenceEquality")
  public static IOException explain(Path path, IOException error) {
    IOException explained =
        error instanceof FileSystemException failed ? withReason(failed) : withPath(path, error);
    if (explained != error) {
      explained.initCause(error);
    }
    return explained;
  }

  private static IOException withPath(Path path, IOException error) {
    if (error.getClass() == ClosedByInterruptException.class) {
      return new Interrupted(path);
    } else if (error.getClass() != IOException.class) {
      return error;
    }
    String reason = Objects.requireNonNullElse(error.getMessage(), "IOException");
    return new FileSystemException(path.toString(), null, reason + CHECK_VOLUME);
  }

  private static IOException withReason(FileSystemException error) {
    String file = error.getFile();
    String other = error.getOtherFile();
    String reason = error.getReason();
    if (reason != null) {
      return error.getClass() != FileSystemException.class || error.getCause() != null
          ? error // Quorate has given the reason.
          : new FileSystemException(file, other, reason + CHECK_VOLUME);
    } else if (error instanceof AccessDeniedException) {
      return new AccessDeniedException(
          file,
          other,
          "the user " + System.getProperty("user.name")
              + " has no permission. Run as the user who owns the data, or change the owner or the"
              + " permissions of this path and of the directories above it");
    } else if (error instanceof NoSuchFileException) {
      return new NoSuchFileException(
          file,
          other,
          "there is no such file or directory. Check the path, and that its volume is mounted");
    } else if (error instanceof FileAlreadyExistsException) {
      return new FileAlreadyExistsException(
          file, other, "something else has this name. Move it away, or choose another path");
    } else if (error instanceof NotDirectoryException) {
      return new NoDirectory(file);
    }
    return error.getClass() == FileSystemException.class
        ? new FileSystemException(file, other, "it cannot be used" + CHECK_VOLUME)
        : error;
  }

  /** Adds a message, for which the JDK's class has no constructor. */
  private static final class Interrupted extends ClosedByInterruptException {
    private static final long serialVersionUID = 1;

    private final String path;

    Interrupted(Path path) {
      this.path = path.toString();
    }

    @Override
    public String getMessage() {
      return "the thread was interrupted while it used " + path
          + ". That is no fault of the data: try again on a thread that is not interrupted";
    }
  }

  /** Adds a reason, for which the JDK's class has no constructor. */
  private static final class NoDirectory extends NotDirectoryException {
    private static final long serialVersionUID = 1;

    NoDirectory(@Nullable String file) {
      super(file);
    }

    @Override
    public String getReason() {
      return "it is not a directory. Choose another path";
    }
  }

  /**
   * Refuses a directory into which this process may not look. {@link Files#exists} would report its
   * files as missing.
   */
  public static void requireAccess(Path directory) throws IOException {
    try {
      directory.getFileSystem().provider().checkAccess(directory.resolve("."));
    } catch (AccessDeniedException _) {
      throw explain(directory, new AccessDeniedException(directory.toString()));
    } catch (FileSystemException _) {
      // The caller knows whether the directory must exist.
    }
  }
}
