// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.formats;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The files with the formats of each release. {@link FormatsWriter} writes them:
 *
 * <pre>
 *   0.1.0/servers.zip   data directories of a {@link StoredCluster}
 *   0.1.0/requests.txt  requests of a client to this cluster, each with its response
 *   0.1.0/frames.txt    frames of every type; see {@link SampleFrame}
 *   0.1.0/fields.txt    fields of all headers, with their numbers and types
 * </pre>
 *
 * <p>{@code ReleaseFormatsWriter} in raft-examples/compatibility adds {@code groups.zip} and
 * {@code backup.zip}, and freezes all files; see {@link FrozenFormatsTest}. The folders
 * {@code 0.1.0} and {@code preview-2} together are the files of preview 2.
 */
final class StoredFormats {
  static final Path DIRECTORY = Path.of("src/test/resources/formats");

  private StoredFormats() {}

  /** Returns the directories of all releases with the files of {@link FormatsWriter}. */
  static List<Path> releases() throws IOException {
    return releasesWith("servers.zip");
  }

  /** Returns the directories of all releases with this file. */
  static List<Path> releasesWith(String file) throws IOException {
    try (Stream<Path> releases = Files.list(DIRECTORY)) {
      return releases.filter(each -> Files.exists(each.resolve(file))).sorted().toList();
    }
  }

  /** Copies the content of a directory to an archive. */
  static void zip(Path directory, Path archive) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(archive, Map.of("create", "true"))) {
      copy(directory, zip.getPath("/"));
    }
  }

  /** Copies the content of an archive to a directory. */
  static void unzip(Path archive, Path directory) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      copy(zip.getPath("/"), directory);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(each -> !each.equals(from)).toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
  }
}
