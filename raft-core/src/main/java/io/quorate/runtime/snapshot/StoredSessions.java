// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.session.SessionTable;
import io.quorate.session.SessionTableSnapshot;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The sessions at the beginning of each snapshot. They have a checksum of their own, because a
 * state machine with a durable state needs them without the rest of the snapshot.
 *
 * <p>A <i>light</i> snapshot has nothing else, because a database keeps the state. It begins with
 * the size -1, so that releases without light snapshots refuse it as damaged.
 */
public final class StoredSessions {
  private static final int LIGHT = -1;

  /** Behind these bytes, a light snapshot equals the beginning of a copy. */
  static final int LIGHT_MARK_BYTES = Integer.BYTES;

  private StoredSessions() {}

  /** Returns whether a stored snapshot lacks a copy of the state. */
  public static boolean isLight(SnapshotStore store, GroupId group, StoredSnapshot snapshot)
      throws IOException {
    return isLight(store.read(group, snapshot, 0, Integer.BYTES));
  }

  /** Returns whether a snapshot whose content begins with these bytes lacks a copy of the state. */
  public static boolean isLight(byte[] beginning) {
    return beginning.length >= Integer.BYTES && ByteBuffer.wrap(beginning).getInt() == LIGHT;
  }

  public static void write(SessionTableSnapshot sessions, boolean isLight, OutputStream out)
      throws IOException {
    CRC32C checksum = new CRC32C();
    sessions.writeTo(checksum::update);
    DataOutputStream data = new DataOutputStream(out);
    if (isLight) {
      data.writeInt(LIGHT);
    }
    data.writeInt(sessions.size());
    data.writeInt((int) checksum.getValue());
    sessions.writeTo(data::write);
    data.flush();
  }

  /** Reads the sessions, and leaves the stream at the beginning of the state machine's content. */
  public static SessionTable read(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int first = data.readInt();
    int size = first == LIGHT ? data.readInt() : first;
    int checksum = data.readInt();
    Bytes sessions = Bytes.wrap(in.readNBytes(Math.max(0, size)));
    if (sessions.size() != size || checksum(sessions) != checksum) {
      throw new IOException("the sessions in the snapshot are damaged");
    }
    return SessionTable.fromBytes(sessions);
  }

  /** Leaves the stream where {@link #read} would, without memory for the sessions or a check. */
  public static void skip(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int first = data.readInt();
    data.skipNBytes((long) Integer.BYTES + (first == LIGHT ? data.readInt() : first));
  }

  private static int checksum(Bytes sessions) {
    CRC32C checksum = new CRC32C();
    sessions.update(checksum);
    return (int) checksum.getValue();
  }
}
