// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A row in the table of releases in docs/compatibility.md.
 *
 * @param name name of the release, with hyphens for spaces
 */
record ReleaseRow(String name, String commit) {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| ([^|]+) \\| `([0-9a-f]{7,})` \\|$");

  /** Returns all releases, from the oldest to the newest. */
  static List<ReleaseRow> all() throws IOException {
    return ROW.matcher(Files.readString(Jars.REPOSITORY.resolve("docs/compatibility.md")))
        .results()
        .map(row -> new ReleaseRow(row.group(1).replace(' ', '-'), row.group(2)))
        .toList();
  }

  /** Returns the releases with which the API and the network protocol must stay compatible. */
  static List<ReleaseRow> compatible() throws IOException {
    return since("preview-2");
  }

  /** Returns this release and all later ones. */
  static List<ReleaseRow> since(String name) throws IOException {
    List<ReleaseRow> all = all();
    return all.subList(all.indexOf(named(name)), all.size());
  }

  static ReleaseRow named(String name) throws IOException {
    return all().stream()
        .filter(release -> release.name.equals(name))
        .findAny()
        .orElseThrow(() -> new AssertionError("docs/compatibility.md lacks the row of " + name));
  }

  @Override
  public String toString() {
    return name;
  }
}
