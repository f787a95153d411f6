// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.data;

import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.rehearsal.driver.Place;
import io.quorate.runtime.snapshot.StoredSessions;
import io.quorate.session.SessionTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * The state with which a replay begins.
 *
 * @param state the state of the state machine, or null if it begins empty
 */
record ReplayStart(
    SnapshotMetadata metadata, Bytes sessions, @Nullable StateFile state) {
  Place place() {
    return state == null ? placeOf(metadata, Bytes.EMPTY) : state.place();
  }

  static ReplayStart empty(SnapshotMetadata base) {
    return new ReplayStart(base, new SessionTable().toBytes(), null);
  }

  /** Copies a snapshot into a directory. Returns null for a light one, which has no state. */
  static @Nullable ReplayStart copy(Source.Snapshot snapshot, Path directory) throws IOException {
    Path file = Files.createTempFile(directory, "stored", ".snapshot");
    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
      snapshot.content().copyTo(out);
    }
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      InputStream in = Channels.newInputStream(channel);
      if (StoredSessions.isLight(in.readNBytes(Integer.BYTES))) {
        return null;
      }
      channel.position(0);
      SessionTable sessions = StoredSessions.read(in);
      SnapshotMetadata metadata = snapshot.metadata();
      Place place = placeOf(metadata, sessions.rules().secret());
      return new ReplayStart(
          metadata, sessions.toBytes(), new StateFile(file, channel.position(), place));
    }
  }

  private static Place placeOf(SnapshotMetadata metadata, Bytes secret) {
    EntryId last = metadata.lastIncluded();
    return new Place(last.index(), last.term(), metadata.configuration().version(), secret);
  }
}
