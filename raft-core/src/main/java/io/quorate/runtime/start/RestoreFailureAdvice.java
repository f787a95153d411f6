// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.snapshot.SnapshotInput;
import io.quorate.runtime.snapshot.StoredSessions;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import java.io.IOException;
import java.io.InputStream;

/** Tells an operator what to do if the snapshot cannot be restored at the start. */
final class RestoreFailureAdvice {
  private RestoreFailureAdvice() {}

  /**
   * Returns the exception for the caller of {@code start}.
   *
   * @throws IOException if the snapshot is damaged, which has another remedy. A state machine can
   *     fail on damaged bytes before the checksum at their end is reached.
   */
  static IOException explain(
      SnapshotStore store, GroupId group, SnapshotMetadata snapshot, Exception failure)
      throws IOException {
    String file = "";
    for (StoredSnapshot stored : store.list(group)) {
      if (stored.metadata().equals(snapshot) && !StoredSessions.isLight(store, group, stored)) {
        try (InputStream content = store.open(group, stored)) {
          new SnapshotInput(content).finish();
        }
        file = store.fileOf(group, stored).map(path -> " in " + path).orElse("");
      }
    }
    return new IOException(
        "the state machine of group " + group.value() + " cannot restore the snapshot of entry "
            + snapshot.lastIncluded().index() + file + ", although the snapshot is intact: "
            + Failures.describe(failure) + ". If another release has written it, start that release"
            + " again. Do not delete the snapshot: follow \"A snapshot cannot be restored\" in"
            + " docs/operate/recovery.md",
        Failures.printable(failure));
  }
}
