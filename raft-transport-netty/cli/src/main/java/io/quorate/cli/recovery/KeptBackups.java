// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.console.Output;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The files that a backup of all groups keeps from an earlier run. Their age is that of the file,
 * because the time in a backup is that of its last entry, which is old in an idle group.
 */
final class KeptBackups {
  private final Map<GroupId, Instant> writtenAt = new TreeMap<>();

  void add(GroupId group, Path file) throws IOException {
    writtenAt.put(
        group, Files.getLastModifiedTime(file).toInstant().truncatedTo(ChronoUnit.SECONDS));
  }

  /** Warns of the files. Returns the time of the oldest one, or null if there is none. */
  @Nullable
  String warn(Output output) {
    if (writtenAt.isEmpty()) {
      return null;
    }
    Instant oldest = Collections.min(writtenAt.values());
    output.warn("for " + GroupFormat.describe(writtenAt.keySet())
        + ", the backup comes from an earlier run, and lacks the writes since then. The oldest file is "
        + inWords(Duration.between(oldest, Instant.now())) + " old (" + oldest
        + "). For a fresh backup, choose a new directory.");
    return oldest.toString();
  }

  private static String inWords(Duration age) {
    if (age.toMinutes() < 2) {
      return Math.max(0, age.toSeconds()) + " s";
    } else if (age.toHours() < 2) {
      return age.toMinutes() + " min";
    }
    return age.toDays() < 2 ? age.toHours() + " h" : age.toDays() + " days";
  }
}
