// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a lack of file descriptors. It passes by itself and leaves no write in doubt, because
 * only the opening of a file can fail for this reason.
 *
 * <p>The JDK has no exception for it, and the system's text may be translated. So an unknown text
 * is compared with the one that the opening of a harmless file gives.
 *
 * <p>What happens depends on what cannot be opened:
 *
 * <ul>
 *   <li>The next segment, or the directory for the sync of its name: the file gets its former name
 *       back. The open segment takes the votes and the commands in flight, and the log counts as
 *       full until an attempt succeeds. There is one with each write, and one a second.
 *   <li>The spare file is created later, and a freed segment is deleted.
 *   <li>An older segment: the cleaner, the verifier and each read try again, and report no damage.
 *   <li>A snapshot that is taken, sent or received: the attempt fails and is repeated. The snapshot
 *       does not count as damaged.
 *   <li>A snapshot that is restored: the applier tries again twice a second, because the state is
 *       untouched.
 *   <li>A connection: the link connects again. Netty accepts again after a second.
 * </ul>
 */
public final class FileDescriptors {
  /** Texts of EMFILE and ENFILE in the usual C libraries. */
  private static final List<String> TEXTS =
      List.of("Too many open files", "No file descriptors available");

  private static final Path HARMLESS = Path.of("/dev/null");

  /** Number of descriptors that the log needs for its next file. */
  private static final int NEEDED = 3;

  private static final int MAX_CAUSES = 8;

  private FileDescriptors() {}

  /** Loads this class, which may need a descriptor itself. */
  public static void prepare() {}

  /** Returns whether a failure or one of its causes is a lack of file descriptors. */
  public static boolean isLack(Throwable failure) {
    Throwable cause = failure;
    for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
      if (cause instanceof FileSystemException failed
          ? isReason(failed.getReason())
          : cause instanceof IOException && isKnown(cause.getMessage())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the process lacks file descriptors at this moment. */
  public static boolean areLacking() {
    return whyNotOpened(NEEDED) != null;
  }

  private static boolean isReason(@Nullable String reason) {
    return reason != null && (isKnown(reason) || isSameAsProbe(reason));
  }

  /** Allows for advice after the reason; see {@link FileErrors}. */
  private static boolean isSameAsProbe(String reason) {
    String probed = whyNotOpened(NEEDED);
    return probed != null && reason.startsWith(probed);
  }

  private static boolean isKnown(@Nullable String text) {
    for (String known : TEXTS) {
      if (text != null && text.contains(known)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the system's reason why this number of files cannot be open at once, or null. */
  private static @Nullable String whyNotOpened(int files) {
    try (var _ = FileChannel.open(HARMLESS)) {
      return files > 1 ? whyNotOpened(files - 1) : null;
    } catch (IOException e) {
      // A missing or forbidden file has an exception of its own, without a reason.
      return e instanceof FileSystemException failed ? failed.getReason() : null;
    }
  }
}
