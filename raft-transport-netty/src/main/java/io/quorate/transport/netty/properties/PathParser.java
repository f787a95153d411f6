// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.properties;

import io.quorate.spi.disk.DirectorySearch;
import io.quorate.spi.disk.DiskLayout;
import io.quorate.text.SafeLogger;
import io.quorate.text.UserPathParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** The parsers of the settings that are paths. */
public final class PathParser implements Function<String, Path> {
  private static final SafeLogger LOG = SafeLogger.of(PathParser.class);

  /** A data directory, which a server creates if it does not exist. */
  public static final PathParser DATA = new PathParser(new UserPathParser(
      path -> DirectorySearch.has(path, DiskLayout.DATA_DIRECTORY),
      warning -> LOG.warn("dataDirectory: {}", warning)));

  /** A file or a directory that a server only reads, so that an existing one is the right one. */
  public static final PathParser EXISTING =
      new PathParser(new UserPathParser(Files::exists, warning -> {}));

  private final UserPathParser userPaths;

  private PathParser(UserPathParser userPaths) {
    this.userPaths = userPaths;
  }

  @Override
  public Path apply(String text) {
    return userPaths.parse(text);
  }

  /** Parses a value of a {@link PropertiesFile}, which has a {@code #} only if that was escaped. */
  Path applyInFile(String text) {
    return userPaths.parseWithHash(text);
  }
}
