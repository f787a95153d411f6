// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import io.quorate.model.Bytes;
import io.quorate.runtime.snapshot.StoredSessions;
import io.quorate.session.SessionTable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the content of a backup on, with the current rules in its sessions. So the new cluster
 * restores the state under these rules, and applies every later entry by them.
 */
final class RulesOfBackup extends OutputStream {
  private final OutputStream target;
  private final Bytes secret;

  /** The content so far, or null once the sessions have passed. */
  private @Nullable ByteArrayOutputStream head = new ByteArrayOutputStream();

  /** Size of the sessions with their own size and checksum, once that is known. */
  private long headBytes = Integer.BYTES;

  private @Nullable Exception failure;

  RulesOfBackup(OutputStream target, Bytes secret) {
    this.target = target;
    this.secret = secret;
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (head == null) {
      target.write(bytes, offset, length);
      return;
    }
    head.write(bytes, offset, length);
    if (head.size() >= headBytes) {
      byte[] all = head.toByteArray();
      headBytes = 2L * Integer.BYTES + ByteBuffer.wrap(all).getInt();
      if (all.length >= headBytes) {
        head = null;
        convert(new ByteArrayInputStream(all));
      }
    }
  }

  private void convert(InputStream in) throws IOException {
    SessionTable sessions;
    try {
      sessions = StoredSessions.read(in);
    } catch (IOException | IllegalArgumentException e) {
      failure = e; // The checksum of the whole backup may have a better explanation.
      return;
    }
    sessions.beginNewCluster(secret);
    StoredSessions.write(sessions.capture(), /* isLight= */ false, target);
    in.transferTo(target);
  }

  /** Throws unless the content has begun with sessions that this release can read. */
  void requireConverted() throws IOException {
    if (head != null || failure != null) {
      throw new IOException(
          "cannot use the backup: "
              + (failure == null ? "it has no sessions" : failure.getMessage()),
          failure);
    }
  }
}
