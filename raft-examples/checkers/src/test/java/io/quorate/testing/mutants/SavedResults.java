// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Results of earlier searches. Each mutant and layer has a small file. A result is valid as long as
 * the mutated source is the same. If the layer did not find the mutant, the budget must not be
 * larger than before either.
 */
final class SavedResults {
  private final Path folder;

  SavedResults(Path folder) {
    this.folder = folder;
  }

  /** Returns the saved result if it is valid for this source and this effort. */
  Optional<SearchResult> find(String name, Layer layer, String source, int effort)
      throws IOException {
    Path file = file(name, layer);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    List<String> lines = Files.readAllLines(file);
    if (lines.size() != 5 || !lines.get(0).equals(fingerprint(source))) {
      return Optional.empty();
    }
    SearchResult result = new SearchResult(
        Boolean.parseBoolean(lines.get(1)),
        lines.get(2),
        Integer.parseInt(lines.get(3)),
        Long.parseLong(lines.get(4)));
    return Optional.of(result).filter(saved -> saved.found() || saved.effort() >= effort);
  }

  void save(String name, Layer layer, String source, SearchResult result) throws IOException {
    Files.createDirectories(folder);
    Files.write(
        file(name, layer),
        List.of(
            fingerprint(source),
            Boolean.toString(result.found()),
            result.how(),
            Integer.toString(result.effort()),
            Long.toString(result.millis())));
  }

  private Path file(String name, Layer layer) {
    return folder.resolve(name + "." + layer);
  }

  private static String fingerprint(String source) {
    CRC32C crc = new CRC32C();
    crc.update(source.getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(crc.getValue());
  }
}
