// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.model.Bytes;
import io.quorate.session.SessionTable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.CRC32C;

/**
 * The sessions at the beginning of each snapshot. They have a checksum of their own, because a
 * state machine with a durable state needs them without the rest of the snapshot.
 */
public final class StoredSessions {

  private StoredSessions() {}

  public static void write(Bytes sessions, OutputStream out) throws IOException {
    DataOutputStream data = new DataOutputStream(out);
    data.writeInt(sessions.size());
    data.writeInt(checksum(sessions));
    data.write(sessions.toByteArray());
    data.flush();
  }

  /** Reads the sessions, and leaves the stream at the beginning of the state machine's content. */
  public static SessionTable read(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int size = data.readInt();
    int checksum = data.readInt();
    Bytes sessions = Bytes.wrap(in.readNBytes(Math.max(0, size)));
    if (sessions.size() != size || checksum(sessions) != checksum) {
      throw new IOException("the sessions in the snapshot are damaged");
    }
    return SessionTable.fromBytes(sessions);
  }

  private static int checksum(Bytes sessions) {
    CRC32C checksum = new CRC32C();
    sessions.update(checksum);
    return (int) checksum.getValue();
  }
}
