// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** Deletes temporary directories. */
public final class FileTrees {
  private FileTrees() {}

  /** Deletes as much as possible of a directory, without following links. */
  public static void delete(Path path) {
    File[] children = Files.isSymbolicLink(path) ? null : path.toFile().listFiles();
    for (File child : children == null ? new File[0] : children) {
      delete(child.toPath());
    }
    boolean unused = path.toFile().delete();
  }
}
