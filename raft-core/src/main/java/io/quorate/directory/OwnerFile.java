// SPDX-License-Identifier: Apache-2.0
package io.quorate.directory;

import io.quorate.model.NodeId;
import io.quorate.model.UnknownFormatException;
import io.quorate.model.internal.Parse;
import io.quorate.spi.StorageDirectory;
import io.quorate.text.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code node} in a data directory, which contains the id of the server. It prevents that
 * a server uses the votes and entries of another one by mistake. It is written after the log, so it
 * also proves that the directory has had a log.
 *
 * <p>Format 1 is one line with the id. A release that changes the layout of the directory adds a
 * line such as {@code format 2}, which makes this release refuse the directory.
 */
public final class OwnerFile {
  static final String NAME = "node";

  private static final int FORMAT = 1;
  private static final int MAX_BYTES = 4096;
  private static final Pattern LATER_FORMAT = Pattern.compile("(?m)^format ([2-9]|[1-9]\\d{1,8})$");

  private OwnerFile() {}

  static boolean exists(Path directory) {
    return Files.exists(directory.resolve(NAME), LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Returns the id in the file.
   *
   * @throws IOException if the file is damaged or has a newer format; the message says which
   */
  public static NodeId read(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    if (!Files.isRegularFile(file)) {
      throw new IOException(file + " must be a file with the id of the server, but is no file");
    }
    String text;
    try (InputStream in = Files.newInputStream(file)) {
      text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw FileErrors.explain(file, e);
    }
    Matcher later = LATER_FORMAT.matcher(text);
    if (later.find()) {
      UnknownFormatException unknown = UnknownFormatException.of(
          "the data directory " + directory, Integer.parseInt(later.group(1)), FORMAT);
      throw new IOException(unknown.getMessage(), unknown);
    }
    try {
      // An operator may have written the file in an editor that adds a byte order mark.
      return Parse.nodeId(text);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          file + " is damaged. Write the id of the server that owns the directory into it", e);
    }
  }

  static void write(Path directory, NodeId owner) throws IOException {
    StorageDirectory.write(directory, NAME, owner.value() + "\n");
  }
}
