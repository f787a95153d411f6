// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.Entry;
import io.quorate.model.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;

/**
 * The replacements of {@code random}, {@code randomblob} and {@code total_changes}.
 *
 * <p>Block n of a command's random bytes is the SHA-256 of the group's secret, which is empty under
 * the rules of preview 9, and of three big-endian longs: the entry's index, its time in
 * milliseconds, and n, which counts from 0. Each call begins a new block. All releases must compute
 * the same values; see {@link StateRow#FORMAT}.
 */
final class EntryFunctions {
  private final SQLiteConnection db;
  private final MessageDigest sha256;
  private final ByteBuffer seed = ByteBuffer.allocate(3 * Long.BYTES);
  private byte[] secret = {};
  private long blocks;
  private long earlierChanges;

  EntryFunctions(SQLiteConnection db, ErrorLatch errors) throws SQLException {
    this.db = db;
    try {
      sha256 = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
    new SqlFunction(errors, _ -> randomLong()).define(db, "random", 0);
    new SqlFunction(errors, size -> randomBytes(size.integer(0))).define(db, "randomblob", 1);
    new SqlFunction(errors, _ -> db.getDatabase().total_changes() - earlierChanges)
        .define(db, "total_changes", 0);
  }

  void beginCommand(Entry<?> entry, Bytes groupSecret) throws SQLException {
    secret = groupSecret.toByteArray();
    seed.clear().putLong(entry.index()).putLong(entry.time().toEpochMilli());
    blocks = 0;
    earlierChanges = db.getDatabase().total_changes();
  }

  /** Avoids the smallest long as SQLite does, because {@code abs} fails for it. */
  private long randomLong() throws SQLException {
    return Math.max(-Long.MAX_VALUE, ByteBuffer.wrap(randomBytes(Long.BYTES)).getLong());
  }

  private byte[] randomBytes(long size) throws SQLException {
    if (size > CommandRunner.MAX_ROW_BYTES) {
      throw new SQLException("string or blob too big");
    }
    ByteBuffer bytes = ByteBuffer.allocate((int) Math.max(1, size));
    while (bytes.hasRemaining()) {
      sha256.update(secret);
      byte[] block = sha256.digest(seed.putLong(2 * Long.BYTES, blocks++).array());
      bytes.put(block, 0, Math.min(block.length, bytes.remaining()));
    }
    return bytes.array();
  }
}
