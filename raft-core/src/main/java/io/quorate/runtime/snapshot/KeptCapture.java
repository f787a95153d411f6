// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.storage.SeekableCapture;
import io.quorate.session.SessionTableSnapshot;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that exists only as its two parts: the sessions in a stored light snapshot, and the
 * state in an open capture. Receivers get the same bytes as from a stored copy. If a file changes
 * meanwhile, the receiver finds a wrong checksum before any restore.
 *
 * <p>These alternatives were rejected:
 *
 * <ul>
 *   <li>adopting the received files, so that the follower writes only once. The follower
 *       acknowledges a snapshot before the restore, and a database changes some files in place, so
 *       a crash or a rollback could find no intact snapshot.
 *   <li>durable captures, because they would pin files across restarts
 *   <li>a checksum at the end, which saves the first read, because followers identify a transfer by
 *       its checksum
 * </ul>
 */
final class KeptCapture {
  private static final SafeLogger LOG = SafeLogger.limited(KeptCapture.class);

  /** The size and the checksum that a stored copy would have. */
  static final class Measure extends OutputStream {
    private final CRC32C crc = new CRC32C();
    private long size;

    /** Reads the whole capture. */
    static Measure of(
        SessionTableSnapshot sessions, SeekableCapture state, BooleanSupplier isAborted)
        throws IOException {
      Measure measure = new Measure();
      SnapshotOutput out = new SnapshotOutput(measure, isAborted);
      StoredSessions.write(sessions, /* isLight= */ false, out);
      state.writeTo(out);
      out.end();
      return measure;
    }

    @Override
    public void write(int oneByte) {
      write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      crc.update(bytes, offset, length);
      size += length;
    }
  }

  /** The snapshot as receivers see it. */
  final StoredSnapshot snapshot;

  final StoredSnapshot light;
  private final SeekableCapture state;

  /** Followers whose transfer has begun and not succeeded. Only the sender's worker uses it. */
  private final Set<NodeId> unfinished = new HashSet<>();

  /** A backup has asked for this capture, and has not begun yet. */
  volatile boolean awaitsBackup;

  private boolean wasSent;
  private boolean isClosed;
  private volatile boolean isUsable = true;

  KeptCapture(StoredSnapshot light, SeekableCapture state, Measure measure) {
    this.snapshot =
        new StoredSnapshot(light.metadata(), measure.size, (int) measure.crc.getValue());
    this.light = light;
    this.state = state;
  }

  long index() {
    return light.metadata().lastIncluded().index();
  }

  /** Reads like {@link SnapshotStore#read}. Returns null if the capture is closed. */
  synchronized byte @Nullable [] read(SnapshotStore store, GroupId group, long offset, int length)
      throws IOException {
    if (isClosed) {
      return null;
    }
    ByteBuffer part = ByteBuffer.allocate((int) Math.min(length, snapshot.size() - offset));
    long sessionBytes = light.size() - StoredSessions.LIGHT_MARK_BYTES;
    if (offset < sessionBytes) {
      part.put(store.read(group, light, StoredSessions.LIGHT_MARK_BYTES + offset, length));
    }
    if (part.hasRemaining()) {
      state.read(offset + part.position() - sessionBytes, part);
    }
    return part.array();
  }

  void onSending(NodeId follower) {
    wasSent = true;
    unfinished.add(follower);
  }

  void onDelivered(NodeId follower) {
    unfinished.remove(follower);
  }

  /** Returns whether transfers have begun, and all of them have succeeded. */
  boolean isDelivered() {
    return wasSent && unfinished.isEmpty();
  }

  boolean isUsable() {
    return isUsable;
  }

  /** Hides the capture from further readers. The {@link CaptureKeeper} then closes it. */
  void withdraw() {
    isUsable = false;
  }

  /** Closes the capture once, and returns only when it is closed. */
  synchronized void close() {
    withdraw();
    if (!isClosed) {
      isClosed = true;
      try {
        state.close();
      } catch (Throwable e) {
        Failures.log(LOG, "a capture could not be released", e);
      }
    }
  }
}
