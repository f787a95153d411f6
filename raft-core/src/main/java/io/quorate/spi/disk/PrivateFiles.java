// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Keeps data from other users, also in a directory that they can read, such as a volume. */
public final class PrivateFiles {
  private static final Set<PosixFilePermission> OF_OWNER =
      PosixFilePermissions.fromString("rwx------");
  private static final FileAttribute<?> NEW_FILE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private PrivateFiles() {}

  /** Opens a file. If that creates it, only its owner can read it. */
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? FileChannel.open(file, Set.of(options), NEW_FILE)
        : FileChannel.open(file, options);
  }

  /** Takes all rights to a file or a directory from other users, if that is possible. */
  public static void restrict(Path path) {
    try {
      Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
      if (mode.retainAll(OF_OWNER)) {
        Files.setPosixFilePermissions(path, mode);
      }
    } catch (IOException | UnsupportedOperationException _) {
      // The file system has no such modes, or another user owns the file. The data still open.
    }
  }
}
