// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * A part of a snapshot. Each chunk describes the whole transfer, so the receiver has to remember
 * nothing except the bytes that have arrived.
 *
 * @param install message that consists of these chunks
 * @param size number of bytes of the whole content
 * @param checksum CRC32C of the whole content
 * @param offset position of {@code bytes} in the content
 * @param bytes next bytes of the content. They are empty if the content is empty, or if the sender
 *     asks whether the whole content has arrived.
 * @param shared whether the sender offers a snapshot that it has taken for all servers. It need not
 *     be the leader. Receivers accept such a snapshot only if they know that its last entry is
 *     committed.
 */
public record SnapshotChunk(
    InstallSnapshot install, long size, int checksum, long offset, Bytes bytes, boolean shared)
    implements Message {
  public SnapshotChunk {
    if (offset < 0 || offset > size || bytes.size() > size - offset) {
      throw new IllegalArgumentException(
          bytes.size() + " bytes at " + offset + " do not fit into a snapshot of " + size);
    }
  }

  @Override
  public LogId log() {
    return install.log();
  }

  @Override
  public NodeId from() {
    return install.from();
  }

  @Override
  public NodeId to() {
    return install.to();
  }

  @Override
  public long term() {
    return install.term();
  }

  @Override
  public String toString() {
    return install + " bytes " + offset + "+" + bytes.size() + " of " + size;
  }
}
